// Why an event happened: the steps that led to it, latest first. A message that did not arrive is a cause too.
import {lowerBound} from "./data.js";
import {make} from "./make.js";
import {duration, moment, plural, sentence} from "./words.js";

const SHOWN_STEPS = 9;
const MOST_STEPS = 60;
const RECENT = 1e9;  // nanoseconds; an earlier fault is no hint

function rootCause(kind) {
  if (kind === "Request") return "The scenario's workload issued it.";
  if (kind === "Fault" || kind === "Heal") return "The scenario specifies it.";
  if (kind === "Start") return "The run began.";
  return "Nothing else led to it.";
}

/** "7 messages to it were lost, from process 3"; empty if none was lost in that time. */
function lostMessages(run, receiver, from, to) {
  const {messages: m} = run;
  const senders = new Set();
  let count = 0;
  for (let k = lowerBound(m.t0, from); k < m.size && m.t0[k] <= to; ++k) {
    if (!m.lost[k] || run.q[m.begin[k]] !== receiver) continue;
    ++count;
    senders.add(run.p[m.begin[k]]);
  }
  if (!count) return "";
  const names = [...senders].sort((a, b) => a - b).map((p) => run.called(p)).join(", ");
  const noun = run.names.length ? "" : senders.size === 1 ? "process " : "processes ";
  return `${plural(count, "message")} to it ${count === 1 ? "was" : "were"} lost, from ${noun}${names}`;
}

/** How long a timer ran, and what did not arrive meanwhile. */
function timerNote(run, i) {
  if (run.kindOf(i) !== "Fire" || run.cause[i] < 0) return null;
  const set = run.t[run.cause[i]];
  const lost = lostMessages(run, run.p[i], set, run.t[i]);
  return make("span", {class: "note"}, `set ${duration(run.t[i] - set)} before${lost ? `; meanwhile ${lost}` : ""}`);
}

/** The faults that hit the process of the event shortly before. */
function faultNotes(run, view, i) {
  const now = run.t[i];
  return run.about.bands.filter((band) => band.hit.includes(run.p[i]) && band.from <= now && band.from > now - RECENT)
      .filter((band) => band.crash || band.to === band.from || band.to > now)
      .map((band) => {
        const show = () => view.select(band.record);
        return make(
            "button", {class: "note fault", onclick: show}, `⚡ ${band.text}, ${duration(now - band.from)} before`);
      });
}

function stepLine(run, view, i, chosen) {
  const ago = run.t[i] === run.t[chosen] ? "same time" : `−${duration(run.t[chosen] - run.t[i])}`;
  return make(
      "div", {class: "step"}, make("button", {class: "cause", onclick: () => view.select(i)}, sentence(run, i, true)),
      make("span", {class: "ago", title: moment(run.t[i], 1e3)}, ago));
}

/**
 * If the event violates a property: the values and the losses that the story has below that violation. They are not
 * among the steps that led to the event, because a lost message leads to nothing.
 * @param {any} run
 * @param {any} view
 * @param {number} chosen
 * @returns {HTMLElement[]}
 */
function notesOfViolation(run, view, chosen) {
  /** @type {{tone: string, record: ?number, parts: {text: string, record: ?number}[]}[]} */
  const story = run.about.story;
  const line = story.find(({tone, record}) => tone === "broken" && record === chosen);
  const rows =
      (line?.parts ?? []).filter(({text, record}) => text.startsWith("\n") && record !== null && record < chosen);
  if (!rows.length) return [];
  const items = rows.map(({text, record}) => {
    const [time, words] = text.slice(1).split("\t");
    const button = make("button", {class: "cause", onclick: () => view.select(record)}, words);
    return make("li", {}, make("div", {class: "step"}, button, make("span", {class: "ago"}, time)));
  });
  return [make("h4", {}, "Before the violation"), make("ol", {class: "why"}, ...items.reverse())];
}

/** The title and the list. `all` shows also the steps further back; `showAll` is called if somebody asks for them. */
export function whyList(run, view, chosen, all, showAll) {
  return [...stepsThatLedTo(run, view, chosen, all, showAll), ...notesOfViolation(run, view, chosen)];
}

/**
 * @param {any} run
 * @param {any} view
 * @param {number} chosen
 * @param {boolean} all
 * @param {() => void} showAll
 */
function stepsThatLedTo(run, view, chosen, all, showAll) {
  const title = make("h4", {}, "Why did this happen?");
  const causes =
      run.why(chosen).slice(1).filter((i) => !["Send", "SetTimer"].includes(run.kindOf(i)) && !run.isWakeUp(i));
  const hasNotes = ["Fire", "Deliver"].includes(run.kindOf(chosen));
  if (!causes.length && !run.about.hasCauses && !["Fault", "Heal", "Start"].includes(run.kindOf(chosen)))
    return [title, make("p", {class: "when"}, "A recording does not contain causes.")];
  if (!causes.length && !hasNotes) return [title, make("p", {class: "when"}, rootCause(run.kindOf(chosen)))];

  // To the first time-out and what had set it: further back lies the ordinary course of things.
  const timeout = causes.findIndex((i) => run.kindOf(i) === "Fire");
  const enough = all ? MOST_STEPS : Math.min(SHOWN_STEPS, timeout < 0 ? SHOWN_STEPS : timeout + 2);
  const explained = new Set();  // processes whose faults were named
  const lines = [chosen, ...causes.slice(0, enough)].map((i) => {
    const faults = explained.has(run.p[i]) || run.p[i] < 0 ? [] : faultNotes(run, view, i);
    if (faults.length) explained.add(run.p[i]);
    return make("li", {}, i === chosen ? null : stepLine(run, view, i, chosen), timerNote(run, i), ...faults);
  });
  const rest = causes.length - enough;
  const more = rest > 0 && !all ?
      make("button", {class: "more", onclick: showAll}, `Go further back (${plural(rest, "step")})`) :
      null;
  return [title, make("ol", {class: "why"}, ...lines.filter((line) => line.childElementCount)), more].filter(Boolean);
}
