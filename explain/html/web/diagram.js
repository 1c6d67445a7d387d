// The space-time diagram of a window: a lane a process, a line a message, from 20 s down to single events.
import {colourOfStyle} from "./colours.js";
import {fit, hatch, theme, ticks, tickText, widthOf, write} from "./draw.js";
import {drawFlags, placeFlags} from "./flags.js";
import {drawLane, drawSharedLane, laneWords} from "./lanes.js";
import {drawUpgrades, isHandshake} from "./machine_marks.js";
import {drawDensity, drawEvents, drawMessages, drawNames, messages} from "./messages.js";
import {listenToPointer} from "./pointer.js";
import {marginOfNames, nameRows, wordsAbove} from "./row_names.js";
import {Rows} from "./rows.js";

const FEW = 220;  // below this, each has an arrow head and each event a dot

export class Diagram {
  constructor(canvas, run, view) {
    this.canvas = canvas;
    this.run = run;
    this.view = view;
    this.rows = view.rows ?? new Rows(run);
    this.spots = [];
    this.legend = new Map();
    listenToPointer(this);
  }

  shape(pen, width, height) {
    const narrow = width < 560;
    const list = this.rows.list(this.view.process);
    const left = narrow ? 32 : marginOfNames(pen, this.rows, list, 80);
    const top = 30;
    const bottom = height - 8;
    const first = top + (list.length > 6 ? 12 : 0);  // the measure lies above the first row
    return {left, width: width - left - 10, top, bottom, narrow, lanes: this.rows.place(list, first, bottom - first)};
  }

  x(at) { return this.s.left + ((at - this.view.from) / (this.view.to - this.view.from)) * this.s.width; }
  time(x) { return this.view.from + ((x - this.s.left) / this.s.width) * (this.view.to - this.view.from); }

  /** The middle of the row of a process. */
  y(p) { return this.s.lanes.of[p]?.y ?? this.s.top; }

  /** @param {import("./rows.js").Group} group */
  fold(group) {
    this.rows.toggle(group);
    this.view.show(this.view.from, this.view.to);
  }

  draw() {
    const {pen, width, height} = fit(this.canvas);
    this.paint(pen, width, height);
  }

  /** Draws the window with any pen. A picture on paper has no cursor. */
  paint(pen, width, height, isOnPaper = false) {
    this.s = this.shape(pen, width, height);
    this.spots = [];
    this.lines = [];
    this.taken = [];
    this.stretches = [];  // of shared rows, with their texts
    this.legend.clear();
    this.drawBands(pen);
    this.drawAxis(pen);
    this.drawLanes(pen);
    pen.save();
    pen.beginPath();
    pen.rect(this.s.left, 0, this.s.width + 10, height);
    pen.clip();
    const shown = messages(this);
    const flags = placeFlags(this, pen);
    this.few = !shown.dense && shown.every <= 1 && shown.routine.length + shown.notable.length <= FEW;
    if (shown.dense) drawDensity(this, pen);
    drawMessages(this, pen, shown);
    const labels = this.drawLaneStates(pen);
    if (this.few) drawEvents(this, pen);
    this.drawChain(pen);
    this.drawLaneLabels(pen, labels);
    for (const {box, ...spot} of drawUpgrades(
             pen, this.run, this.s, (i) => [this.x(this.run.t[i]), this.y(this.run.p[i])])) {
      this.taken.push(box);
      this.spots.unshift(spot);
    }
    if (!isOnPaper) this.drawCursor(pen);
    this.drawMeasure(pen);
    drawFlags(pen, flags);
    if (this.few) drawNames(this, pen, shown);
    if (this.view.playing && !isOnPaper) this.drawVeil(pen);
    pen.restore();
    nameRows(pen, this.rows, this.s.lanes, this.view.process, this.s);
    this.shown = shown;
  }

  drawBands(pen) {
    const {s, view} = this;
    for (const band of this.run.about.bands) {
      if (band.to < view.from || band.from > view.to || band.crash) continue;
      const x0 = Math.max(s.left, this.x(band.from));
      const x1 = Math.min(s.left + s.width, Math.max(this.x(band.to), this.x(band.from) + 2));
      for (const row of new Set(band.hit.map((p) => s.lanes.of[p]).filter(Boolean))) {
        const height = Math.max(row.height - 4, row.height / 2);
        const y = row.y - height / 2;
        pen.globalAlpha = theme.dark ? 0.14 : 0.08;
        pen.fillStyle = theme.fault;
        pen.fillRect(x0, y, x1 - x0, height);
        pen.globalAlpha = 1;
        hatch(pen, x0, y, x1 - x0, height, theme.fault, 9, 0.28);
      }
    }
  }

