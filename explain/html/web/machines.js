// The logs and the connections of machines that run real programs.
import {lowerBound} from "./data.js";
import {$, make} from "./make.js";
import {moment, plural} from "./words.js";

const LOG_ROWS = 200;
const LINES_BEFORE = 12;
const LINES_IN_STORY = 3;
const MOST_CONNECTIONS = 300;  // of one client to one port

/**
 * A line of a log. Faultline's own remarks are in square brackets.
 * @param {import("./data.js").Run} run
 * @param {number} i its event
 * @param {number} now the event that is marked
 * @param {() => void} onclick
 * @param {boolean} hasName
 */
function logLine(run, i, now, onclick, hasName) {
  const name = hasName ? make("b", {}, run.nameOf(run.p[i])) : null;
  const row = make("button", {onclick}, make("time", {}, moment(run.t[i])), name, make("code", {}, run.lineOf(i)));
  return make("li", {"data-now": i === now}, row);
}

/**
 * The last lines that the chosen machine had written at the cursor. For a request or an answer, those of its server.
 * @param {import("./view.js").View} view
 * @param {number} chosen an event
 */
export function logBefore(view, chosen) {
  const {run} = view;
  const process = run.typeOf(chosen) === "HistoryEvent" && run.q[chosen] >= 0 ? run.q[chosen] : view.process;
  const lines = run.lines.filter((/** @type {number} */ i) => run.p[i] === process);
  const end = lowerBound(lines, chosen + 1);
  const rows = lines.slice(Math.max(0, end - LINES_BEFORE), end)
                   .reverse()
                   .map((/** @type {number} */ i) => logLine(run, i, chosen, () => view.select(i), false));
  const all =
      make("button", {class: "more", onclick: () => showLogs(view, process)}, `All ${plural(lines.length, "line")}`);
  return [
    make("h4", {}, `Log of ${run.nameOf(process)} until then, latest first`),
    rows.length ? make("ol", {class: "log"}, ...rows) : make("p", {class: "when"}, "Nothing logged yet."),
    ...(lines.length ? [all] : [])
  ];
}

/** @typedef {{tone: string, record: number | null, process: number | null}} Sentence */

/**
 * The lines of a log that belong to a sentence of the story: the last ones before a violation, or the last one before a
 * fault and the first ones after it. Faultline's own remarks and stack frames are left out.
 * @param {import("./data.js").Run} run
 * @param {Sentence} line
 * @returns {number[]} events
 */
function linesAround(run, {tone, record, process}) {
  if (record === null || !["broken", "fault"].includes(tone)) return [];
  const machine = run.typeOf(record) === "HistoryEvent" && run.q[record] >= 0 ? run.q[record] : process;
  const lines = run.lines.filter(
      (/** @type {number} */ i) => run.p[i] === machine && !/^(\[[a-z][^\]]*\]|\s*|(\t| {4}).*)$/.test(run.lineOf(i)));
  // The last words of a program come after the event that begins their step.
  const next = lines.findIndex((/** @type {number} */ i) => tone === "broken" ? run.t[i] > run.t[record] : i > record);
  const end = next < 0 ? lines.length : next;
  const first = end - (tone === "broken" ? LINES_IN_STORY : 1);
  return lines.slice(Math.max(0, first), first + LINES_IN_STORY);
}

/**
 * For each sentence of the story, a few lines of the log around it, or null. No line is there twice.
 * @param {import("./view.js").View} view
 * @returns {(HTMLElement | null)[]}
 */
export function logsOfStory(view) {
  const {run} = view;
  const shown = new Set();
  return run.about.story.map((/** @type {Sentence} */ line) => {
    const lines = run.about.has.logs && !run.about.sequence ? linesAround(run, line).filter((i) => !shown.has(i)) : [];
    const rows = lines.map((i) => {
      shown.add(i);
      const onclick = (/** @type {Event} */ e) => {
        e.stopPropagation();
        view.select(i);
      };
      const text = run.lineOf(i);
      return make(
          "button", {onclick, title: text}, make("time", {}, moment(run.t[i])), " ",
          make("code", {}, withoutHead(text)));
    });
    return rows.length ? make("div", {class: "excerpt"}, `Log of ${run.nameOf(run.p[lines[0]])}`, ...rows) : null;
  });
}

