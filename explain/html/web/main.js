// Begins when the page is open: shows the run, or the list of runs, and listens to keys and buttons.
import {Run, unpack} from "./data.js";
import {readTheme, theme} from "./draw.js";
import {showConnections, showLogs} from "./machines.js";
import {$} from "./make.js";
import {showOperations} from "./operations.js";
import {savePicture} from "./picture.js";
import {goTo, listRuns} from "./runs.js";
import {listenToSearch} from "./search.js";
import {drawSequence, showSequence} from "./sequence.js";
import {serveFolder, serveRun} from "./server.js";
import {tellStory} from "./story.js";
import {showPair} from "./two_runs.js";
import {View} from "./view.js";

const dark = matchMedia("(prefers-color-scheme: dark)");

/** What all pages with a picture have: keys and two colours. `draw` draws the page again, at once. */
function listen(keys, draw) {
  addEventListener("keydown", (e) => {
    if (e.ctrlKey || e.metaKey || e.altKey || e.target.closest("dialog, input, textarea, select") || !keys[e.key] ||
        (e.key === " " && e.target.closest("button, summary")))
      return;
    e.preventDefault();
    keys[e.key]();
  });
  const repaint = () => {
    readTheme();
    draw();
  };
  $("theme").onclick = () => {
    document.documentElement.dataset.theme = theme.dark ? "light" : "dark";
    repaint();
  };
  dark.addEventListener("change", () => {
    document.documentElement.dataset.theme = dark.matches ? "dark" : "light";
    repaint();
  });
  const sizes = new ResizeObserver(draw);  // a caption or a legend that needs another line makes a picture smaller
  for (const element of document.querySelectorAll("main, main canvas")) sizes.observe(element);
}

function listenToButtons(view) {
  const story = view.run.about.story;
  const keys = {
    ArrowLeft: () => view.step(-1),
    ArrowRight: () => view.step(1),
    ArrowUp: () => view.choose(view.rows.neighbour(view.process, -1)),
    ArrowDown: () => view.choose(view.rows.neighbour(view.process, 1)),
    f: () => view.fold(view.rows.groupOf.get(view.process)),
    F: () => view.fold(),
    j: () => view.tell(view.line + 1),
    k: () => view.tell(view.line - 1),
    "+": () => view.diagram.zoom(0.5),
    "=": () => view.diagram.zoom(0.5),
    "-": () => view.diagram.zoom(2),
    0: () => view.show(0, view.overview.short, true),
    "?": () => $("help").showModal(),
    " ": () => view.play(),
    "/": () => $("search").focus(),
    m: () => $("markevent").click(),
    o: () => showOperations(view),
    l: () => showLogs(view),
    n: () => showConnections(view),
    s: () => view.movie(),
    c: () => view.run.about.has.states && view.inspector.set({compares: !view.inspector.compares}),
    b: () => view.tell(story.findIndex((l) => l.tone === "broken"))
  };
  $("closer").onclick = () => view.diagram.zoom(0.5);
  $("wider").onclick = () => view.diagram.zoom(2);
  $("whole").onclick = keys[0];
  $("play").onclick = () => view.play();
  for (const kind of ["svg", "png"])
    $(kind).onclick = () => {
      $(kind).closest("details").open = false;
      savePicture(view, kind);
    };
  $("movie").onclick = () => view.movie();
  document.querySelector("main").addEventListener("pointerdown", () => view.showing && view.movie(), true);
  $("operations").hidden = !view.run.about.history;
  $("operations").onclick = keys.o;
  $("showlogs").hidden = !view.run.about.has.logs;
  $("showconnections").hidden = !view.run.about.has.packets;
  $("showlogs").onclick = keys.l;
  $("showconnections").onclick = keys.n;
  if (view.run.about.has.packets)
    $("search").placeholder = "Search and filter: a machine, a port, a string, reset, lost (/)";
  listenToSearch(view);
  $("earlier").onclick = keys.k;
  $("later").onclick = keys.j;
  $("keys").onclick = () => $("help").showModal();
  $("closehelp").onclick = () => $("help").close();
  listen(keys, () => view.draw());
}

/** Shows a run of the page. `number` counts from 1 if the page has a list of runs, and is 0 otherwise. */
async function showRun(block, number) {
  const begin = performance.now();
  const data = await unpack(block.textContent);
  const unpacked = performance.now();
  const run = new Run(data);
  const view = new View(run, number);
  tellStory(run, view);
  listenToButtons(view);
  const isRecalled = view.recall();
  if (!isRecalled) {
    const isShown = (line) => line && run.isInWindow(line.at);
    const opening = isShown(data.story[data.opening]) ? data.opening : data.story.findIndex(isShown);
    [view.from, view.to] = data.story[opening]?.window ?? data.window ?? [0, data.end];
    if (opening >= 0) view.tell(opening, false);
    else view.point(data.window ? (view.from + view.to) / 2 : 0);
  }
  if (data.sequence) {
    drawSequence(view);
    showSequence(!isRecalled || new URLSearchParams(location.hash.slice(1)).has("calls"));
  }
  if (view.overview.hasBars) {
    const main = document.querySelector("main");
    main.toggleAttribute("data-bars", true);
    main.style.setProperty("--machines", data.processes);
  }
  view.inspector.draw();
  view.changed();
  view.times = {unpack: unpacked - begin, index: performance.now() - unpacked};
  globalThis.faultline = view;  // for tests and the curious
}

/** Shows two runs of the page. */
async function compareRuns(blocks, numbers) {
  const data = await Promise.all(numbers.map((number) => unpack(blocks[number - 1].textContent)));
  const {pair, keys} = showPair(data.map((each) => new Run(each)), numbers);
  listen(keys, () => pair.draw());
  globalThis.faultline = pair;
}

/** Shows what the address of the page names. */
async function showPage() {
  const runs = document.querySelectorAll("script.run");
  const block = document.querySelector("script.server");
  const server = block && await unpack(block.textContent);
  if (!runs.length) return serveFolder(server);

  const list = document.querySelector("script.list");
  const wanted = new URLSearchParams(location.hash.slice(1));
  const numbers = (wanted.get("compare") ?? "").split(",").map(Number);
  const number = list ? Number(wanted.get("run")) : 0;
  $("allruns").hidden = !list || server;
  $("allruns").onclick = () => goTo("");
  if (numbers.length === 2 && numbers.every((k) => runs[k - 1])) {
    await compareRuns(runs, numbers);
    return server && serveRun(server, true);
  }
  if (list && !runs[number - 1]) return listRuns(await unpack(list.textContent));
  await showRun(runs[Math.max(0, number - 1)], number);
  if (server) serveRun(server, false);
}

try {
  document.documentElement.dataset.theme = dark.matches ? "dark" : "light";
  readTheme();
  await showPage();
  document.querySelectorAll("script.run, script.list, script.server").forEach((block) => block.remove());
  document.body.dataset.ready = "";
} catch (error) {
  $("headline").textContent = "This run could not be shown.";
  $("run").textContent = String(error);
  throw error;
}
