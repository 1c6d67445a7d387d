// The messages and events of the diagram: each by itself, or how many there are.
import {colourOfStyle} from "./colours.js";
import {LIE, lowerBound} from "./data.js";
import {cross, theme, widthOf, write} from "./draw.js";
import {OPERATION_STYLE} from "./machine_marks.js";
import {duration, last} from "./words.js";

const MANY = 1500;    // routine messages; above this, how dense they are is shown
const SOME = 300;     // up to so many routine messages are all drawn
const MOST_INK = 60;  // so many routine messages may be on their way at once, on average

/** Which messages touch the window. Of too many routine ones none is drawn by itself. */
export function messages(diagram) {
  const m = diagram.run.messages;
  const {from, to} = diagram.view;
  const routine = [];
  const notable = [];
  const first = lowerBound(m.t0, from - m.longest);
  const past = lowerBound(m.t0, to);
  const {filter} = diagram.view;
  const fits = (k) => !filter || filter.has(m.begin[k]) || filter.has(m.end[k]);
  const dense = !filter && past - lowerBound(m.t0, from) > MANY;
  let count = dense ? past - first : 0;
  for (let k = first; k < past && !dense; ++k) {
    if (m.t1[k] < from || !fits(k)) continue;
    ++count;
    if (!m.lost[k] && !m.style[k]) routine.push(k);
  }
  const columns = new Map();
  const sharp = diagram.s.width / (to - from);
  for (let j = lowerBound(m.notableT0, from - m.longest); j < m.notable.length; ++j) {
    const k = m.notable[j];
    if (m.t0[k] > to) break;
    if (m.t1[k] < from || !fits(k) || (dense && m.lost[k])) continue;
    // Several that would cover each other are drawn once.
    const [y0, y1] = [diagram.run.p, diagram.run.q].map((process) => Math.round(diagram.y(process[m.begin[k]])));
    const key = (Math.round((m.t0[k] - from) * sharp) * 4096 + y0) * 4096 + y1;
    if (columns.get(key) === (m.lost[k] ? 9 : m.style[k])) continue;
    columns.set(key, m.lost[k] ? 9 : m.style[k]);
    notable.push(k);
  }
  // More lines would only cover each other. Messages that wait in long queues cross the whole window.
  const ink = routine.reduce((sum, k) => sum + Math.min(to, m.t1[k]) - Math.max(from, m.t0[k]), 0) / (to - from);
  const every = filter ? Math.ceil(routine.length / MANY) : routine.length > SOME ? Math.ceil(ink / MOST_INK) || 1 : 1;
  return {dense, routine: routine.filter((_, k) => k % every === 0), notable, count, every};
}

export function drawDensity(diagram, pen) {
  const {s, view} = diagram;
  const step = 3;
  const columns = Math.ceil(s.width / step);
  const inRows = (momentsOf) => s.lanes.rows.map(({processes}) => {
    const list = new Float64Array(columns);
    for (const moments of processes.map((p) => momentsOf[p]))
      for (let i = lowerBound(moments, view.from); moments[i] < view.to; ++i)
        ++list[Math.floor((diagram.x(moments[i]) - s.left) / step)];
    return list;
  });
  const arrived = inRows(diagram.run.ends);
  const lost = inRows(diagram.run.losses);
  const most = Math.max(1, ...arrived.map((list, p) => list.reduce((a, b, c) => Math.max(a, b + lost[p][c]), 0)));
  const scale = `tallest bar: ${most.toLocaleString("en")} in ${duration(diagram.time(s.left + step) - view.from)}`;
  diagram.legend.set("dense", {colour: theme.routine, text: `messages that arrive (${scale})`, sign: "bar"});
  if (lost.some((list) => list.some(Boolean)))
    diagram.legend.set("denselost", {colour: theme.fault, text: "lost (zoom in to see each)", sign: "bar"});
  for (let p = 0; p < arrived.length; ++p) {
    const {y, height} = s.lanes.rows[p];
    const half = height * 0.36;
    for (let c = 0; c < columns; ++c) {
      if (!arrived[p][c] && !lost[p][c]) continue;
      const x = s.left + c * step;
      const high = Math.max(1, (arrived[p][c] / most) * half);
      const red = lost[p][c] ? Math.max(1.5, (lost[p][c] / most) * half) : 0;
      pen.globalAlpha = 0.5;
      pen.fillStyle = theme.routine;
      pen.fillRect(x, y - high, step - 0.6, 2 * high);
      if (red) {
        pen.globalAlpha = 0.9;
        pen.fillStyle = theme.fault;
        pen.fillRect(x, y - high - red, step - 0.6, red);
        pen.fillRect(x, y + high, step - 0.6, red);
      }
    }
  }
  pen.globalAlpha = 1;
}

