// The story of the run in sentences, the verdicts, and the legend of the picture of the whole run.
import {logsOfStory} from "./machines.js";
import {$, make} from "./make.js";
import {drawRing} from "./ring.js";
import {summaryOfSequence} from "./sequence.js";
import {moment, plural, withUnits} from "./words.js";

/** A part of a sentence. It is a link if an event belongs to it. */
function storyPart({text, record}, view) {
  if (record === null) return text;
  const show = (e) => {
    e.stopPropagation();
    e.preventDefault();
    view.select(record);
  };
  return make("a", {class: "link", href: "#", onclick: show}, text);
}

/**
 * The parts of a sentence, and below them its table. A part is a row if it has a line break, a label, a tab and a
 * value.
 * @param {{text: string, record: ?number}[]} parts
 * @param {any} view
 */
function storyParts(parts, view) {
  const words = [], cells = [];
  for (const {text, record} of parts) {
    const row = /^\n([^\t]*)\t(.*)$/s.exec(withUnits(text));
    if (row) cells.push(make("dt", {}, row[1]), make("dd", {}, storyPart({text: row[2], record}, view)));
    else words.push(storyPart({text: withUnits(text), record}, view));
  }
  return cells.length ? [...words, make("dl", {class: "values"}, ...cells)] : words;
}

function storyLine(line, i, view, log) {
  const show = (e) => {
    e.stopPropagation();
    view.tell(i);
  };
  const text = make(
      "div", {}, make("time", {}, moment(line.at)), " ", ...storyParts(line.parts, view),
      ...(line.ring ? drawRing(line.ring) : []), ...line.checks.map((check) => make("span", {class: "check"}, check)),
      log);
  const number =
      make("button", {class: "number", "aria-label": `Show timeline entry ${i + 1}`, onclick: show}, `${i + 1}`);
  return make("li", {class: line.tone, onclick: show}, number, text);
}

function verdictLine(v, view) {
  const name = v.record === null ? make("b", {}, v.check) :
                                   make("button", {class: "link", onclick: () => view.select(v.record)}, v.check);
  const module = v.module ? make("span", {class: "when"}, ` of ${v.module}`) : null;
  return make("li", {class: v.verdict}, name, module, v.text ? `: ${v.text}` : ` checked ${plural(v.judged, "time")}`);
}

function tellVerdicts(about, view) {
  const most = 40;
  const of = (verdict) => about.verdicts.filter((v) => v.verdict === verdict);
  const [broken, open, ok] = ["violated", "inconclusive", "ok"].map(of);
  const idle = open.filter((v) => v.reason === "not exercised"), unknown = open.filter((v) => !idle.includes(v));
  const counts = [[broken, "violated"], [unknown, "inconclusive"], [idle, "not exercised"], [ok, "hold"]].filter(
      ([list]) => list.length);
  $("verdictcount").textContent = counts.map(([list, word]) => `${list.length} ${word}`).join(", ");
  const rows = [...broken, ...open, ...ok].slice(0, most).map((v) => verdictLine(v, view));
  if (about.verdicts.length > most) rows.push(make("li", {}, `and ${about.verdicts.length - most} more`));
  $("verdictlist").replaceChildren(...rows);

  const badge = $("badge");
  const all = plural(about.verdicts.length, "property", "properties");
  const missed = about.missedLimits.length;
  badge.className = broken.length || missed ? "broken" : about.verdict === "ok" ? "ok" : "open";
  badge.textContent = broken.length ? `${broken.length} of ${all} violated` :
      missed ? `${plural(missed, "limit")} missed` :
      about.verdict === "ok" ? plural(ok.length, "property holds", "properties hold") :
      unknown.length         ? `${unknown.length} of ${all} inconclusive` :
      idle.length ? `${idle.length} of ${all} not exercised` :
                    "inconclusive";
  badge.onclick = () => {
    const line = about.story.findIndex(({tone}) => tone === "broken" || tone === "open");
    if (line >= 0) return view.tell(line);
    $("verdicts").open = true;
    $("verdicts").scrollIntoView();
  };
}

/**
 * A stored run that was not executed again has no verdicts.
 * @param {string} missing the sentences that say what is missing, and why
 */
function tellMissing(missing) {
  $("missing").textContent = missing;
  $("missing").hidden = false;
  $("verdicts").hidden = true;
  $("badge").className = "open";
  $("badge").textContent = "not checked";
}

function tellLegend(run, view) {
  const {about, lanes} = run;
  const {waits, hasBars, quiet, short} = view.overview;
  const has = (what) => lanes.some((lane) => lane.what === what);
  const phases = [...new Set(lanes.filter(({what}) => what === "phase").map(({phase}) => phase))];
  const signs = [
    [waits, "dot", "latency"], [hasBars, "operation", "operation"], [quiet, "busy", "messages received"],
    [has("leader"), "leader", lanes.some(({term}) => term) ? "leader, by term" : "leader"],
    [has("follower"), "follower", "follower"], [phases.length && !quiet, "phase", phases.slice(0, 3).join(", ")],
    [has("down"), "down", "down"], [about.bands.some((band) => !band.crash), "hit", "hit by a fault"]
  ];
  $("overviewlegend")
      .replaceChildren(
          ...signs.filter(([shown]) => shown).map(([, sign,
                                                    text]) => make("span", {}, make("i", {class: sign}), text)));
  const work = run.kind.includes(about.kinds.indexOf("Request")) ? "requests" : "indications";
  if (short < about.end) $("quiet").textContent = `no ${work} after ${moment(about.lastWork, about.end / 50)}`;
}

/**
 * Shows the `about` of the scenario. A long one is cut until the reader clicks it.
 * @param {unknown} about a text, or a list of lines
 */
function tellAbout(about) {
  const text = [about].flat().filter((line) => typeof line === "string").join(" ");
  const shown = $("about");
  shown.textContent = shown.title = text;
  shown.hidden = !text;
  shown.onclick = () => shown.classList.toggle("whole");
}

export function tellStory(run, view) {
  const {about} = run;
  $("run").textContent = `${about.name}: ${about.system}, seed ${about.seed}`;
  const headline = about.sequence?.headline || about.headline;
  // A small set stays in one line.
  $("headline").textContent = withUnits(headline).replace(/\{[^{}]{1,24}\}/g, (set) => set.replaceAll(" ", "\u00a0"));
  $("headline").className = headline.length > 171 ? "longest" :
      headline.length > (about.sequence ? 0 : 54) ? "long" :
                                                    "";
  const description = about.scenario?.about ?? "";
  const isTimeline = String(description).startsWith("1. ");  // as in a saved failure
  tellAbout(about.sequence && (isTimeline || !description) ? summaryOfSequence(about.sequence) : description);
  const logs = logsOfStory(view);
  $("story").replaceChildren(...about.story.map((line, i) => storyLine(line, i, view, logs[i])));
  if (about.missing) tellMissing(about.missing);
  else tellVerdicts(about, view);
  const gaps = about.gaps &&
      `The simulation may differ from Linux: ${about.gaps.slice(0, 5).join("; ")}${
                   about.gaps.length > 5 ? `; and ${about.gaps.length - 5} more` : ""}.`;
  const note = [about.note, gaps].filter(Boolean).join(" ");
  if (note) Object.assign($("missing"), {textContent: note, hidden: false});
  tellLegend(run, view);
}
