"use strict";
// The list of tests: filters while the user types, and refreshes every second.
(() => {
  const list = document.getElementById("list");
  if (!list) {
    return;
  }
  const form = document.getElementById("filter");
  const selection = document.getElementById("compare");
  const [compare, reset] = document.querySelectorAll(".compare button");
  // The paths of the ticked tests. A filter or another page may hide their rows.
  const ticked = new Set();
  let tag = "";
  let asked = 0;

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
        become(kept, node);
      }
      return kept;
    });
    old.forEach(node => node.remove());
    nodes.forEach((node, i) => node === place.childNodes[i] || place.insertBefore(node, place.childNodes[i] ?? null));
  };

  const refresh = async () => {
    const mine = ++asked;
    const reply = await fetch("/list" + location.search, {headers: tag ? {"If-None-Match": tag} : {}})
      .catch(() => null);
    if (!reply || mine !== asked || reply.status !== 200) {
      return;
    }
    const html = await reply.text();
    if (mine !== asked) {
      return;
    }
    tag = reply.headers.get("ETag") || "";
    const wanted = document.createElement("template");
    wanted.innerHTML = html;
    const focused = document.activeElement;
    become(list, wanted.content);
    if (focused.isConnected && focused !== document.activeElement) {
      focused.focus({preventScroll: true});
    }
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
  addEventListener("pageshow", readTicks); // a browser restores the boxes when the user comes back
  selection.addEventListener("formdata", event => {
    event.formData.delete("t");
    ticked.forEach(path => event.formData.append("t", path));
  });
  selection.addEventListener("reset", () => {
    ticked.clear();
    showTicks();
  });
  addEventListener("popstate", refresh);
  addEventListener("keydown", event => {
    if (event.key === "/" && !event.target.closest("input, select, textarea")) {
      event.preventDefault();
      form.q.focus();
    }
  });
  setInterval(() => document.hidden || refresh(), 1000);
  readTicks();
})();

// The page of a running test: draws the streamed progress, and loads the report when the test ends.
(() => {
  const start = () => {
    const live = document.getElementById("live");
    if (!live) {
      return;
    }
    live.textContent = "";
    const figures = document.createElement("dl");
    figures.className = "figures";
    figures.hidden = document.getElementById("results") !== null;
    live.append(figures);
    const places = ["rate", "latency", "lag"].map(name => {
      const place = document.createElement("div");
      place.className = "chart";
      place.id = name;
      live.append(place);
      return place;
    });
    const log = document.createElement("ol");
    log.className = "faults";
    live.append(log);

    const faultColors = JSON.parse(live.dataset.faultColors);
    let charts = null;
    let times, rate, p50, p99, lags, spans, active, due;

    const clear = () => {
      times = []; rate = []; p50 = []; p99 = []; lags = {}; spans = []; active = ""; due = false;
      log.textContent = "";
    };
    clear();

    const figure = (name, value) => {
      let place = [...figures.children].find(one => one.dataset.name === name);
      if (!place) {
        place = document.createElement("div");
        place.dataset.name = name;
        place.append(document.createElement("dt"), document.createElement("dd"));
        place.firstChild.textContent = name;
        figures.append(place);
      }
      place.lastChild.textContent = value;
    };

    const chart = (title, label, scale, series) => ({title, spans, x: {label: "time (s)", scale: "LINEAR"},
      y: {label, scale}, series: Object.entries(series).map(([name, y], i) =>
        ({name, kind: "LINE", color: `c${i % 8}`, x: times, y}))});

    const draw = () => {
      due = false;
      const wanted = [chart("Operations per second", "succeeded (/s)", "LINEAR", {succeeded: rate}),
        chart("Latency of adds and reads", "latency (ms)", "LOG", {p50, p99}),
        chart("Acknowledged adds that reads have not seen yet", "sum of adds", "LINEAR", lags)];
      if (charts) {
        charts.forEach((one, i) => one.show(wanted[i]));
      } else {
        charts = wanted.map((one, i) => new Charts.Chart(places[i], one));
      }
    };

    // Active faults come as "kill n0, pause n1": the first word of each is the kind of fault.
    const fault = (time, now) => {
      if (now === active) {
        return;
      }
      const kinds = new Set(now.split(", ").filter(one => one).map(one => one.split(" ")[0]));
      spans.filter(span => span.to === Infinity && !kinds.delete(span.name)).forEach(span => {
        span.to = time;
      });
      kinds.forEach(name => spans.push({name, color: faultColors[name], from: time, to: Infinity}));
      active = now;
      const line = document.createElement("li");
      line.textContent = `${time.toFixed(1)} s: ${now ? now : "all faults healed"}`;
      log.append(line);
    };

    const take = line => {
      if (line.test) {
        lags = Object.fromEntries(line.test.nodes.map(node => [node, []]));
      } else if ("seconds" in line && line.seconds > 0) {
        times.push(line.seconds);
        rate.push(line.rate);
        p50.push(line.p50);
        p99.push(line.p99);
        Object.values(lags).forEach((lag, i) => lag.push(line.lags[i] ?? null));
        fault(line.seconds, line.faults);
      }
      if ("seconds" in line) {
        const number = value => value.toLocaleString("en");
        figure("time", `${line.seconds.toFixed(0)} of ${line.total.toFixed(0)} s`);
        figure("phase", line.phase || "running");
        figure("rate", `${number(line.rate)}/s`);
        figure("p50", line.p50 === null ? "–" : `${Number(line.p50.toPrecision(3))} ms`);
        figure("p99", line.p99 === null ? "–" : `${Number(line.p99.toPrecision(3))} ms`);
        figure("ok", number(line.ok));
        figure("failed", number(line.fail));
        figure("in doubt", number(line.info));
        figure("faults", line.faults || "none");
      }
      if (!due) {
        due = true;
        requestAnimationFrame(draw);
      }
    };

    // Browsers open six connections to a server, and a stream takes one of them. So only a page that can be seen has one.
    let stream = null;
    const follow = () => {
      if (document.hidden) {
        stream?.close();
        stream = null;
      } else if (!stream) {
        stream = new EventSource(live.dataset.stream);
        stream.addEventListener("open", clear);
        stream.addEventListener("error", () => {
          if (stream?.readyState === EventSource.CLOSED) {
            live.textContent = "Too many windows show live charts. Close one, and reload this page.";
          }
        });
        stream.addEventListener("message", event => take(JSON.parse(event.data)));
        stream.addEventListener("end", end);
      }
    };
    const end = async () => {
      stream.close();
      document.removeEventListener("visibilitychange", follow);
      if (live.dataset.over === "true") {
        return;
      }
      const reply = await fetch(live.dataset.main).catch(() => null);
      if (reply && reply.ok) {
        document.getElementById("main").innerHTML = await reply.text();
        start();
      }
    };
    document.addEventListener("visibilitychange", follow);
    follow();
  };
  start();
})();