export function drawMessages(diagram, pen, {routine, notable, every}) {
  const strength = diagram.few ? 0.85 : Math.max(0.22, 0.75 - routine.length / 1800);
  const kind = diagram.run.about.has.packets ? "other packets" : "routine messages";
  if (routine.length)
    diagram.legend.set("routine", {colour: theme.routine, text: every > 1 ? `1 in ${every} ${kind}` : kind});
  strokeAll(diagram, pen, routine, theme.routine, diagram.few ? 1.1 : 0.8, strength);
  for (let style = 1; style < theme.messages.length; ++style) {
    const some = notable.filter((k) => diagram.run.messages.style[k] === style && !diagram.run.messages.lost[k]);
    if (!some.length) continue;
    const colour = colourOfStyle(diagram.run, style);
    for (const k of some) {
      const lie = diagram.run.isLie(diagram.run.messages.end[k]) ? "altered message" : "from the second copy";
      const type = last(diagram.run.typeOf(diagram.run.messages.begin[k]));
      const isOperation = diagram.run.about.has.packets && style === OPERATION_STYLE;
      const name = style === LIE ? lie : isOperation && type !== "Message" ? "request or response" : type;
      diagram.legend.set(name, {colour, text: name});
    }
    strokeAll(diagram, pen, some, colour, diagram.few ? 2 : 1.3, notable.length > 900 ? 0.45 : 0.9);
  }
  const lost = notable.filter((k) => diagram.run.messages.lost[k]);
  if (lost.length) diagram.legend.set("lost", {colour: theme.fault, text: "lost", sign: "cross"});
  strokeAll(diagram, pen, lost, theme.fault, 1, lost.length > 300 ? 0.25 : 0.6, true);
  pen.beginPath();
  pen.strokeStyle = theme.fault;
  pen.lineWidth = lost.length > 300 ? 1 : lost.length > 40 ? 1.4 : 1.8;
  for (const k of lost) {
    const l = line(diagram, k);
    cross(pen, l.x1, l.y1, lost.length > 300 ? 2 : lost.length > 40 ? 3 : 4.5);
  }
  pen.stroke();
}

export function line(diagram, k) {
  const m = diagram.run.messages;
  const s = m.begin[k];
  const x0 = diagram.x(m.t0[k]);
  const y0 = diagram.y(diagram.run.p[s]);
  let x1 = diagram.x(m.t1[k]);
  let y1 = diagram.y(diagram.run.q[s]);
  if (m.lost[k]) {
    const part = diagram.run.bodyOf(m.end[k]) === "Down" ? 0.9 : 0.55;
    x1 = x0 + (x1 - x0) * part;
    y1 = y0 + (y1 - y0) * part;
  }
  return {x0, y0, x1, y1};
}

function strokeAll(diagram, pen, list, colour, width, strength, dashed = false) {
  if (!list.length) return;
  pen.save();
  pen.globalAlpha = strength;
  pen.strokeStyle = colour;
  pen.fillStyle = colour;
  pen.lineWidth = width;
  if (dashed) pen.setLineDash([4, 3]);
  pen.beginPath();
  const heads = [];
  for (const k of list) {
    const l = line(diagram, k);
    if (l.y0 === l.y1) continue;  // to its sender, or within a shared row
    pen.moveTo(l.x0, l.y0);
    pen.lineTo(l.x1, l.y1);
    if (diagram.lines.length < 4000) diagram.lines.push({...l, k});
    if (diagram.few && !dashed) heads.push(l);
  }
  pen.stroke();
  for (const l of heads) arrow(pen, l, 6.5);
  pen.restore();
}

