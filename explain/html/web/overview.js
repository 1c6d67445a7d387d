// The whole run in one picture: how clients fared, the faults, and who led when.
import {drawClients} from "./clients.js";
import {fit, hatch, theme, ticks, tickText, widthOf, write} from "./draw.js";
import {drawLane, drawSharedLane, laneWords, sharesOfLanes, shareWords} from "./lanes.js";
import {operationsOf, roundUp} from "./latency.js";
import {drawOperationBars, drawUpgrades, hasFewOperations} from "./machine_marks.js";
import {$} from "./make.js";
import {marginOfNames, nameRows} from "./row_names.js";
import {groupAt, rowAt} from "./rows.js";
import {duration, moment, plural, sentence} from "./words.js";

export class Overview {
  constructor(canvas, run, view) {
    this.canvas = canvas;
    this.run = run;
    this.view = view;
    this.layer = document.createElement("canvas");
    this.drawn = "";
    this.marks = [];
    const a = run.about;
    this.count = a.members;  // the lanes; remote clients have none
    const busy = a.lastWork * 1.06 || a.end;
    this.short = busy < a.end * 0.98 ? busy : a.end;
    this.operations = operationsOf(run);
    this.latencies = Float64Array.from(this.operations.filter((o) => o.answer >= 0), (o) => o.wait).sort();
    this.heightOfWait = (/** @type {number} */ wait) => wait;  // drawClients() sets it
    this.hasBars = hasFewOperations(run);
    // If answers come at once, there is nothing to see.
    this.waits = !this.hasBars && this.operations.some((o) => o.wait > 0);
    this.quiet = !run.lanes.some((lane) => lane.what === "leader");  // then it says more how busy each process is
    if (a.percentiles.includes(">"))
      $("figures").title =
          "A time after > is a lower bound. A request without a response counts until the end of the run.";
    this.listen();
  }

  get end() { return this.view.to > this.short * 1.001 ? this.run.about.end : this.short; }

  /**
   * What to call the run from its beginning to that time.
   * @param {number} end
   */
  titleUntil(end) {
    const whole = this.run.about.end;
    return end < whole ? `The first ${duration(end)} of ${duration(whole)}` : "The whole run";
  }

  /** The operations that succeeded, per second, in spans of a round length. */
  answerRates() {
    const span = roundUp(this.end / 200);
    const perSecond = new Float64Array(Math.floor(this.end / span) + 1);
    for (const o of this.operations)
      if (o.isDone) perSecond[Math.floor(o.at / span)] += 1e9 / span;
    return {span, perSecond};
  }

  shape(width, height) {
    const narrow = width < 560;
    const {rows} = this.view;
    const list = rows.list(this.view.process, this.count);
    const n = list.length;
    const left = narrow ? 44 : marginOfNames(this.layer.getContext("2d"), rows, list, 104);
    const right = narrow ? 8 : 14;
    const bands = this.packBands(width - left - right);
    const top = 26;
    const faults = {y: top, row: 17, rows: bands.rows};
    const bottom = height - 20;

    // Lanes get what they need, waits the rest.
    const start = top + (bands.rows ? bands.rows * 17 + 5 : 0);
    const room = bottom - start;
    const clients = this.waits && room >= 70;                // a chart without room for its scale is left out
    const named = Math.min(room * 0.55, n * 13, room - 44);  // with 13 pixels, each lane has its name
    const high = clients ? Math.min(Math.max(Math.min(room * 0.45, room - 44), named), n * 21) : room;
    const rate = {h: room - high >= 70 ? Math.round((room - high) * 0.2) : 0};
    const wait = {y: start, h: clients ? Math.round(room - high - (rate.h ? rate.h + 22 : 10)) : 0};
    rate.y = wait.y + wait.h + 14;
    const lanes = {y: bottom - high, ...rows.place(list, bottom - high, high)};
    return {left, right, width: width - left - right, faults, wait, rate, lanes, bands, narrow, bottom};
  }

