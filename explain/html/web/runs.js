// The first thing to see on a page with several runs: a list of them. Two of them can be compared.
import {$, make} from "./make.js";
import {plural} from "./words.js";

/** A line of a list that opens something, with the properties that were violated there. */
export function listLine({title, text, broken = [], isBroken = broken.length > 0}, open, ...more) {
  const checks = [...new Set(broken)].map((check) => make("span", {class: "check"}, check));
  const what = make("div", {}, make("b", {}, title), ...checks, make("p", {class: "when"}, text));
  return make("li", {class: isBroken ? "broken" : ""}, make("button", {class: "open", onclick: open}, what), ...more);
}

/** A line for each run. Whoever chooses "compare" at two of them compares these. */
export function runLines(runs, open, compare) {
  let picked = -1;
  const buttons = [];
  const pick = (i) => {
    if (picked >= 0 && picked !== i) return compare(Math.min(picked, i), Math.max(picked, i));
    picked = picked === i ? -1 : i;
    buttons.forEach((button, k) => {
      button.setAttribute("aria-pressed", String(k === picked));
      button.textContent = picked < 0 ? "compare" : k === picked ? "with which run?" : "with this run";
    });
  };
  return runs.map((run, i) => {
    if (compare && runs.length > 1) buttons.push(make("button", {class: "pick", onclick: () => pick(i)}, "compare"));
    return listLine({...run, title: run.headline, text: `${run.name}, seed ${run.seed}`}, () => open(i), buttons[i]);
  });
}

/** Opens the page again with something else to show. */
export function goTo(hash) {
  history.replaceState(null, "", `#${hash}`);
  location.reload();
}

/** Opens a run of this page by its position, from 1. `rest` names what to show of it, such as "t=1000". */
export function openRun(number, rest = "") {
  const served = /^\/runs\/([\d,]+)$/.exec(location.pathname);  // by `faultline serve`, which has a page for each run
  if (served) location.assign(`/run/${served[1].split(",")[number - 1]}#${rest}`);
  else goTo(`run=${number}&${rest}`);
}

/**
 * @param {{verdict: string, broken: string[]}[]} runs
 * @returns {string} a sentence that claims nothing about runs that were not judged
 */
function headlineOfRuns(runs) {
  const all = plural(runs.length, "run");
  const broken = runs.filter((run) => run.broken.length).length;
  const unjudged = runs.filter((run) => run.verdict === "not judged").length;
  const rest = `${unjudged} ${unjudged === 1 ? "was" : "were"} not checked`;
  if (broken) return `${broken} of ${all} violated a property${unjudged ? `, and ${rest}` : ""}`;
  return unjudged ? `${all}, of which ${rest}` : `${all}, and none violated a property`;
}

export function listRuns(runs) {
  $("run").textContent = document.title;
  $("headline").textContent = headlineOfRuns(runs);
  document.body.dataset.list = "";
  const compare = (a, b) => goTo(`compare=${a + 1},${b + 1}`);
  const lines = runLines(runs, (i) => openRun(i + 1), runs.length > 2 && compare);
  if (runs.length === 2) {
    const text = "One above the other, from their first difference";
    lines.unshift(listLine({title: "Compare the two runs", text}, () => compare(0, 1)));
  }
  $("runs").replaceChildren(...lines);
}