export function drawEvents(diagram, pen) {
  const {view, run} = diagram;
  const first = lowerBound(run.t, view.from);
  const past = lowerBound(run.t, view.to + 1);
  const half = past - first > 500 ? 2.8 : 4;
  for (let i = first; i < past; ++i) {
    const kind = run.kindOf(i);
    if (kind === "Note" && run.isEventOfMachine(i)) {
      const isOfClient = run.typeOf(i) === "HistoryEvent";
      const colour = isOfClient ? theme.ink : theme.soft;
      pen.fillStyle = colour;
      pen.fillRect(diagram.x(run.t[i]) - 1, diagram.y(run.p[i]) - 22, 2, 7);
      const text = isOfClient ? "an operation begins or ends" : "sync, rename or accept";
      diagram.legend.set(text, {text, colour, sign: "tick"});
    } else if (kind === "Note" && run.about.has.logs) {
      pen.fillStyle = theme.ok;
      pen.fillRect(diagram.x(run.t[i]) - 1, diagram.y(run.p[i]) - 13, 2, 7);
      diagram.legend.set("log", {text: "log line", colour: theme.ok, sign: "tick"});
    }
    if (run.p[i] < 0 || !["Deliver", "Fire", "Request", "Indication", "Crash", "Restart"].includes(kind)) continue;
    if (run.isWakeUp(i)) continue;
    const x = diagram.x(run.t[i]);
    const y = diagram.y(run.p[i]);
    pen.beginPath();
    pen.lineWidth = 1.5;
    pen.strokeStyle = pen.fillStyle = theme.ink;
    if (kind === "Deliver") {
      pen.arc(x, y, 2.4, 0, 7);
      pen.fill();
    } else if (kind === "Fire") {
      pen.arc(x, y, 4, 0, 7);
      pen.fillStyle = theme.panel;
      pen.fill();
      pen.stroke();
      diagram.legend.set("fire", {text: "timer", sign: "ring"});
    } else if (kind === "Request" || kind === "Indication") {
      const up = kind === "Indication" ? -1 : 1;
      const tip = y - 6;
      const base = tip - half * 1.75;
      pen.moveTo(x, up > 0 ? tip : base);
      pen.lineTo(x - half, up > 0 ? base : tip);
      pen.lineTo(x + half, up > 0 ? base : tip);
      pen.fillStyle = theme.ok;
      pen.fill();
      diagram.legend.set("client", {text: "client request ▾, response ▴", colour: theme.ok, sign: "triangle"});
    } else if (kind === "Crash") {
      pen.fillStyle = theme.fault;
      pen.fillRect(x - 5, y - 6, 10, 12);
      diagram.legend.set("crash", {text: "crash", colour: theme.fault, sign: "square"});
    } else {
      pen.moveTo(x, y - 7);
      pen.lineTo(x + 11, y);
      pen.lineTo(x, y + 7);
      pen.fill();
      diagram.legend.set("restart", {text: "restart", sign: "start"});
    }
    diagram.spots.push({x, y: kind === "Request" || kind === "Indication" ? y - 9 : y, i});
  }
}

/**
 * Names beside the lines: of all where there are few, else of those that led to the chosen event. Of the packets of
 * machines only requests and answers have a name, and a request has it on its left.
 */
export function drawNames(diagram, pen, {routine, notable}) {
  const {s, run, view} = diagram;
  const chain = new Set(view.record < 0 ? [] : run.why(view.record, 60));
  const isCause = (k) => chain.has(run.messages.begin[k]) && chain.has(run.messages.end[k]);
  const labelOf = (/** @type {number} */ k) => run.labels.get(run.messages.begin[k]);
  const named =
      run.about.has.packets ? notable.filter(labelOf) : [...notable.filter((k) => !run.messages.lost[k]), ...routine];
  const all = named.sort((a, b) => isCause(b) - isCause(a));
  for (const k of all.length <= 36 ? all : all.filter(isCause)) {
    const l = line(diagram, k);
    const name = labelOf(k)?.text ?? last(run.typeOf(run.messages.begin[k]));
    const wide = widthOf(pen, name, 11, 600);
    if (Math.abs(l.y1 - l.y0) < 20) continue;
    const sides = !labelOf(k) ? [6] : labelOf(k).isAnswer ? [6, -wide - 10] : [-wide - 10, 6];
    for (const [side, part] of sides.flatMap((side) => [0.5, 0.34, 0.66, 0.24, 0.76].map((part) => [side, part]))) {
      const x = l.x0 + (l.x1 - l.x0) * part + side;
      const y = l.y0 + (l.y1 - l.y0) * part;
      const box = [x - 2, y - 8, x + wide + 2, y + 7];
      const onLane = s.lanes.rows.some((row) => box[1] < row.y + 7 && row.y - 7 < box[3]);
      if (onLane || box[0] < s.left || box[2] > s.left + s.width + 8 || diagram.covered(box)) continue;
      diagram.taken.push(box);
      write(pen, name, x, y + 4, {
        size: 11,
        colour: isCause(k) || run.messages.style[k] ? theme.ink : theme.soft,
        weight: isCause(k) ? 700 : 500,
        halo: true
      });
      break;
    }
  }
}

function arrow(pen, {x0, y0, x1, y1}, size) {
  const angle = Math.atan2(y1 - y0, x1 - x0);
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x1 - size * Math.cos(angle - 0.38), y1 - size * Math.sin(angle - 0.38));
  pen.lineTo(x1 - size * Math.cos(angle + 0.38), y1 - size * Math.sin(angle + 0.38));
  pen.fill();
}