  /** Which row each fault's label gets, so that none covers another. */
  packBands(width) {
    const pen = this.layer.getContext("2d");
    const rows = [];
    const placed = [];

    // A lane says itself when its process is down. So where faults are many, crashes need no label.
    const all = this.run.about.bands;
    const some = all.filter((b) => !b.crash);
    for (const band of some.length && all.length > 3 ? some : all) {
      const text = band.label;
      const x0 = (band.from / this.end) * width;
      const x1 = Math.min(width, (band.to / this.end) * width);
      const room = widthOf(pen, text, 11, 600) + 12;
      const places = x1 - x0 >= room ?
          [["in", x0, x1]] :
          [["after", x0, x1 + room], ["before", x0 - room, x1]].filter(([, low, high]) => low >= 0 && high <= width);
      const free = (row, low, high) => (rows[row] ??= []).every(([a, b]) => high + 3 < a || b + 3 < low);
      let row = 0, place;
      while (!(place = places.find(([, low, high]) => free(row, low, high))) && row < 4) ++row;
      place ??= places[0] ?? ["in", x0, x1];
      rows[row].push(place.slice(1));
      placed.push({band, text, x0, x1, row, where: place[0]});
    }
    return {placed, rows: rows.length};
  }

  x(at, s) { return s.left + (at / this.end) * s.width; }
  time(x, s) { return Math.max(0, Math.min(this.end, ((x - s.left) / s.width) * this.end)); }

  draw() {
    const {pen, width, height} = fit(this.canvas);
    const s = (this.s = this.shape(width, height));
    const key = [width, height, this.end, theme.dark, devicePixelRatio, this.view.process, this.view.rows.key].join();
    if (key !== this.drawn) {
      this.layer.width = this.canvas.width;
      this.layer.height = this.canvas.height;
      const layer = this.layer.getContext("2d");
      layer.setTransform(pen.getTransform());
      document.querySelector(".overview h2").textContent = this.titleUntil(this.end);
      $("whole").title = `${this.titleUntil(this.short)} (0)`;
      $("figures").textContent = this.run.about.percentiles;
      this.drawFaults(layer, s);
      drawClients(this, layer, s);
      this.drawLanes(layer, s);
      if (this.hasBars) drawOperationBars(this, layer, s);
      drawUpgrades(layer, this.run, s, (i) => [this.x(this.run.t[i], s), s.lanes.of[this.run.p[i]].y]);
      this.drawOmitted(layer, s);
      this.drawAxis(layer, s);
      this.drawn = key;
    }
    pen.save();
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.drawImage(this.layer, 0, 0);
    pen.restore();
    this.drawWindow(pen, s);
    this.drawMarks(pen, s);
  }

  drawFaults(pen, s) {
    for (const {band, text, x0, x1, row, where} of s.bands.placed) {
      const x = s.left + x0;
      const w = Math.max(2, x1 - x0);
      const y = s.faults.y + row * s.faults.row;
      pen.globalAlpha = theme.dark ? 0.13 : 0.08;
      pen.fillStyle = theme.fault;
      if (band.healed !== null || !band.crash) pen.fillRect(x, y, w, s.bottom - y);
      pen.globalAlpha = 1;
      for (const hit of new Set(band.crash ? [] : band.hit.map((p) => s.lanes.of[p]).filter(Boolean)))
        hatch(pen, x, hit.y - hit.height * 0.45, w, hit.height * 0.9, theme.fault, 6, 0.55);
      pen.fillStyle = theme.fault;
      pen.fillRect(x, y, w, 14);
      if (where === "in") write(pen, text, x + 6, y + 11, {size: 11, weight: 600, colour: theme.paper});
      else
        write(
            pen, text, where === "before" ? x - 5 : x + w + 5, y + 11,
            {size: 11, weight: 600, colour: theme.fault, align: where === "before" ? "right" : "left"});
    }
    if (s.bands.rows && !s.narrow)
      write(pen, "faults", s.left - 8, s.faults.y + 11, {size: 11, colour: theme.soft, align: "right"});
  }

