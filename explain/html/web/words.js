// Events, times and values in plain words. Everything here is text, never markup.
import {sizeOf} from "./lists.js";

export const plural = (n, one, many = one + "s") => `${n.toLocaleString("en")} ${n === 1 ? one : many}`;

export const capitalized = (text) => text.slice(0, 1).toUpperCase() + text.slice(1);

/** A moment of the run: always in seconds, with as many digits as the scale needs. */
export function moment(ns, scale = 1e6) {
  const digits = Math.max(0, Math.min(9, Math.ceil(9 - Math.log10(Math.max(1, scale)) - 1e-9)));
  return `${(ns / 1e9).toFixed(digits)} s`;
}

export function duration(ns) {
  const [unit, size] = ns >= 1e9 ? ["s", 1e9] : ns >= 1e6 ? ["ms", 1e6] : ns >= 1e3 ? ["µs", 1e3] : ["ns", 1];
  const value = ns / size;
  return `${
      value >= 100 || value === Math.round(value) ? Math.round(value) :
          value >= 10                             ? value.toFixed(1) :
                                                    value.toFixed(2)} ${unit}`;
}

/**
 * Keeps a number on the line of its unit.
 * @param {string} text
 */
export const withUnits = (text) => text.replace(/(\d) (?=(?:[munµ]?s|min|h|[kMG]B|bytes)\b|%)/g, "$1\u00a0");

export const last = (name) => name.slice(name.lastIndexOf(":") + 1);
export const spaced = (name) => last(name).replace(/([a-z])([A-Z])/g, "$1 $2").replaceAll("_", " ").toLowerCase();

/** Is the value a time, such as "1.5ms"? */
export const isTime = (value) => typeof value === "string" && /^\d[\d.]*(ns|us|ms|s)$/.test(value);

/** A value in a line: `term 2, granted true`. */
export function brief(value, room = 90) {
  const say = (v, depth) => {
    if (v === null) return "nothing";
    if (Array.isArray(v))
      return v.length > 3 ? plural(sizeOf(v), "item") : `[${v.map((x) => say(x, depth + 1)).join(", ")}]`;
    if (typeof v === "string") return depth ? `“${v}”` : v;
    if (typeof v !== "object") return String(v);
    if (v.Item?.origin !== undefined)
      return v.Item.text ? `“${v.Item.text}”` : `item ${v.Item.origin}.${v.Item.number}`;
    const fields = Object.entries(v).filter(([, x]) => x !== "");
    if (fields.length === 1) {
      // an envelope: `{"Counter::Add":{"amount":4}}` is Add 4
      const [name, inside] = fields[0];
      return /^[A-Z]/.test(name) ? `${last(name)} ${say(inside, depth + 1)}`.trim() :
          depth || typeof inside === "object" ? say(inside, depth + 1) :
                                                `${name.replaceAll("_", " ")} ${say(inside, depth + 1)}`;
    }
    return fields.map(([k, x]) => `${k.replaceAll("_", " ")} ${say(x, depth + 1)}`).join(", ");
  };
  const text = say(value, 0);
  return text.length > room ? text.slice(0, room - 1) + "…" : text;
}

const reasons = {
  Loss: "the network lost it",
  Cut: "the link was cut",
  Down: "the receiver was down",
  QueueFull: "the link's queue was full",
  Withheld: "the Byzantine sender withheld it"
};

/** What a record says. Short: "p4" for "process 4", for a list in which every line names processes. */
export function sentence(run, i, short = false) {
  /** @type {(process: number, word: string) => string} */
  const called = (process, word) => short && !run.names[process] ? `p${process}` : run.called(process, word);
  const p = called(run.p[i], "Process");
  const label = run.labels.get(["Deliver", "Drop", "Duplicate"].includes(run.kindOf(i)) ? run.cause[i] : i);
  const name = label ? `${label.isAnswer ? "the response " : ""}${label.text}` : last(run.typeOf(i));
  const work = ["Execute", "Output"].includes(name) ? "" : `${name} `;
  const q = called(run.q[i], "process");
  const body = () => brief(run.bodyOf(i));
  switch (run.kindOf(i)) {
    case "Start":
      return `${p} started`;
    case "Request":
      return `A client request at ${called(run.p[i], "process")}: ${work}${body()}`;
    case "Deliver":
      return run.isLie(i) ? `${p} received an altered message from ${q}: ${name} ${body()}` :
                            `${p} received ${name} from ${q}`;
    case "Fire":
      return `${p}: ${spaced(run.typeOf(i))} fired`;
    case "Send":
      return `${p} sent ${name} to ${q}`;
    case "SetTimer":
      return `${p} set a timer: ${spaced(run.typeOf(i))}`;
    case "Store":
      return `${p} wrote to its disk`;
    case "Indication":
      return `${p} returned: ${work}${body()}`;
    case "Drop":
      return `${name} from ${run.called(run.p[i], "process")} to ${q} never arrived: ${
          reasons[run.bodyOf(i)] ?? run.bodyOf(i)}`;
    case "Duplicate":
      return `The network duplicated ${name} from ${run.called(run.p[i], "process")} to ${q}`;
    case "Fault":
      return `${run.faultOf(i)?.text ?? "a fault"}`;
    case "Heal":
      return `This ended: ${run.faultOf(i)?.text ?? "a fault"}`;
    case "Pause":
      return `${p} was paused`;
    case "Resume":
      return `${p} resumed`;
    case "Skipped":
      return `${p} was down, so its client could not invoke: ${name} ${body()}`;
    case "Note":
      if (run.isEventOfMachine(i)) return `${p} ${run.bodyOf(i)}`;
      return `${p} ${run.about.has.logs ? "logs" : "notes"}: ${body()}`;
    case "Unreadable":
      return `${p} could not read a message: ${body()}`;
    case "Failure":
      return `${p} failed: ${body()}`;
    case "Crash":
      return run.bodyOf(i) === "killed" ? `${p} was killed` : `${p} crashed`;
    case "Restart":
      return `${p} restarted`;
    case "Omitted":
      return "An event outside the window of this report";
    case "End":
      return "The run ended";
    default:
      return run.kindOf(i);
  }
}