  drawAxis(pen) {
    const {s, view} = this;
    const {step, list} = ticks(view.from, view.to, s.width, s.narrow ? 60 : 100);
    for (const at of list) {
      const x = Math.round(this.x(at));
      pen.fillStyle = theme.line;
      pen.fillRect(x, s.top - 4, 1, s.bottom - s.top + 4);
      const text = tickText(at, step);
      const half = widthOf(pen, text, 11) / 2;
      write(
          pen, text, Math.max(s.left + half, Math.min(s.left + s.width + 8 - half, x)), s.top - 9,
          {size: 11, colour: theme.soft, align: "center"});
    }
  }

  drawLanes(pen) {
    const {s, view} = this;
    pen.fillStyle = theme.line;
    for (const {y, height, isShared} of s.lanes.rows)
      if (height >= 3) pen.fillRect(s.left, y - (isShared ? 1.5 : 0.5), s.width, isShared ? 3 : 1);
    for (const row of s.narrow ? s.lanes.rows : [])
      this.taken.push([s.left, row.y - 17, s.left + widthOf(pen, wordsAbove(this.rows, row), 10), row.y - 6]);
    for (const row of s.lanes.rows.filter(({isShared}) => isShared))
      this.stretches.push(...drawSharedLane(pen, this.run, row, s, [view.from, view.to], Math.min(14, row.height))
                              .map((stretch) => ({...stretch, y: row.y + 2})));
  }

  /** Returns the labels of the lanes, those of leaders first. */
  drawLaneStates(pen) {
    const {s, view} = this;
    const labels = [];
    for (const lane of this.run.lanes) {
      const row = s.lanes.of[lane.process];
      if (lane.to < view.from || lane.from > view.to || row.isShared) continue;
      const x0 = Math.max(s.left - 2, this.x(lane.from));
      const x1 = Math.min(s.left + s.width + 10, this.x(lane.to));
      drawLane(pen, lane, x0, row.y, x1 - x0, Math.min(9, row.height * 0.55));
      if (lane.what === "phase") this.legend.set("phase", {colour: theme.wait, text: "in a phase", sign: "state"});
      const label = {x0, x1, y: row.y, text: laneWords(lane)};
      if (lane.what === "leader") labels.unshift(label);
      else if (lane.what !== "follower" && row.height >= 12) labels.push(label);
    }
    return [...labels, ...this.stretches];
  }

  drawLaneLabels(pen, labels) {
    for (const {x0, x1, y, text} of labels) {
      const box = [x0 + 2, y + 7, x0 + widthOf(pen, text, 11, 600) + 8, y + 22];
      if (box[2] > x1 || this.covered(box)) continue;
      this.taken.push(box);
      pen.globalAlpha = 0.85;
      pen.fillStyle = theme.panel;
      pen.fillRect(box[0], box[1], box[2] - box[0] - 2, 15);
      pen.globalAlpha = 1;
      write(pen, text, x0 + 5, y + 18, {size: 11, weight: 600});
    }
  }

