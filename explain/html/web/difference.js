// The first difference of two runs, in a sentence.
import {fieldsOf} from "./comparison.js";
import {brief, last, moment, sentence, spaced} from "./words.js";

const ENDS_OF_CAUSES = {
  Deliver: ["Deliver", "Drop"],
  Drop: ["Deliver", "Drop"],
  Fire: ["Fire"]
};

const textOf = (run, i) => run.kindOf(i) === "Fault" ? run.faultOf(i)?.text : run.about.bodies[run.body[i]];

/** Do two events say the same? Their causes are not compared. */
function isSame(a, i, b, j) {
  return a.t[i] === b.t[j] && a.kind[i] === b.kind[j] && a.p[i] === b.p[j] && a.q[i] === b.q[j] &&
      a.about.types[a.type[i]] === b.about.types[b.type[j]] && textOf(a, i) === textOf(b, j);
}

/** The position of the first event that differs; -1 if both runs are the same. */
function findDifference(a, b) {
  const shorter = Math.min(a.size, b.size);
  for (let i = 0; i < shorter; ++i) {
    if (a.kindOf(i) === "Omitted" || b.kindOf(i) === "Omitted") continue;
    if (a.cause[i] !== b.cause[i] || !isSame(a, i, b, i)) return i;
  }
  return a.size === b.size ? -1 : shorter;
}

/** Has the other run the event too, only later in its list? */
function isInBoth(run, i, other) {
  for (let j = i; j < other.size && other.t[j] <= run.t[i]; ++j)
    if (isSame(run, i, other, j)) return true;
  return false;
}

/** What became of the message that was sent, or of the timer that was set, with event `cause`; -1 if nothing. */
function endOf(run, cause, kinds) {
  for (let i = cause + 1; i < run.size; ++i)
    if (run.cause[i] === cause && kinds.includes(run.kindOf(i))) return i;
  return -1;
}

function fateOf(run, i, digits) {
  if (i < 0) return "was still in flight at the end";
  if (run.kindOf(i) === "Deliver") return `arrived at ${moment(run.t[i], digits)}`;
  const why = {Cut: ", because the link was cut,", Down: ", because the receiver was down,"}[run.bodyOf(i)] ?? "";
  return `was lost${why}`;
}

/** Both runs sent the message or set the timer, and then it went differently. */
function tellEnds(runs, cause, kind) {
  const ends = runs.map((run) => endOf(run, cause, ENDS_OF_CAUSES[kind]));
  const digits = Math.min(1e6, Math.abs(runs[0].t[ends[0]] - runs[1].t[ends[1]]) || 1e6);
  const [run] = runs;
  const name = last(run.typeOf(cause));
  if (kind !== "Fire") {
    const [first, second] = runs.map((each, k) => fateOf(each, ends[k], digits));
    const text = `${name} from ${run.nameOf(run.p[cause])} to ${run.nameOf(run.q[cause])} ${
        first} in the first run, and ${second} in the second`;
    return {ends, text};
  }
  const timer = `the timer “${spaced(name)}” of ${run.nameOf(run.p[cause])} fired`;
  const [first, second] = runs.map((each, k) => ends[k] < 0 ? "" : ` at ${moment(each.t[ends[k]], digits)}`);
  if (!first) return {ends, text: `${timer}${second} in the second run, but not in the first`};
  return {ends, text: `${timer}${first} in the first run, ${second ? `and${second}` : "but not"} in the second`};
}

/** Sentences begin with a capital letter, but not behind a semicolon. Names of messages keep theirs. */
const small = (text) => text.replace(/^(Process|Client|A|The|This) /, (word) => word.toLowerCase());

/** Both runs did the same thing with another content: the first field that differs. */
function tellContents(runs, i) {
  const [run] = runs;
  const [a, b] = runs.map((each) => fieldsOf(each.bodyOf(i)));
  const path = [...a.keys(), ...b.keys()].find((key) => JSON.stringify(a.get(key)) !== JSON.stringify(b.get(key)));
  const [first, second] = [a, b].map((fields) => brief(fields.get(path) ?? null, 40) || "nothing");
  const name = last(run.typeOf(i));
  const what = {
    Request: `a client request at ${run.nameOf(run.p[i])}: ${name}`,
    Indication: `${run.nameOf(run.p[i])} returned ${name}`
  }[run.kindOf(i)] ??
      small(sentence(run, i));
  const field = last(path).replaceAll(/[._]/g, " ");
  return `${what}, with ${field ? `${field} ` : ""}${first} in the first run, and ${second} in the second`;
}