/**
 * A line without the date and time with which many loggers begin it.
 * @param {string} text
 */
function withoutHead(text) { return text.replace(/^.{0,32}?\d\d:\d\d:\d\d\S* +(?=\S)/, "… "); }

/** @param {string} id */
function dialogOf(id) { return /** @type {HTMLDialogElement} */ ($(id)); }

/**
 * @param {import("./view.js").View} view
 * @param {string} dialog its id
 * @param {number} i the event to go to
 */
function leaveFor(view, dialog, i) {
  dialogOf(dialog).close();
  view.select(i);
}

/**
 * Opens the logs at the cursor.
 * @param {import("./view.js").View} view
 * @param {number} machine -1 for all
 */
export function showLogs(view, machine = -1) {
  const {run} = view;
  if (!run.about.has.logs) return;
  const names = ["all machines", ...run.names];
  $("logmachine").replaceChildren(...names.map((name, k) => make("option", {selected: k === machine + 1}, name)));
  const find = () => {
    const p = /** @type {HTMLSelectElement} */ ($("logmachine")).selectedIndex - 1;
    const wanted = /** @type {HTMLInputElement} */ ($("logfilter")).value.toLowerCase();
    const lines = run.lines.filter(
        (/** @type {number} */ i) =>
            (p < 0 || run.p[i] === p) && (!wanted || run.lineOf(i).toLowerCase().includes(wanted)));
    const cursor = view.record >= 0 ? view.record + 1 : lowerBound(run.t, view.cursor + 1);
    const now = Math.max(0, lowerBound(lines, cursor) - 1);
    const show = (/** @type {number} */ from) => {
      const first = Math.max(0, Math.min(lines.length - LOG_ROWS, from));
      const some = lines.slice(first, first + LOG_ROWS);
      $("logrows").replaceChildren(
          ...some.map((/** @type {number} */ i) => logLine(run, i, lines[now], () => leaveFor(view, "logs", i), true)));
      $("logpart").textContent =
          some.length ? `${first + 1} to ${first + some.length} of ${plural(lines.length, "line")}` : "no line";
      $("logearlier").onclick = () => show(first - LOG_ROWS);
      $("loglater").onclick = () => show(first + LOG_ROWS);
      $("logrows").scrollTop = 0;
    };
    show(now - LOG_ROWS / 2);
    $("logrows").querySelector("[data-now]")?.scrollIntoView({block: "center"});
  };
  $("logmachine").onchange = $("logfilter").oninput = find;
  $("logclose").onclick = () => dialogOf("logs").close();
  dialogOf("logs").showModal();
  find();
}

/**
 * @typedef {{client: number, server: number, ports: number[], udp: boolean, state: string, first: number, last: number,
 *     by: number | null, bytes: number[], lost: number}} Connection
 */

/**
 * The crash that has ended a connection without a packet, or undefined.
 * @param {import("./data.js").Run} run
 * @param {Connection} c
 */
function silentEnd(run, c) {
  if (!["open", "half-closed"].includes(c.state)) return undefined;
  return run.crashes.find((i) => i > c.last && (run.p[i] === c.client || run.p[i] === c.server));
}

/**
 * @param {import("./data.js").Run} run
 * @param {Connection} c
 */
function endOfConnection(run, c) {
  const crash = silentEnd(run, c);
  if (crash !== undefined) return `open until ${run.nameOf(run.p[crash])} crashed at ${moment(run.t[crash])}`;
  const at = moment(run.t[c.last]);
  if (c.state === "unanswered") return "unanswered";
  if (c.state === "open") return "open until the end";
  if (c.state === "datagrams") return `last datagram at ${at}`;
  return `${c.state} by ${run.nameOf(c.by)} at ${at}`;
}

