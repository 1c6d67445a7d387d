// What the pictures of a run with machines have of their own: operations, quiet handshakes, and upgrades.
import {theme, widthOf, write} from "./draw.js";

export const OPERATION_STYLE = 1;  // of the packets that carry a request or an answer
const RESET_STYLE = 2;
const FEW_OPERATIONS = 20;

/**
 * An operation of a client. The numbers are events; `request` and `answer` are those that send its packets.
 * @typedef {{call: string, result: string, asked: number, ended: number | null, request: number | null,
 *     answer: number | null}} Exchange
 * @typedef {import("./data.js").Run} Run
 */

/**
 * The texts of the packets that carry operations, by the events that send them.
 * @param {Exchange[]} exchanges
 * @param {[number, string, boolean][]} calls of decoded calls: the event, the text, and whether it is a response
 * @returns {Map<number, {text: string, isAnswer: boolean}>}
 */
export function labelsOfPackets(exchanges, calls) {
  const labels = new Map(calls.map(([send, text, isAnswer]) => [send, {text, isAnswer}]));
  for (const {call, result, request, answer} of exchanges) {
    if (request !== null) labels.set(request, {text: call, isAnswer: false});
    if (answer !== null) labels.set(answer, {text: result, isAnswer: true});
  }
  return labels;
}

/**
 * Labels each message between MPI ranks with its tag or call, and its values.
 * @param {Run} run
 */
export function addLabelsOfMpiMessages(run) {
  for (let i = 0; i < run.size; ++i) {
    const text = run.kindOf(i) === "Send" && run.typeOf(i).startsWith("Mpi::") ? run.bodyOf(i) : null;
    if (typeof text === "string") run.labels.set(i, {text, isAnswer: false});
  }
}

/**
 * @param {Run} run
 * @param {number} send the event that sends the packet
 */
export function styleOfPacket(run, send) {
  if (run.typeOf(send).startsWith("Mpi::")) return run.typeOf(send) === "Mpi::Message" ? OPERATION_STYLE : 0;
  if (run.labels.has(send)) return OPERATION_STYLE;
  return ["IpPacket::Reset", "IpPacket::Unreachable"].includes(run.typeOf(send)) ? RESET_STYLE : 0;
}

/**
 * Does the event send a packet that only opens or closes a connection?
 * @param {Run} run
 * @param {number} i
 */
export function isHandshake(run, i) {
  return ["IpPacket::Syn", "IpPacket::SynAck", "IpPacket::Fin"].includes(run.typeOf(i));
}

/**
 * Are there so few operations that the overview shows each in the row of its client?
 * @param {Run} run
 */
export function hasFewOperations(run) {
  const count = run.about.exchanges?.length ?? 0;
  return count > 0 && count <= FEW_OPERATIONS;
}

/**
 * Draws the upgrades that lie in a picture, and returns them with their places.
 * @param {CanvasRenderingContext2D} pen
 * @param {Run} run
 * @param {{left: number, width: number}} area
 * @param {(i: number) => number[]} placeOf x and y of an event
 * @returns {{x: number, y: number, i: number, box: number[]}[]} `box` has the label
 */
export function drawUpgrades(pen, run, area, placeOf) {
  const drawn = [];
  for (const {record, label} of run.about.upgrades ?? []) {
    const [x, y] = placeOf(record);
    if (x < area.left || x > area.left + area.width) continue;
    pen.beginPath();
    pen.moveTo(x, y - 7);
    for (const [dx, dy] of [[7, 0], [0, 7], [-7, 0]]) pen.lineTo(x + dx, y + dy);
    pen.fillStyle = theme.fault;
    pen.fill();
    const wide = widthOf(pen, label, 11, 600);
    const left = x + 10 + wide > area.left + area.width ? x - 10 - wide : x + 10;
    write(pen, label, left, y + 4, {size: 11, weight: 600, colour: theme.fault, halo: true});
    drawn.push({x, y, i: record, box: [left, y - 8, left + wide, y + 7]});
  }
  return drawn;
}

/**
 * A bar for each operation in the row of its client, with its text where there is room.
 * @param {import("./overview.js").Overview} overview
 * @param {CanvasRenderingContext2D} pen
 * @param {{left: number, width: number, lanes: import("./rows.js").Layout}} s the shape of the overview
 */
export function drawOperationBars(overview, pen, s) {
  const {run} = overview;
  const isBroken = (/** @type {Exchange} */ e) =>
      run.broken.some((/** @type {{record: number}} */ v) => v.record === e.ended);
  /** @type {Exchange[]} */
  const exchanges = run.about.exchanges;
  const bars = exchanges.map((e) => {
    const x0 = overview.x(run.t[e.asked], s);
    const x1 = Math.min(s.left + s.width, overview.x(e.ended === null ? run.about.end : run.t[e.ended], s));
    const {y} = s.lanes.of[run.p[e.asked]];
    return {e, x0, x1: Math.max(x1, x0 + 6), y, colour: isBroken(e) ? theme.fault : e.result ? theme.ink : theme.soft};
  });
  /** @type {{contradicted: boolean, record: number}[]} */
  const operations = run.about.history?.operations ?? [];
  const isContradicted = (/** @type {Exchange} */ e) =>
      operations.some((o) => o.contradicted && [e.asked, e.ended].includes(o.record));
  const weight = (/** @type {Exchange} */ e) => isBroken(e) ? 2 : Number(isContradicted(e));
  bars.sort((a, b) => weight(a.e) - weight(b.e));  // the bars that show a violation lie on top, and get labels first
  for (const {x0, x1, y, colour} of bars) {
    pen.fillStyle = colour;
    pen.fillRect(x0 + 1, y - 4, x1 - x0 - 2, 8);  // with a gap to the next bar
  }
  const taken = bars.map(({x0, x1, y}) => ({x0, x1, y}));
  for (const {e, x0, x1, y, colour} of bars.reverse()) {
    // The colour of the operation that cannot be links it to a label that lies beyond its neighbours.
    const edges = isBroken(e) ? taken.filter((other) => other.y === y) : [{x0, x1}];
    const distance = (/** @type {{x0: number, x1: number}} */ label) => Math.max(label.x0 - x1, x0 - label.x1);
    const isFree = (/** @type {{x0: number, x1: number}} */ label) => label.x0 >= s.left &&
        label.x1 <= s.left + s.width &&
        taken.every((other) => other.y !== y || other.x1 < label.x0 || label.x1 < other.x0);
    const label =
        [`${e.call} → ${e.result || "no result"}`, e.call]
            .flatMap((text) => {
              const wide = widthOf(pen, text, 11, 600);
              const lefts = edges.flatMap((edge) => [edge.x0 - 5 - wide, edge.x1 + 5]);
              return lefts.map((x) => ({x0: x, x1: x + wide, y, text})).sort((a, b) => distance(a) - distance(b));
            })
            .find(isFree);
    if (!label || s.lanes.of[run.p[e.asked]].height < 12) continue;
    taken.push(label);
    write(pen, label.text, label.x0, y + 4, {size: 11, weight: 600, colour, halo: true});
  }
}