  drawLanes(pen, s) {
    const barOf = (row) => Math.min(20, row.height * 0.86);
    pen.fillStyle = theme.line;
    for (const row of s.lanes.rows)
      if (row.height >= 5) pen.fillRect(s.left, row.y - 0.5, s.width, 1);
    if (this.quiet) this.drawActivity(pen, s);
    for (const row of s.lanes.rows.filter(({isShared}) => isShared && !this.quiet))
      for (const {x0, x1, text} of drawSharedLane(pen, this.run, row, s, [0, this.end], barOf(row)))
        if (barOf(row) >= 10 && widthOf(pen, text, 11) < x1 - x0 - 10) write(pen, text, x0 + 6, row.y + 4, {size: 11});
    for (const lane of this.run.lanes) {
      const row = s.lanes.of[lane.process];
      if (!row || row.isShared || lane.from > this.end || (lane.what === "phase" && this.quiet)) continue;
      const x = this.x(lane.from, s);
      const width = this.x(Math.min(lane.to, this.end), s) - x;
      const middle = row.y;
      const bar = barOf(row);
      drawLane(pen, lane, x, middle, width, bar);
      if (lane.what === "follower" || bar < (lane.what === "phase" ? 14 : 10)) continue;
      const down = lane.what === "down";
      const text = [laneWords(lane), `term ${lane.term}`, `${lane.term}`]
                       .slice(0, lane.term && !down ? 3 : 1)
                       .find((words) => widthOf(pen, words, 11, 600) < width - 10);
      const isDark = lane.what === "phase" && !theme.dark;  // its bar is bright
      const colour = down ? theme.soft : isDark ? theme.ink : theme.paper;
      if (text) write(pen, text, x + 6, middle + 4, {size: 11, weight: 600, colour, halo: down});
    }
    nameRows(pen, this.view.rows, s.lanes, this.view.process, s);
  }

  /** How many messages reach each row over time. The caption has the scale. */
  drawActivity(pen, s) {
    const span = roundUp(this.end / (s.width / 2));
    const counts = s.lanes.rows.map(({processes}) => {
      const list = new Float64Array(Math.floor(this.end / span) + 1);
      for (const p of processes)
        for (const at of this.run.ends[p])
          if (at <= this.end) list[Math.floor(at / span)]++;
      return list;
    });
    const most = counts.reduce((a, list) => Math.max(a, ...list), 0);
    const scale = most ? `tallest bar: ${plural(most, "message")} in ${duration(span)}` : "";
    $("figures").textContent = [this.run.about.percentiles, scale].filter(Boolean).join("; ");
    pen.fillStyle = theme.terms[0];
    pen.globalAlpha = 0.6;
    counts.forEach((list, k) => list.forEach((n, c) => {
      const {y, height} = s.lanes.rows[k];
      const h = Math.max(0.4, (n / most) * height * 0.42);
      if (n) pen.fillRect(this.x(c * span, s), y - h, (span / this.end) * s.width + 0.2, 2 * h);
    }));
    pen.globalAlpha = 1;
  }

  /** A page with a window of time has no messages outside it. */
  drawOmitted(pen, s) {
    const {window} = this.run.about;
    for (const [from, to] of window ? [[0, window[0]], [window[1], this.end]] : []) {
      const [x0, x1] = [from, to].map((at) => this.x(Math.min(at, this.end), s));
      const text = "no messages in this report";
      hatch(pen, x0, s.lanes.y, x1 - x0, s.bottom - s.lanes.y, theme.soft, 9, 0.4);
      if (this.quiet && widthOf(pen, text, 11) < x1 - x0 - 10)
        write(pen, text, (x0 + x1) / 2, s.bottom - 5, {size: 11, colour: theme.soft, align: "center", halo: true});
    }
  }

