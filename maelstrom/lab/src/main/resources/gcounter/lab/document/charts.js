"use strict";
// Draws each chart that a page describes, in the page's colours, and again when those change.
const Charts = (() => {
  const LANE = 15;
  const drawn = new Set();

  const color = (name, percent = 100) => {
    const probe = document.createElement("span");
    probe.style.color = `color-mix(in srgb, var(--${name}) ${percent}%, transparent)`;
    document.body.append(probe);
    const value = getComputedStyle(probe).color;
    probe.remove();
    return value;
  };

  const compact = value => value >= 10000
    ? Intl.NumberFormat("en", {notation: "compact", maximumFractionDigits: 2}).format(value)
    : String(Number(value.toPrecision(3)));

  const percent = rarity => rarity <= 1 ? "0 %" : `${Number((100 - 100 / rarity).toPrecision(9))} %`;

  // How an axis divides, what it shows of the data, and how it writes numbers; units stand in the label's parentheses.
  const scales = {
    LINEAR: {distr: 1, text: compact},
    LOG: {distr: 3, text: compact},
    RARITY: {distr: 3, text: percent},
  };
  const reading = axis => value => value == null ? "–"
    : `${scales[axis.scale].text(value)} ${axis.scale === "RARITY" ? "" : axis.label.match(/\((.*)\)$/)?.[1] ?? ""}`;

  // Round places on a logarithmic axis: 1, 2, 5, 10, …, or over a long way the tens alone.
  const round = (plot, axis, least, most) => {
    const splits = [];
    for (let unit = 10 ** Math.floor(Math.log10(least)); unit <= most; unit *= 10) {
      splits.push(...(most / least > 1000 ? [unit] : [unit, 2 * unit, 5 * unit]));
    }
    return splits.filter(split => split >= least * 0.999 && split <= most * 1.001);
  };

  // A line has no length where the points on both sides are missing, and would not be seen.
  const lone = (plot, series) => {
    const values = plot.data[series];
    const missing = (place, step) => {
      do {
        place += step;
      } while (values[place] === undefined && place >= 0 && place < values.length);
      return values[place] == null;
    };
    return values.flatMap((value, i) => value != null && missing(i, -1) && missing(i, 1) ? [i] : []);
  };

  // From each low value upright to the high one, which follows it.
  const upright = (plot, series) => {
    const stroke = new Path2D();
    const places = plot.data[series].flatMap((value, i) => value == null ? []
      : [[plot.valToPos(plot.data[0][i], "x", true), plot.valToPos(value, "y", true)]]);
    places.forEach(([x, y], i) => i % 2 === 0 ? stroke.moveTo(x, y) : stroke.lineTo(x, y));
    return {stroke};
  };

  const crosses = (plot, series) => {
    const stroke = new Path2D();
    const arm = 6 * devicePixelRatio;
    plot.data[series].forEach((value, i) => {
      if (value != null) {
        const x = plot.valToPos(plot.data[0][i], "x", true);
        const y = plot.valToPos(value, "y", true);
        stroke.moveTo(x - arm, y - arm);
        stroke.lineTo(x + arm, y + arm);
        stroke.moveTo(x - arm, y + arm);
        stroke.lineTo(x + arm, y - arm);
      }
    });
    return {stroke};
  };

  const kinds = {
    LINE: () => ({points: {show: false, size: 5, filter: lone}}),
    DASHES: () => ({dash: [6, 4], points: {show: false, size: 5, filter: lone}}),
    DOTTED_LINE: fill => ({points: {show: true, size: 7, fill}}),
    POINTS: (fill, pale) => ({paths: () => null, points: {show: true, size: 4, width: 0, fill: pale}}),
    RANGES: () => ({paths: upright, points: {show: false}}),
    RINGS: () => ({paths: () => null, points: {show: true, size: 16, width: 2, fill: "transparent"}}),
    CROSSES: () => ({paths: crosses, width: 2.5, points: {show: false}}),
  };

  class Chart {
    constructor(place, chart) {
      place.textContent = "";
      this.place = place;
      this.chart = chart;
      this.build();
      drawn.add(this);
    }

    faults() {
      return [...new Set(this.chart.spans.map(span => span.name))];
    }

    data() {
      const log = this.chart.y.scale === "LOG";
      return uPlot.join(this.chart.series.map(one => [one.x, log ? one.y.map(y => y > 0 ? y : null) : one.y]));
    }

    // Above the plot a lane for each kind of fault, with its shadow behind the curves.
    lanes(plot) {
      const {ctx, bbox} = plot;
      const ratio = devicePixelRatio;
      const place = time => Math.max(bbox.left, Math.min(bbox.left + bbox.width, plot.valToPos(time, "x", true)));
      ctx.save();
      ctx.font = `${11 * ratio}px system-ui, sans-serif`;
      ctx.textAlign = "right";
      ctx.textBaseline = "middle";
      ctx.beginPath();
      this.faults().forEach((fault, i, all) => {
        const top = bbox.top - ((all.length - i) * LANE + 6) * ratio;
        ctx.fillStyle = color("quiet");
        ctx.fillText(fault, bbox.left - 8 * ratio, top + 5.5 * ratio);
        for (const span of this.chart.spans.filter(one => one.name === fault)) {
          const from = place(span.from);
          const width = Math.max(ratio, place(span.to) - from);
          ctx.fillStyle = color(span.color ?? "slate");
          ctx.fillRect(from, top, width, 11 * ratio);
          ctx.rect(from, bbox.top, width, bbox.height);
        }
      });
      ctx.fillStyle = color("slate", 14);
      ctx.fill();
      ctx.restore();
    }

    build() {
      const {title, x, y, series} = this.chart;
      const axis = one => ({label: one.label, stroke: color("quiet"), font: "12px system-ui, sans-serif",
        labelFont: "12px system-ui, sans-serif", labelSize: 20,
        grid: {stroke: color("line"), width: 1}, ticks: {stroke: color("line"), width: 1},
        splits: one.scale === "LINEAR" ? undefined : round, filter: (plot, splits) => splits,
        values: (plot, splits) => splits.map(scales[one.scale].text)});
      this.plot = new uPlot({
        title, width: this.width(), height: this.height(), hooks: {drawClear: [plot => this.lanes(plot)]},
        padding: [() => 15 + LANE * this.faults().length, 30, 0, 0],
        scales: {x: {time: false, distr: scales[x.scale].distr, range: (plot, least, most) =>
          x.scale === "LOG" ? [least / 1.2, most * 1.2]
            : [x.scale === "LINEAR" && least === plot.data[0][0] ? 0 : least, most]},
          y: y.scale === "LOG" ? {distr: 3} : {range: (plot, least, most) => [0, most > 0 ? most * 1.05 : 1]}},
        axes: [{...axis(x), size: 32}, {...axis(y), size: 62}],
        series: [{label: x.label.replace(/ \(.*\)$/, ""), value: (plot, value) => reading(x)(value)},
          ...series.map(one => ({label: one.name, stroke: color(one.color), width: 1.6,
            value: (plot, value) => reading(y)(value), ...kinds[one.kind](color(one.color), color(one.color, 45))}))],
      }, this.data(), this.place);
    }

    width() {
      return Math.max(240, this.place.clientWidth);
    }

    height() {
      return 300 + LANE * this.faults().length;
    }

    show(chart) {
      this.chart = chart;
      this.plot.setData(this.data());
    }

    again() {
      if (!this.place.isConnected) {
        drawn.delete(this);
        return;
      }
      this.plot.destroy();
      this.build();
    }
  }

  const redraw = () => drawn.forEach(chart => chart.again());
  addEventListener("themechange", redraw);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
  addEventListener("resize", () => drawn.forEach(chart =>
    chart.plot.setSize({width: chart.width(), height: chart.height()})));

  document.querySelectorAll("[data-chart]").forEach(place => new Chart(place, JSON.parse(place.dataset.chart)));
  return {Chart};
})();
