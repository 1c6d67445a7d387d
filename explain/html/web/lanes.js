// What a process did over time: it led, followed, was in some phase of its protocol, or was down.
import {hatch, termColour, theme} from "./draw.js";

export function laneWords({what, term, phase}) {
  if (what === "phase") return phase;
  return term && what !== "down" ? `${what}, term ${term}` : what;
}

/** Draws a lane as a bar of that height. A follower is a thin line in the colour of its leader's term. */
export function drawLane(pen, {what, term}, x, middle, width, height) {
  width = Math.max(width, 1.5);
  if (what === "leader") {
    pen.fillStyle = termColour(term || 1);
    pen.fillRect(x, middle - height / 2, width, height);
  } else if (what === "follower") {
    pen.fillStyle = termColour(term || 1);
    pen.globalAlpha = height < 3 ? 0.3 : 0.55;  // many thin rows must not become one block
    const thick = Math.min(3, Math.max(0.5, height / 2));
    pen.fillRect(x, middle - thick / 2, width, thick);
    pen.globalAlpha = 1;
  } else if (what === "phase") {
    pen.fillStyle = theme.wait;
    pen.fillRect(x, middle - height / 3, width, (2 * height) / 3);
  } else {
    pen.fillStyle = theme.panel;
    pen.fillRect(x, middle - height / 2, width, height);
    hatch(pen, x, middle - height / 2, width, height, theme.soft, 5, 0.6);
    pen.strokeStyle = theme.soft;
    pen.lineWidth = 1;
    pen.strokeRect(x + 0.5, middle - height / 2 + 0.5, Math.max(0, width - 1), height - 1);
  }
}

/**
 * What the processes of a shared row did between two times, in `columns` steps. Steps with the same counts are joined.
 * @param {import("./data.js").Run} run
 * @param {number[]} processes
 * @param {number} from
 * @param {number} to
 * @param {number} columns
 * @returns {{first: number, past: number, parts: {lane: any, count: number}[]}[]} the most frequent part is the first
 */
export function sharesOfLanes(run, processes, from, to, columns) {
  const painted = new Map(processes.map((p) => [p, Array(columns)]));
  const column = (/** @type {number} */ at) => Math.max(0, Math.round(((at - from) / (to - from)) * columns));
  for (const lane of run.lanes)
    painted.get(lane.process)?.fill({lane, words: laneWords(lane)}, column(lane.from), column(lane.to));
  const spans = [];
  let before = null;
  for (let c = 0; c < columns; ++c) {
    const counts = new Map();
    for (const {[c]: state} of painted.values())
      if (state) counts.set(state.words, {lane: state.lane, count: (counts.get(state.words)?.count ?? 0) + 1});
    const key = [...counts].map(([words, {count}]) => `${count} ${words}`).sort().join();
    if (key === before) ++spans.at(-1).past;
    else spans.push({first: c, past: c + 1, parts: [...counts.values()].sort((a, b) => b.count - a.count)});
    before = key;
  }
  return spans;
}

/**
 * "47 followers, term 2" or "3 down".
 * @param {{lane: any, count: number}} part
 */
export const shareWords = ({lane, count}) =>
    `${count} ${laneWords(lane).replace(/^(follower|leader)/, count === 1 ? "$1" : "$1s")}`;

/**
 * Draws a shared row as a bar that is divided by how many processes do what.
 * @param {CanvasRenderingContext2D} pen
 * @param {import("./data.js").Run} run
 * @param {import("./rows.js").Row} row
 * @param {{left: number, width: number}} area
 * @param {number[]} times at the left and at the right edge
 * @param {number} height of the bar
 * @returns {{x0: number, x1: number, text: string}[]} the stretches in which most processes do the same
 */
export function drawSharedLane(pen, run, row, {left, width}, [from, to], height) {
  const columns = Math.max(1, Math.floor(width / 2));
  const stretches = [];
  for (const {first, past, parts} of sharesOfLanes(run, row.processes, from, to, columns)) {
    const [x0, x1] = [first, past].map((c) => Math.round(left + (c * width) / columns));
    let y = row.y - height / 2;
    for (const {lane, count} of parts) {
      const high = (height * count) / row.processes.length;
      pen.fillStyle = {down: theme.soft, phase: theme.wait}[lane.what] ?? termColour(lane.term || 1);
      pen.globalAlpha = {follower: 0.28, down: 0.5}[lane.what] ?? 1;
      pen.fillRect(x0, y, x1 - x0, high);
      y += high;
    }
    const text = parts.length ? shareWords(parts[0]) : "";
    if (stretches.at(-1)?.text === text) stretches.at(-1).x1 = x1;
    else stretches.push({x0, x1, text});
  }
  pen.globalAlpha = 1;
  return stretches.filter(({text}) => text);
}