/** What happened first in only one of the runs, and the events to which it belongs; -1 where a run has none. */
function tell(runs, i) {
  const found = runs.map((run, k) => ({run, k}))
                    .filter(({run, k}) => i < run.size && !isInBoth(run, i, runs[1 - k]))
                    .sort((a, b) => a.run.t[i] - b.run.t[i]);
  if (!found.length) return {ends: [i, i], text: "the same events occur in a different order"};
  const {run, k} = found[0];
  const kind = run.kindOf(i);
  if (ENDS_OF_CAUSES[kind] && run.cause[i] >= 0) return tellEnds(runs, run.cause[i], kind);
  const [a, b] = runs;
  const alike = found.length === 2 && a.t[i] === b.t[i] && a.kind[i] === b.kind[i] && a.p[i] === b.p[i] &&
      a.q[i] === b.q[i] && a.typeOf(i) === b.typeOf(i);
  if (alike && kind !== "Fault") return {ends: [i, i], text: tellContents(runs, i)};
  const [first, second] = found.map((each) => small(sentence(each.run, i)));
  if (found.length === 2 && a.t[i] === b.t[i] && a.kind[i] === b.kind[i])
    return {ends: [i, i], text: `${first} in the first run, and ${second} in the second`};
  const ends = [-1, -1];
  ends[k] = i;
  const other = runs[1 - k];
  const later = kind === "Start" ? other.byProcess[run.p[i]]?.[0] : undefined;  // real processes start a little late
  if (later !== undefined) {
    ends[1 - k] = later;
    const [one, two] = ends.map((end, r) => moment(runs[r].t[end], 1e3));
    return {ends, text: `${first} at ${one} in the first run, and at ${two} in the second`};
  }
  const which = ["first", "second"][k];
  return {ends, text: kind === "End" ? `the ${which} run ended` : `${first}, but only in the ${which} run`};
}

/** `at` is the time until which both runs are the same; null if they are the same to the end. */
export function differenceOf(runs) {
  const i = findDifference(...runs);
  const {window} = runs[0].about;  // outside it, the page has only some events
  const same = window ? "The events in this report are the same in both runs. The runs may differ outside its window." :
                        "Both runs are the same, event by event.";
  if (i < 0) return {at: null, ends: [-1, -1], text: same};
  const at = Math.min(...runs.filter((run) => i < run.size).map((run) => run.t[i]));
  if (window && at < window[0])
    return {at, ends: [-1, -1], text: `The runs differ before the window of this report, at ${moment(at)} or earlier.`};
  if (window && at > window[1]) {
    const after = `The window of this report shows no difference. The runs differ at ${moment(at)} or earlier.`;
    return {at, ends: [-1, -1], text: after};
  }
  const {ends, text} = tell(runs, i);
  if (window)
    return {
      at,
      ends,
      text: `The first difference in this report: ${text}. The runs may differ earlier, outside its window.`
    };
  const until = at > 0 ? `Until ${moment(at)} both runs are the same; then ` : "The runs differ from the beginning: ";
  return {at, ends, text: `${until}${text}.`};
}

/** The values of a scenario by their path, such as "faults.0.at". */
function valuesOf(value, path = [], found = new Map()) {
  if (value === null || typeof value !== "object") return found.set(path.join("."), String(value));
  for (const [name, inside] of Object.entries(value)) valuesOf(inside, [...path, name], found);
  return found;
}

/** What was changed from the first scenario to the second: "seed 1 → 7, faults.0.at 1s → 2s". */
export function changesOfScenario(runs) {
  const shown = 4;
  const [a, b] = runs.map(({about}) => {
    const {$schema, name, about: text, expect, ...scenario} = about.scenario;
    return valuesOf({...scenario, seed: about.seed});
  });
  const changed = [...new Set([...b.keys(), ...a.keys()])].filter((path) => a.get(path) !== b.get(path));
  const change = (path) => `${path} ${a.get(path) ?? "unset"} → ${b.get(path) ?? "unset"}`;
  const texts = changed.slice(0, shown).map(change);
  if (changed.length > shown) texts.push(`${changed.length - shown} more`);
  return texts.join(", ");
}