  drawAxis(pen, s) {
    const {step, list} = ticks(0, this.end, s.width, s.narrow ? 62 : 90);
    pen.fillStyle = theme.line;
    for (const at of list) {
      const x = this.x(at, s);
      const text = tickText(at, step);
      pen.fillRect(Math.round(x), s.bottom - 3, 1, 6);
      if (x + widthOf(pen, text, 11) / 2 < s.left + s.width + s.right)
        write(pen, text, x, s.bottom + 14, {size: 11, colour: theme.soft, align: "center"});
    }
  }

  drawWindow(pen, s) {
    const x0 = Math.max(s.left, this.x(this.view.from, s));
    const x1 = Math.min(s.left + s.width, Math.max(x0 + 3, this.x(this.view.to, s)));
    const top = s.faults.y + s.bands.rows * s.faults.row;
    const high = s.bottom - top;
    pen.fillStyle = theme.ink;
    pen.globalAlpha = theme.dark ? 0.16 : 0.09;
    if (x1 - x0 < s.width * 0.8) pen.fillRect(x0, top, x1 - x0, high);
    pen.globalAlpha = 1;
    pen.strokeStyle = theme.ink;
    pen.lineWidth = 1.5;
    pen.strokeRect(x0, top, x1 - x0, high);
    const at = this.x(this.view.cursor, s);
    if (at >= s.left && at <= s.left + s.width) {
      pen.fillStyle = theme.ink;
      pen.fillRect(at - 0.5, top, 1, high);
    }
  }

  /** The numbers of the story's sentences, above their moments. */
  drawMarks(pen, s) {
    this.marks = [];
    let before = -99;
    const list = this.run.about.story.map((line, i) => ({line, i, x: this.x(Math.min(line.at, this.end), s)}));
    const r = 8.5;
    for (const mark of list) mark.place = before = Math.max(mark.x, before + 2 * r + 1);
    const over = before - (s.left + s.width + s.right - r - 2);
    if (over > 0)
      for (let i = list.length - 1, limit = before - over; i >= 0; --i, limit -= 2 * r + 1)
        list[i].place = Math.min(list[i].place, limit);
    for (const {line, i, x, place} of list) {
      const colour = {broken: theme.fault, fault: theme.fault, ok: theme.ok}[line.tone] ?? theme.ink;
      const chosen = i === this.view.line;
      pen.strokeStyle = colour;
      pen.lineWidth = 1;
      pen.globalAlpha = 0.7;
      pen.beginPath();
      pen.moveTo(place, 10 + r);
      pen.lineTo(x, 24);
      pen.lineTo(x, 27);
      pen.stroke();
      pen.globalAlpha = 1;
      pen.beginPath();
      pen.arc(place, 10, r, 0, 7);
      pen.fillStyle = chosen || line.tone === "broken" ? colour : line.tone === "open" ? theme.wait : theme.panel;
      pen.fill();
      pen.lineWidth = chosen ? 2.5 : 1.3;
      pen.stroke();
      write(pen, `${i + 1}`, place, 10.5, {
        size: 11,
        weight: 700,
        colour: chosen || line.tone === "broken" ? theme.paper : colour,
        align: "center",
        base: "middle"
      });
      this.marks.push({x: place, y: 10, i});
    }
  }