  /** What led to the chosen event, as one path through the lanes. */
  drawChain(pen) {
    const {run, view} = this;
    if (view.record < 0) return;
    const chain = run.why(view.record, 60);
    pen.save();
    pen.lineCap = pen.lineJoin = "round";
    const isQuiet = (/** @type {number} */ to, /** @type {number} */ from) =>
        run.kindOf(to) === "Deliver" && isHandshake(run, from);  // it keeps its thin line
    const steps = [];                                            // [from, to], as far as the window shows them
    for (let c = 0; c + 1 < chain.length && run.t[chain[c]] >= view.from; ++c)
      if (run.p[chain[c + 1]] >= 0 && run.p[chain[c]] >= 0 && !isQuiet(chain[c], chain[c + 1]))
        steps.push([chain[c + 1], chain[c]]);
    const isWait = ([from, to]) => run.p[from] === run.p[to];  // it waited, by itself: thin, for its lane says more
    for (const [width, colour, waits] of [
             [3.4, theme.panel, true], [1.6, theme.ink, true], [7, theme.panel, false], [3.2, theme.ink, false]]) {
      pen.beginPath();
      pen.lineWidth = width;
      pen.strokeStyle = colour;
      for (const step of steps) {
        if (isWait(step) !== waits) continue;
        const [from, to] = step;
        pen.moveTo(this.x(run.t[from]), this.y(run.p[from]));
        pen.lineTo(this.x(run.t[to]), this.y(run.p[to]));
      }
      pen.stroke();
    }
    pen.restore();
    if (run.p[view.record] >= 0) {
      const x = this.x(run.t[view.record]);
      const y = this.y(run.p[view.record]);
      pen.beginPath();
      pen.arc(x, y, 7, 0, 7);
      pen.fillStyle = theme.panel;
      pen.fill();
      pen.lineWidth = 3;
      pen.strokeStyle = theme.ink;
      pen.stroke();
      this.legend.set("chain", {text: "causes of the selected event", colour: theme.ink, sign: "thick"});
    }
  }

  covered(box) { return this.taken.some((t) => t[0] < box[2] && box[0] < t[2] && t[1] < box[3] && box[1] < t[3]); }

  /** While the run is played, what is still to come is veiled, and messages are seen under way. */
  drawVeil(pen) {
    const {s, view} = this;
    const x = this.x(view.cursor);
    pen.globalAlpha = 0.86;
    pen.fillStyle = theme.panel;
    pen.fillRect(x, s.top - 2, s.left + s.width + 12 - x, s.bottom - s.top + 8);
    pen.globalAlpha = 1;
    for (const l of this.lines) {
      if (l.x0 > x || l.x1 < x || l.x1 === l.x0) continue;
      const m = this.run.messages;
      const part = (x - l.x0) / (l.x1 - l.x0);
      pen.beginPath();
      pen.arc(x, l.y0 + (l.y1 - l.y0) * part, 3.6, 0, 7);
      pen.fillStyle = m.lost[l.k] ? theme.fault : m.style[l.k] ? colourOfStyle(this.run, m.style[l.k]) : theme.routine;
      pen.fill();
    }
  }

  /** The time that the chosen sentence speaks of, as a measure above the lanes. */
  drawMeasure(pen) {
    const span = this.run.about.story[this.view.line]?.span;
    const {s, view} = this;
    if (!span || span[1] < view.from || span[0] > view.to) return;
    const x0 = Math.max(s.left + 1, this.x(span[0]));
    const x1 = Math.min(s.left + s.width, this.x(span[1]));
    const y = s.top + 7;
    const wide = widthOf(pen, span[2], 12, 700) + 10;
    if (x1 - x0 < 6) return;
    pen.strokeStyle = theme.ink;
    pen.lineWidth = 1.5;
    pen.beginPath();
    pen.moveTo(x0, y);
    pen.lineTo(x1, y);
    for (const [x, edge] of [[x0, span[0] >= view.from], [x1, span[1] <= view.to]])
      if (edge) {
        pen.moveTo(x, y - 5);
        pen.lineTo(x, y + 5);
      }
    pen.stroke();
    const left = x1 - x0 > wide + 8 ? (x0 + x1 - wide) / 2 : x1 + wide + 6 < s.left + s.width ? x1 + 4 : x0 - wide - 4;
    pen.fillStyle = theme.panel;
    pen.fillRect(left, y - 8, wide, 16);
    write(pen, span[2], left + 5, y + 4, {size: 12, weight: 700});
  }

  drawCursor(pen) {
    const x = this.x(this.view.cursor);
    if (x < this.s.left || x > this.s.left + this.s.width) return;
    pen.save();
    pen.strokeStyle = theme.ink;
    pen.globalAlpha = 0.6;
    pen.setLineDash([2, 3]);
    pen.lineWidth = 1;
    pen.beginPath();
    pen.moveTo(x, this.s.top - 4);
    pen.lineTo(x, this.s.bottom);
    pen.stroke();
    pen.restore();
  }

  zoom(factor, x = this.s.left + this.s.width / 2) {
    const at = this.time(x);
    const {from, to} = this.view;
    this.view.show(at - (at - from) * factor, at + (to - at) * factor);
  }
}
