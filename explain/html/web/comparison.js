// The states of all processes side by side: the fields in which they differ.
import {elementsOf, sizeOf} from "./lists.js";
import {make} from "./make.js";
import {brief, isTime, plural} from "./words.js";

/** The fields of a state by their path, such as "election.role". A list is one field. */
export function fieldsOf(value, path = [], found = new Map()) {
  const isObject = value !== null && typeof value === "object" && !Array.isArray(value);
  if (!isObject || !Object.keys(value).length) return found.set(path.join("."), value);
  for (const [name, inside] of Object.entries(value)) fieldsOf(inside, [...path, name], found);
  return found;
}

/** The first position at which two lists have different elements; null if there is none. */
function firstDifference(lists) {
  const seen = new Map();
  let first = null;
  for (const list of lists)
    for (const [position, element] of list) {
      const text = JSON.stringify(element);
      if (seen.has(position) && seen.get(position) !== text) first = Math.min(first ?? position, position);
      seen.set(position, text);
    }
  return first;
}

/** Rows of the table: a name, and a text for each process. `differs` marks entries that contradict each other. */
function rowsOf(path, all) {
  const values = all.map((fields) => fields?.get(path));
  const name = path.replaceAll("_", " ");
  if (!values.some(Array.isArray)) return [{name, texts: values.map((v) => v === undefined ? "" : brief(v, 40))}];
  const rows = [{name, texts: values.map((list) => list ? plural(sizeOf(list), "item") : "")}];
  if (!path.endsWith("entries")) return rows;

  // Logs must have the same entry at the same position.
  const logs = values.map(
      (list, p) => Array.isArray(list) ? elementsOf(list, all[p].get(path.replace(/entries$/, "first"))) : new Map());
  const position = firstDifference(logs);
  if (position === null) return rows;
  const texts = logs.map((log) => log.has(position) ? brief(log.get(position), 60) : "");
  return [...rows, {name: `entry ${position}, the first that differs`, texts, differs: true}];
}

/** Contradictions come first, and times last. */
const rankOf = ({texts, differs}) => differs ? 0 : texts.some(isTime) ? 2 : 1;

/** A table with a column for each process. `states` has null for a process without a state. */
export function comparisonOf(states, chosen) {
  const all = states.map((state) => state && fieldsOf(state));
  const paths = new Set(all.flatMap((fields) => fields ? [...fields.keys()] : []));
  const rows = [...paths]
                   .flatMap((path) => rowsOf(path, all))
                   .filter(({texts}) => new Set(texts).size > 1)
                   .sort((a, b) => rankOf(a) - rankOf(b));
  if (!rows.length) return make("p", {class: "when"}, "All processes are in the same state.");
  const mark = (p) => ({class: p === chosen ? "chosen" : ""});
  const head = make("tr", {}, make("th"), ...states.map((_, p) => make("th", mark(p), `${p}`)));
  const body = rows.map(
      ({name, texts, differs}) => make(
          "tr", {class: differs ? "differs" : ""}, make("th", {}, name),
          ...texts.map((text, p) => make("td", mark(p), text))));
  return make("table", {class: "comparison"}, head, ...body);
}
