// Two runs below each other in the same window of time. It opens at their first difference.
import {Diagram} from "./diagram.js";
import {changesOfScenario, differenceOf} from "./difference.js";
import {theme, write} from "./draw.js";
import {showLegend} from "./legend.js";
import {$, make, showTip} from "./make.js";
import {openRun} from "./runs.js";
import {duration, moment, sentence} from "./words.js";

const ORDER = ["First", "Second"];

/** One of the runs, as its diagram sees it: the window is common, and the chosen event is its own. */
class Side {
  line = -1;
  playing = 0;
  process = 0;

  constructor(pair, run, k, number) {
    this.pair = pair;
    this.run = run;
    this.record = pair.difference.ends[k];
    if (this.record >= 0) this.process = Math.max(0, run.p[this.record]);
    this.canvas = make("canvas", {role: "img", "aria-label": `Messages of the ${ORDER[k].toLowerCase()} run`});
    this.event = make("p", {class: "when"});
    const open = () => openRun(number, `p=${this.process}&t=${this.time}&r=${this.record}&w=${pair.from}-${pair.to}`);
    const broken =
        [...new Set(run.broken.map(({check}) => check))].map((check) => make("span", {class: "check"}, check));
    const title = make(
        "div", {class: "caption"}, make("h2", {}, `${ORDER[k]} run`), make("span", {}, run.about.headline, ...broken),
        make("span", {class: "space"}), make("button", {class: "word", onclick: open}, "open this run"));
    this.box = make("section", {class: "side"}, title, this.canvas, this.event);
    this.diagram = new Diagram(this.canvas, run, this);
  }

  get from() { return this.pair.from; }
  get to() { return this.pair.to; }
  get cursor() { return -1; }  // there is none, because a line marks the first difference
  get time() { return this.record >= 0 ? this.run.t[this.record] : this.pair.difference.at ?? 0; }
  show(from, to) { this.pair.show(from, to); }
  hint(text, e) { showTip(text, e); }
  select(i) {
    this.record = i;
    this.process = Math.max(0, this.run.p[i]);
    this.pair.changed();
  }
  choose(process) {
    this.process = process;
    this.record = -1;
    this.pair.changed();
  }

  draw() {
    this.diagram.draw();
    this.drawCommonPart();
    const has = this.record >= 0;
    this.event.textContent = has ? `${moment(this.time, 1e3)}: ${sentence(this.run, this.record)}` : "";
  }

  /** The part before the first difference is pale, because it is the same in both runs. */
  drawCommonPart() {
    const {diagram, pair} = this;
    const {at} = pair.difference;
    const {left, top, bottom, width} = diagram.s;
    const x = at === null ? Infinity : diagram.x(at);
    const pen = this.canvas.getContext("2d");
    pen.fillStyle = theme.panel;
    pen.globalAlpha = 0.62;
    if (x > left) pen.fillRect(left, top - 3, Math.min(x, left + width + 10) - left, bottom - top + 8);
    pen.globalAlpha = 1;
    if (x < left || x > left + width) return;
    pen.fillStyle = theme.fault;
    pen.fillRect(x - 1, top - 6, 2, bottom - top + 10);
    if (x - left > 150 && !this.run.about.window)
      write(
          pen, "identical until here", x - 7, top + 4,
          {size: 12, weight: 700, colour: theme.fault, align: "right", halo: true});
  }
}

class Pair {
  constructor(runs, numbers) {
    this.runs = runs;
    this.end = Math.max(...runs.map((run) => run.about.end));
    this.difference = differenceOf(runs);
    this.sides = runs.map((run, k) => new Side(this, run, k, numbers[k]));
  }

  changed() {
    this.waiting ||= requestAnimationFrame(() => {
      this.waiting = 0;
      this.draw();
    });
  }

  show(from, to) {
    const size = Math.max(20e3, Math.min(this.end, to - from));
    this.from = Math.max(0, Math.min(this.end - size, (from + to - size) / 2));
    this.to = this.from + size;
    this.changed();
  }

  /** Some ten messages one after the other, a little of the time before them, and the events that differ. */
  showDifference() {
    const {at, ends} = this.difference;
    const [run] = this.runs;
    if (at === null || !run.isInWindow(at)) return this.show(...run.about.window ?? [0, this.end]);
    const size = 14 * this.runs[0].messages.usual;
    const times = ends.map((i, k) => i < 0 ? 0 : this.runs[k].t[i]).filter((time) => time < at + 10 * size);
    const after = Math.max(size * 0.7, (Math.max(0, ...times) - at) * 1.2);
    this.show(at - after * 0.4, at + after);
  }

  zoom(factor) {
    const middle = (this.from + this.to) / 2;
    const half = ((this.to - this.from) / 2) * factor;
    this.show(middle - half, middle + half);
  }

  draw() {
    const size = this.to - this.from;
    $("window").textContent = `${moment(this.from, size / 100)} to ${moment(this.to, size / 100)}`;
    $("size").textContent = duration(size);
    for (const side of this.sides) side.draw();
    const legend = new Map(this.sides.flatMap((side) => [...side.diagram.legend]));
    if (this.difference.at !== null) legend.set("difference", {colour: theme.fault, text: "first difference"});
    showLegend($("legend"), legend);
  }
}

/** Shows two runs. `numbers` are their positions in the list of runs, from 1. */
export function showPair(runs, numbers) {
  const pair = new Pair(runs, numbers);
  const [a, b] = runs.map(({about}) => about);
  const changes = changesOfScenario(runs);
  const names = a.name === b.name ? a.name : `${a.name} and ${b.name}`;
  $("run").textContent = changes ? `${names}. Changes: ${changes}` : `${names}, seed ${a.seed}`;
  $("headline").textContent = pair.difference.text;
  $("headline").className = "long";
  const notes = [a, b].map(({missing, note}) => missing ?? note ?? "");
  const named = notes.map((note, k) => note && `${ORDER[k]} run: ${note}`);
  $("missing").textContent = a.note && notes[0] === notes[1] ? `Both runs: ${notes[0]}` : named.join(" ").trim();
  $("missing").hidden = !$("missing").textContent;
  const button = (text, name, onclick) =>
      make("button", {class: "word", "aria-label": name, title: name, onclick}, text);
  const tools = make(
      "div", {class: "caption"}, make("h2", {id: "window"}), make("span", {id: "size"}), make("span", {class: "space"}),
      button("first difference", "Show the first difference (d)", () => pair.showDifference()),
      button("−", "Zoom out (-)", () => pair.zoom(2)), button("+", "Zoom in (+)", () => pair.zoom(0.5)),
      button("all", "The whole run (0)", () => pair.show(0, pair.end)));
  const main = document.querySelector("main");
  main.className = "pair";
  main.replaceChildren(tools, ...pair.sides.map((side) => side.box), make("div", {id: "legend", class: "legend"}));
  document.body.dataset.pair = "";
  const keys = {
    "+": () => pair.zoom(0.5),
    "=": () => pair.zoom(0.5),
    "-": () => pair.zoom(2),
    0: () => pair.show(0, pair.end),
    d: () => pair.showDifference()
  };
  pair.showDifference();
  return {pair, keys};
}