/**
 * A bar for each connection, over the time of the whole run.
 * @param {import("./data.js").Run} run
 * @param {Connection[]} connections
 */
function barsOf(run, connections) {
  const bars = new Map();  // connections that would look the same share a bar
  for (const c of connections) {
    const crash = silentEnd(run, c);
    const to = crash === undefined && c.state === "open" ? run.about.end : run.t[crash ?? c.last];
    const [left, right] = [run.t[c.first], to].map((at) => Math.round((500 * at) / run.about.end) / 5);
    const isBad = crash !== undefined || ["reset", "refused", "unanswered"].includes(c.state);
    const style = `left: ${left}%; width: ${right - left}%`;
    if (!bars.has(style + isBad)) bars.set(style + isBad, make("i", {class: isBad ? "bad" : null, style}));
  }
  return make("span", {class: "bar"}, ...bars.values());
}

/**
 * @param {import("./view.js").View} view
 * @param {Connection} c
 */
function connectionRow(view, c) {
  const {run} = view;
  const [sent, received] = c.bytes.map((bytes) => bytes.toLocaleString("en"));
  const lost = c.lost ? `, ${plural(c.lost, "packet")} lost` : "";
  const link = (/** @type {number} */ i, /** @type {string} */ text) =>
      make("button", {class: "link", onclick: () => leaveFor(view, "connections", i)}, text);
  return make(
      "li", {}, link(c.first, `${moment(run.t[c.first])}, from port ${c.ports[0]}`),
      make(
          "span", {}, link(silentEnd(run, c) ?? c.last, endOfConnection(run, c)),
          make("small", {}, `${sent} bytes out, ${received} back${lost}`)),
      barsOf(run, [c]));
}

/**
 * All connections of one client to one port. The rows are made when it is opened.
 * @param {import("./view.js").View} view
 * @param {Connection[]} all
 */
function connectionGroup(view, all) {
  const {run} = view;
  const [{client, server, ports, udp}] = all;
  const counts = new Map();
  for (const c of all) {
    const state = silentEnd(run, c) === undefined ? c.state : "ended by a crash";
    counts.set(state, (counts.get(state) ?? 0) + 1);
  }
  const states =
      [...counts].map(([state, n]) => `${n.toLocaleString("en")} ${state === "datagrams" ? "with datagrams" : state}`);
  const title = `${run.nameOf(client)} → ${run.nameOf(server)}:${ports[1]}${udp ? " UDP" : ""}`;
  const group = make(
      "details", {}, make("summary", {}, make("b", {}, title), make("span", {}, states.join(", ")), barsOf(run, all)));
  const fill = () => {
    const rest = all.length - MOST_CONNECTIONS;
    const rows = all.slice(0, MOST_CONNECTIONS).map((c) => connectionRow(view, c));
    group.append(make("ol", {}, ...rows, rest > 0 ? make("li", {}, `and ${plural(rest, "later one")}`) : null));
  };
  group.addEventListener("toggle", fill, {once: true});
  return group;
}

/** @param {import("./view.js").View} view */
export function showConnections(view) {
  const {connections, end} = view.run.about;
  if (!connections) return;
  const groups = new Map();
  const order = (/** @type {Connection} */ a, /** @type {Connection} */ b) =>
      a.client - b.client || a.server - b.server || a.ports[1] - b.ports[1];
  for (const c of [...connections].sort(order)) {
    const key = [c.client, c.server, c.ports[1], c.udp].join();
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(c);
  }
  $("connectiontext").textContent = connections.length ?
      `${plural(connections.length, "connection")} between machines. The bars span the run, from 0 s to ${
          moment(end)}. ` +
          "Red ones were reset, refused, unanswered, or ended by a crash." :
      "No machine has tried to reach another one.";
  $("connectionrows").replaceChildren(...[...groups.values()].map((all) => connectionGroup(view, all)));
  $("connectionclose").onclick = () => dialogOf("connections").close();
  dialogOf("connections").showModal();
}