  listen() {
    let drag = null;
    const place = (e) => {
      const box = this.canvas.getBoundingClientRect();
      return [e.clientX - box.left, e.clientY - box.top];
    };
    const markAt = (x, y) => this.marks.find((m) => Math.hypot(m.x - x, m.y - y) < 11);
    this.canvas.addEventListener("pointerdown", (e) => {
      const [x, y] = place(e);
      const s = this.s;
      const mark = markAt(x, y);
      if (mark) return this.view.tell(mark.i);
      if (x < s.left && y > s.lanes.y) {
        const group = groupAt(s.lanes, x, y);
        return group ? this.view.fold(group) : this.view.choose(rowAt(s.lanes, y).processes[0]);
      }
      const at = this.time(x, s);
      const inside = at > this.view.from && at < this.view.to && this.view.to - this.view.from < this.end * 0.9;
      drag = {x, at, inside, from: this.view.from, to: this.view.to, moved: false};
      this.canvas.setPointerCapture(e.pointerId);
    });
    this.canvas.addEventListener("pointermove", (e) => {
      const [x, y] = place(e);
      const s = this.s;
      if (!s) return;
      if (!drag) {
        this.canvas.style.cursor = markAt(x, y) || x < s.left ? "pointer" : "crosshair";
        this.view.hint(markAt(x, y) ? null : this.tip(x, y, s), e);
        return;
      }
      if (Math.abs(x - drag.x) > 3) drag.moved = true;
      if (!drag.moved) return;
      const at = this.time(x, s);
      if (drag.inside) this.view.show(drag.from + at - drag.at, drag.to + at - drag.at);
      else this.view.show(Math.min(at, drag.at), Math.max(at, drag.at));
    });
    const end = () => {
      if (drag && !drag.moved) {
        const size = Math.min(this.view.to - this.view.from, this.end / 12);
        this.view.show(drag.at - size / 2, drag.at + size / 2, true);
        this.view.point(drag.at);
      }
      drag = null;
    };
    this.canvas.addEventListener("pointerup", end);
    this.canvas.addEventListener("pointercancel", () => (drag = null));
    this.canvas.addEventListener("pointerleave", () => this.view.hint(null));
  }

  tip(x, y, s) {
    if (x < s.left) return null;
    const at = this.time(x, s);
    if (y >= s.faults.y && y < s.faults.y + s.faults.rows * s.faults.row) {
      const hit = s.bands.placed.find(
          (b) => x >= s.left + b.x0 - 3 && x <= s.left + b.x1 + 3 &&
              Math.floor((y - s.faults.y) / s.faults.row) === b.row);
      return hit ? `${hit.band.text}, from ${moment(hit.band.from)} to ${moment(hit.band.to)}` : null;
    }
    if (s.wait.h && y < s.wait.y + s.wait.h) {
      let best = null;
      let far = 24;
      for (const o of this.operations) {
        const d = Math.hypot(this.x(o.at, s) - x, (o.answer < 0 ? s.wait.y + 5 : this.heightOfWait(o.wait)) - y);
        if (d < far) {
          far = d;
          best = o;
        }
      }
      if (!best) return null;
      const late = this.run.t[best.ask] - best.due;
      const queued = late > 0 ? ` Of that, it waited ${duration(late)} for an earlier request of its client.` : "";
      const end = best.answer < 0 ? "No response." : `Response after ${duration(best.wait)}.${queued}`;
      return `${sentence(this.run, best.ask)}. ${end}`;
    }
    if (s.rate.h && y < s.rate.y + s.rate.h + 4) {
      const {span, perSecond} = this.answerRates();
      const i = Math.floor(at / span);
      const when = `from ${moment(i * span, span)} to ${moment((i + 1) * span, span)}`;
      return `${plural(Number(perSecond[i].toPrecision(4)), "response")} per second ${when}`;
    }
    if (y < s.lanes.y || y > s.bottom) return null;
    const {processes, isShared} = rowAt(s.lanes, y);
    if (isShared) return sharesOfLanes(this.run, processes, at, at + 1, 1)[0].parts.map(shareWords).join("; ");
    const lane = this.run.lane(processes[0], at);
    const name = this.run.called(processes[0], "Process");
    return lane ? `${name}: ${laneWords(lane)}, from ${moment(lane.from)} to ${moment(lane.to)}` : null;
  }
}
