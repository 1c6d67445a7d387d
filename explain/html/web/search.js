// Finds events by their process, the type of their message, a violated property, or any text in them.
import {lowerBound} from "./data.js";
import {$} from "./make.js";
import {plural} from "./words.js";

/** Returns a function that tells whether event i fits one word of a query. "p2" means process 2. */
function testOf(run, word) {
  const process = /^p(\d+)$/.exec(word);
  if (process) return (i) => run.p[i] === Number(process[1]) || run.q[i] === Number(process[1]);
  const machine = run.names.findIndex((name) => name.toLowerCase() === word);
  if (machine >= 0) return (i) => run.p[i] === machine || run.q[i] === machine;
  if (word === "lie") return (i) => run.isLie(i) || (run.kindOf(i) === "Deliver" && run.originalOf(run.q[i]) >= 0);
  if (word === "lost") return (i) => run.kindOf(i) === "Drop";
  const broken = run.broken.filter((v) => v.check.toLowerCase() === word).map((v) => v.record);
  if (broken.length) return (i) => broken.includes(i);
  const [kinds, types, bodies] =
      ["kinds", "types", "bodies"].map((list) => run.about[list].map((text) => text.toLowerCase().includes(word)));
  const has = (i) => types[run.type[i]] || bodies[run.body[i]];
  const isEnd = run.about.kinds.map((kind) => ["Deliver", "Drop", "Fire"].includes(kind));
  return (i) => kinds[run.kind[i]] || has(i) || (isEnd[run.kind[i]] && run.cause[i] >= 0 && has(run.cause[i]));
}

/** Returns the events that fit all words of the query, in their order. Returns null for an empty query. */
export function findEvents(run, query) {
  const tests = query.toLowerCase()
                    .replaceAll(/process (?=\d)/g, "p")
                    .split(/\s+/)
                    .filter(Boolean)
                    .map((word) => testOf(run, word));
  if (!tests.length) return null;
  const found = [];
  for (let i = 0; i < run.size; ++i)
    if (tests.every((test) => test(i))) found.push(i);
  return found;
}

/** While there is a query, the diagram shows only the messages that fit. Enter goes to the next event. */
export function listenToSearch(view) {
  let found = null;
  $("search").oninput = () => {
    found = findEvents(view.run, $("search").value);
    view.filter = found && new Set(found);
    $("found").textContent = found ? plural(found.length, "event") : "";
    view.changed();
  };
  $("search").onkeydown = (e) => {
    if (e.key === "Escape") $("diagram").focus();
    if (e.key !== "Enter" || !found?.length) return;
    const now = view.record >= 0 ? view.record : lowerBound(view.run.t, view.cursor) - 0.5;
    const next = e.shiftKey ? lowerBound(found, now) - 1 : lowerBound(found, now + 0.5);
    const k = (next + found.length) % found.length;
    $("found").textContent = `${(k + 1).toLocaleString("en")} of ${plural(found.length, "event")}`;
    view.select(found[k]);
  };
}
