"use strict";
// Keeps the changing part of a page up to date: fetches the page each second, until that part has its final state.
const refresh = (() => {
  const part = document.getElementById("changing");
  const lost = document.getElementById("lost");
  const charts = new WeakMap();
  let tag = "";
  let asked = 0;

  // Updates the children of an element to match another's. A child with the same key or tag is kept, so that no
  // click, tick or focus is lost.
  const become = (place, wanted) => {
    const key = node => node.dataset?.key ?? node.nodeName;
    const old = [...place.childNodes];
    const nodes = [...wanted.childNodes].filter(node => node.nodeValue !== "\n").map(node => {
      const at = old.findIndex(one => key(one) === key(node));
      const kept = at < 0 ? node : old.splice(at, 1)[0];
      if (kept.nodeValue !== node.nodeValue) {
        kept.nodeValue = node.nodeValue;
      }
      if (!kept.isEqualNode(node)) {
        [...kept.attributes].forEach(one => node.hasAttribute(one.name) || kept.removeAttribute(one.name));
        [...node.attributes].forEach(one => kept.setAttribute(one.name, one.value));
        if (!("curves" in kept.dataset)) { // a chart keeps its drawing
          become(kept, node);
        }
      }
      return kept;
    });
    old.forEach(node => node.remove());
    nodes.forEach((node, i) => node === place.childNodes[i] || place.insertBefore(node, place.childNodes[i] ?? null));
  };

  const draw = () => part.querySelectorAll("[data-curves]").forEach(place => {
    const data = place.dataset.curves;
    const chart = charts.get(place)?.chart ?? new Charts.Chart(place, JSON.parse(data));
    if (charts.has(place) && charts.get(place).data !== data) {
      chart.show(JSON.parse(data));
    }
    charts.set(place, {chart, data});
  });

  // A page without that part says why, for example that the test was deleted. That may change too.
  const show = html => {
    const page = new DOMParser().parseFromString(html, "text/html");
    const wanted = page.getElementById("changing") ?? page.getElementById("main");
    const focused = document.activeElement;
    part.toggleAttribute("data-follow", !wanted.matches("#changing:not([data-follow])"));
    become(part, wanted);
    document.title = page.title;
    if (focused.isConnected && focused !== document.activeElement) {
      focused.focus({preventScroll: true});
    }
    draw();
    part.dispatchEvent(new Event("refreshed"));
  };

  const refresh = async () => {
    const mine = ++asked;
    const request = {headers: {"If-None-Match": tag}, signal: AbortSignal.timeout(10000)};
    const reply = await fetch(location.href, request).catch(() => null);
    const html = await reply?.text().catch(() => undefined);
    lost.hidden = html !== undefined;
    if (lost.hidden && mine === asked && reply.status !== 304) {
      tag = reply.headers.get("ETag") ?? "";
      show(html);
    }
  };

  // The page of a long test is costly, so it asks less often, and leaves the processors to the test.
  const follow = async () => {
    let took = 0;
    while (part.hasAttribute("data-follow")) {
      await new Promise(resolve => setTimeout(resolve, Math.min(Math.max(1000, 10 * took), 15000)));
      const began = performance.now();
      if (!document.hidden) {
        await refresh();
      }
      took = lost.hidden ? performance.now() - began : 0;
    }
  };

  if (part) {
    draw();
    follow();
  }
  return refresh;
})();

// The list of tests: filters while the user types, and keeps the ticks.
(() => {
  const form = document.getElementById("filter");
  if (!form) {
    return;
  }
  const list = document.getElementById("changing");
  const selection = document.getElementById("compare");
  const [compare, reset] = document.querySelectorAll(".compare button");
  // The paths of the ticked tests. A filter or another page may hide their rows.
  const ticked = new Set();

  const showTicks = () => {
    list.querySelectorAll("input").forEach(box => {
      box.checked = ticked.has(box.value);
    });
    compare.disabled = ticked.size !== 2;
    compare.parentElement.hidden = ticked.size === 0;
    reset.textContent = `Clear the selection (${ticked.size})`;
  };

  const readTicks = () => {
    list.querySelectorAll("input").forEach(box => box.checked ? ticked.add(box.value) : ticked.delete(box.value));
    showTicks();
  };

  const go = (query, replace) => {
    const url = query ? "?" + query : location.pathname;
    history[replace ? "replaceState" : "pushState"](null, "", url);
    refresh();
  };

  const filter = () => {
    const query = new URLSearchParams(location.search);
    query.delete("page");
    for (const [name, value] of new FormData(form)) {
      if (value) {
        query.set(name, value);
      } else {
        query.delete(name);
      }
    }
    go(query.toString(), true);
  };
  form.addEventListener("input", filter);
  form.addEventListener("submit", event => {
    event.preventDefault();
    filter();
  });
  list.addEventListener("click", event => {
    const link = event.target.closest("a[href^='?']");
    if (link) {
      event.preventDefault();
      go(link.getAttribute("href").slice(1), false);
    }
  });
  list.addEventListener("change", readTicks);
  list.addEventListener("refreshed", showTicks);
  addEventListener("pageshow", readTicks); // a browser restores the boxes when the user comes back
  selection.addEventListener("formdata", event => {
    event.formData.delete("t");
    ticked.forEach(path => event.formData.append("t", path));
  });
  selection.addEventListener("reset", () => {
    ticked.clear();
    showTicks();
  });
  addEventListener("popstate", () => {
    const query = new URLSearchParams(location.search);
    form.q.value = query.get("q") ?? "";
    form.state.value = query.get("state") ?? "";
    refresh();
  });
  addEventListener("keydown", event => {
    if (event.key === "/" && !event.target.closest("input, select, textarea")) {
      event.preventDefault();
      form.q.focus();
    }
  });
  readTicks();
})();
