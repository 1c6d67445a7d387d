// What a page can do if `faultline serve` shows it: choose a scenario, change it, and run it again.
import {Editor} from "./editor.js";
import {findStarters, groupScenarios} from "./families.js";
import {$, make} from "./make.js";
import {listLine, runLines} from "./runs.js";
import {Steering} from "./steering.js";
import {plural} from "./words.js";

/** Asks the server for a run, and opens its page. Returns what the server says if there is no run. */
export async function runOnServer(order, hash = "") {
  const request = {method: "POST", headers: {"Content-Type": "application/json"}, body: JSON.stringify(order)};
  try {
    const answer = await fetch("/run", request);
    const said = await answer.json();
    if (said.run) location.assign(`/run/${said.run}${hash}`);
    return said;
  } catch {
    return {error: "faultline serve does not respond. Is it still running?"};
  }
}

const comparisonOfRuns = (a, b) => `/runs/${a},${b}#compare=1,2`;

/**
 * Above the title of a run, or of two: back to the scenarios, change the last run, and compare it with the one before.
 */
export function serveRun(server, isPair) {
  const editor = new Editor({...server, text: server.steering.text}, runOnServer);
  const before = server.runs.filter(({id, file}) => id < server.run && file === server.file).at(-1);
  const links = [
    make("a", {href: "/"}, "‹ Scenarios"),
    make("button", {id: "change", onclick: () => editor.toggle()}, "Edit and rerun"),
    before && !isPair && make("a", {href: comparisonOfRuns(before.id, server.run)}, "Compare with the last run")
  ];
  document.querySelector("header > div").prepend(make("p", {class: "served"}, ...links.filter(Boolean)));
  if (isPair) return;
  const view = globalThis.faultline;
  if (view.run.about.window) $("missing").hidden = true;  // the window follows the view
  view.inspector.set({steering: new Steering(server, view, runOnServer), shown: ""});
}

const FEW_SCENARIOS = 12;  // so few need no families

/**
 * The lines of the first page below the search, and a function that shows only the scenarios with all of some words.
 * @param {import("./families.js").Listed[]} scenarios
 * @param {(scenario: import("./families.js").Listed) => HTMLElement} lineOf
 */
function listScenarios(scenarios, lineOf) {
  const starters = findStarters(scenarios).starters.map(lineOf);
  const lines = new Map(scenarios.map((scenario) => [scenario, lineOf(scenario)]));
  const groups = (scenarios.length > FEW_SCENARIOS ? groupScenarios(scenarios) : []).map(([name, list]) => {
    const own = list.map((scenario) => lines.get(scenario));
    const count = make("span", {class: "when"});
    const fold = make("details", {}, make("summary", {}, name, count), make("ol", {}, ...own));
    return {name, list, own, count, fold, line: make("li", {class: "family"}, fold)};
  });
  const first = starters.length ?
      [make("li", {class: "title"}, "Start here"), make("li", {class: "starters"}, make("ol", {}, ...starters))] :
      [];
  const title = make("li", {class: "title"}, starters.length ? "All scenarios, by family" : "");
  const nothing = make("li", {class: "title", hidden: true}, "No scenario has all of these words.");
  const filter = (/** @type {string[]} */ words) => {
    for (const [scenario, line] of lines) {
      const family = groups.find(({list}) => list.includes(scenario))?.name ?? "";
      const text = `${line.textContent} ${scenario.file} ${family}`.toLowerCase();
      line.hidden = !words.every((word) => text.includes(word));
    }
    for (const line of [...first, title]) line.hidden = words.length > 0;
    for (const {own, count, fold, line} of groups) {
      const found = own.filter((each) => !each.hidden).length;
      count.textContent = `${found}`;
      line.hidden = !found;
      fold.open = words.length > 0 || groups.length === 1;
    }
    nothing.hidden = [...lines.values()].some((line) => !line.hidden) || !words.length;
  };
  const all = groups.length ? groups.map(({line}) => line) : [...lines.values()];
  return {shown: [...first, title, ...all, nothing], lines, filter};
}

/** The first page: the runs so far, and the scenarios of the folder. */
export function serveFolder(server) {
  const {scenarios, runs, folder} = server;
  $("run").textContent = `faultline serve ${folder}`;
  $("headline").textContent = "Choose a scenario to run it";
  document.body.dataset.list = "";
  const start = async (file, line) => {
    line.classList.add("runs");
    const said = await runOnServer({file});
    line.classList.remove("runs");
    if (!said.run) new Editor({...said, file}, runOnServer).show(said);
  };
  const {shown, lines, filter} = listScenarios(scenarios, (scenario) => {
    const line = listLine(scenario, () => start(scenario.file, line));
    return line;
  });
  const search = make("input", {
    type: "search",
    placeholder: `Find one of ${plural(scenarios.length, "scenario")} by words in its name or description`,
    "aria-label": "Find a scenario"
  });
  search.oninput = () => filter(search.value.toLowerCase().split(/\s+/).filter(Boolean));
  const earlier = runLines(
      runs.toReversed(), (i) => location.assign(`/run/${runs.at(-1 - i).id}`),
      (a, b) => location.assign(comparisonOfRuns(runs.at(-1 - b).id, runs.at(-1 - a).id)));
  if (earlier.length) earlier.unshift(make("li", {class: "title"}, "Runs so far"));
  $("runs").replaceChildren(...earlier, make("li", {class: "search"}, search), ...shown);
  search.oninput();
  const wanted = new URLSearchParams(location.hash.slice(1)).get("file");
  const named = scenarios.find(({file}) => file === wanted);
  if (named) return start(wanted, lines.get(named));
  search.focus();
}
