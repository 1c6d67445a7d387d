// The state of a process: what an event changed in it, and all of its fields.
import {changedPositions, elementsOf, sizeOf} from "./lists.js";
import {make} from "./make.js";
import {brief, isTime, plural} from "./words.js";

const SHOWN_CHANGES = 4;
const SHOWN_ELEMENTS = 6;

const isFields = (value) => value !== null && typeof value === "object" && !Array.isArray(value);
const wordsOf = (value) => value === undefined ? "absent" : brief(value, 60);

/** The state without the name of the algorithm around it. */
export function withoutAlgorithm(state) {
  const inside = isFields(state) ? Object.values(state) : [];
  return inside.length === 1 && isFields(inside[0]) ? inside[0] : state;
}

/** The fields that differ, each by its path. If a list has another size, or many other elements, it is one of them. */
function differences(before, now, path = [], found = []) {
  if (before === now) return found;
  if (isFields(before) && isFields(now)) {
    for (const name of new Set([...Object.keys(before), ...Object.keys(now)]))
      differences(before[name], now[name], [...path, name], found);
  } else if (Array.isArray(before) && Array.isArray(now) && sizeOf(before) === sizeOf(now)) {
    const positions = changedPositions(before, now);
    const elements = [elementsOf(before), elementsOf(now)];
    if (positions.length > SHOWN_CHANGES) found.push({path, before, now});
    else
      for (const at of positions) differences(elements[0].get(at), elements[1].get(at), [...path, at], found);
  } else found.push({path, before, now});
  return found;
}

/** What became of a list: "+ item 7 of 2", or "12 → 15 items". */
function listChange(before, now) {
  const added = sizeOf(now) - sizeOf(before);
  if (added > 0 && !changedPositions(before, now).length)
    return `+ ${brief(added === 1 ? now.at(-1) : now.slice(-added), 60)}`;
  if (added === 0) return `other values in its ${plural(sizeOf(now), "item")}`;
  return `${sizeOf(before)} → ${plural(sizeOf(now), "item")}`;
}

function changeLine({path, before, now}) {
  const steps = path.map((step) => /^\d+$/.test(step) ? `[${step}]` : ` › ${step}`);
  const name = make("code", {}, steps.join("").replace(/^ › /, "").replaceAll("_", " "));
  if (Array.isArray(before) && Array.isArray(now))
    return make("li", {}, name, " ", make("ins", {}, listChange(before, now)));
  return make("li", {}, name, " ", make("del", {}, wordsOf(before)), " → ", make("ins", {}, wordsOf(now)));
}

/** The paths of the fields that changed, and a list that says how. The paths of times come last. */
export function changesOf(before, now) {
  const all = before ? differences(before, now).sort((a, b) => isTime(a.now) - isTime(b.now)) : [];
  const lines = all.slice(0, SHOWN_CHANGES).map(changeLine);
  const rest = all.length - SHOWN_CHANGES;
  if (rest > 0) lines.push(make("li", {class: "rest"}, `and ${plural(rest, "more field")}`));
  return {paths: new Set(all.map(({path}) => path.join("."))), list: make("ul", {class: "changes"}, ...lines)};
}

/** Whether a value is worth a branch of its own, or fits in a line. */
function isDeep(value) {
  if (value === null || typeof value !== "object") return false;
  const inside = Object.values(value);
  const hasDeepPart = inside.some((part) => part !== null && typeof part === "object" && Object.keys(part).length > 0);
  return hasDeepPart || inside.length > (Array.isArray(value) ? SHOWN_ELEMENTS : 3);
}

/** The rows that a branch shows: [name, value]. Of a list these are the last elements. */
function partsOf(value, first) {
  if (!Array.isArray(value)) return Object.entries(value);
  return [...elementsOf(value, first)].slice(-SHOWN_ELEMENTS);
}

/** All fields as a tree whose branches open with a click. `changed` has the paths to mark. */
export function fieldTree(value, changed, path = [], first = 0) {
  const rows = partsOf(value, first).map(([name, part]) => {
    const here = [...path, typeof name === "number" ? name - first : name];
    const text = here.join(".");
    const label = typeof name === "number" ? `[${name}]` : name.replaceAll("_", " ");
    if (!isDeep(part)) {
      const mark = changed.has(text) ? "field changed" : "field";
      return make("div", {class: mark}, make("span", {}, label), make("b", {}, wordsOf(part)));
    }
    const isChanged = [...changed].some((other) => other === text || other.startsWith(`${text}.`));
    const size = Array.isArray(part) ? make("span", {class: "size"}, plural(sizeOf(part), "item")) : null;
    const branch = make("details", {class: isChanged ? "changed" : ""}, make("summary", {}, label, size));
    const begin = name === "entries" ? value.first ?? 0 : 0;  // a log counts its entries from there
    branch.addEventListener("toggle", () => branch.append(fieldTree(part, changed, here, begin)), {once: true});
    branch.open = path.length < 1 && !Array.isArray(part);
    return branch;
  });
  const hidden = Array.isArray(value) ? sizeOf(value) - rows.length : 0;
  if (hidden > 0) rows.unshift(make("div", {class: "field"}, make("span", {}, `… ${plural(hidden, "item")} before`)));
  return make("div", {class: "tree"}, ...rows);
}
