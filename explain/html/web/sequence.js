// The sequence diagram of the calls, log lines and faults that explain a failure. Its rows are not to scale in time.
import {$, make} from "./make.js";
import {moment, plural} from "./words.js";

/**
 * `process` is -1 for a fault without a target. Only a call has the last four fields.
 * @typedef {{kind: string, at: number, record: number, process: number, text: string, callee: number, outcome: string,
 *     hasResponse: boolean, isFailed: boolean}} SequenceRow
 * @typedef {{ids: string[], headline: string, rows: SequenceRow[]}} Sequence
 */

/** @param {Sequence} sequence */
export function summaryOfSequence({ids, rows}) {
  const count = (/** @type {string} */ kind) => rows.filter((row) => row.kind === kind).length;
  const steps = plural(count("call"), "call") + (count("line") ? ` and ${plural(count("line"), "log line")}` : "");
  return ids.length ? `The diagram follows ${ids.join(", ")} through ${steps}.` :
                      `The diagram shows the ${steps} most closely related to the failure.`;
}

/**
 * Shows the sequence diagram, or the packets below it.
 * @param {boolean} isShown
 */
export function showSequence(isShown) {
  $("sequence").hidden = !isShown;
  $("showcalls").textContent = isShown ? "Packets" : "Calls";
}

/**
 * A text in which the followed ids stand out.
 * @param {string} text
 * @param {string[]} ids
 */
function withMarkedIds(text, ids) {
  return text.split(/(\w(?:[\w.-]*\w)?)/).map((part) => ids.includes(part) ? make("mark", {}, part) : part);
}

/**
 * The labels and arrows of a row.
 * @param {SequenceRow} row
 * @param {string[]} ids
 * @param {(process: number) => number} placeOf a lifeline, in percent of the width
 */
function partsOfSequenceRow(row, ids, placeOf) {
  const from = placeOf(row.process), to = row.kind === "call" ? placeOf(row.callee) : from;
  const [left, right] = [Math.min(from, to), Math.max(from, to)];
  // A label extends toward the side that has more room.
  const inset = row.kind === "call" ? "8px" : "-24px";
  const margins = left + right <= 100 ? `margin-left: calc(${left}% + ${inset})` :
                                        `margin-left: auto; margin-right: calc(${100 - right}% + ${inset})`;
  const label = (/** @type {string} */ text, /** @type {string} */ look) =>
      make("span", {class: `label ${look}`, style: margins}, ...withMarkedIds(text, ids));
  const arrow = (/** @type {boolean} */ isLeftward, /** @type {string} */ look) => make(
      "span",
      {class: `arrow ${isLeftward ? "leftward" : ""} ${look}`, style: `margin-inline: ${left}% ${100 - right}%`});
  if (row.kind !== "call") return [label(row.text, "")];
  const look = row.isFailed ? "response failed" : "response";
  return [
    label(row.text, ""), arrow(to < from, row.hasResponse ? "" : "failed"), label(row.outcome, look),
    row.hasResponse ? arrow(from < to, look) : null
  ];
}

/** @param {import("./view.js").View} view */
export function drawSequence(view) {
  /** @type {Sequence} */
  const {ids, rows} = view.run.about.sequence;
  const machines = [...new Set(rows.flatMap((row) => [row.process, row.callee]))].filter((p) => p >= 0);
  const placeOf = (/** @type {number} */ p) => (100 * (Math.max(0, machines.indexOf(p)) + 0.5)) / machines.length;
  const items = rows.map((row) => {
    const who = [row.process, row.callee].filter((p) => p >= 0).map((p) => view.run.nameOf(p)).join(" calls ");
    const text = row.kind === "line" ? `${who}: ${row.text}` : row.text;
    const lanes = make("span", {class: "lanes"}, ...partsOfSequenceRow({...row, text}, ids, placeOf));
    const onclick = () => view.select(row.record);
    return make(
        "li", {class: row.kind}, make("button", {title: who, onclick}, make("time", {}, moment(row.at)), lanes));
  });
  const names = machines.map((p) => make("b", {}, view.run.nameOf(p)));
  $("sequence").style.setProperty("--lanes", String(machines.length));
  $("sequence").replaceChildren(make("div", {class: "lifelines"}, ...names), make("ol", {}, ...items));
  $("showcalls").hidden = false;
  $("showcalls").onclick = () => {
    showSequence(Boolean($("sequence").hidden));
    view.changed();
  };
}
