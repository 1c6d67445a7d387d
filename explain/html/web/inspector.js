// The chosen process at the cursor: what happened, why, what changed, and all of its state.
import {comparisonOf} from "./comparison.js";
import {logBefore} from "./machines.js";
import {make} from "./make.js";
import {changesOf, fieldTree, withoutAlgorithm} from "./state.js";
import {whyList} from "./why.js";
import {brief, capitalized, duration, moment, sentence, withUnits} from "./words.js";

/** @returns {HTMLElement} */
const noStates = () => make("p", {class: "when"}, "States are missing, because they need the protocol's code.");

/**
 * Says that the page lacks a state, and how to get it.
 * @param {number} at
 * @returns {HTMLElement}
 */
function lackingState(at) {
  const around = 100;  // milliseconds
  const now = Math.round(at / 1e6);
  const options = `--from ${Math.max(0, now - around)}ms --to ${now + around}ms`;
  return make(
      "p", {class: "when", id: "nostate"},
      `This report omits the state at this step. To see it, run faultline report with ${options}.`);
}

/**
 * Divides a long sentence into a title that ends with the name of its message or request, and the fields.
 * @param {string} text
 */
function titleAndFields(text) {
  const parts = text.length > 50 && /^(.+?)(?::( [A-Z]\w*) |: )(.*)$/s.exec(text);
  return parts ? [parts[2] ? `${parts[1]}:${parts[2]}` : parts[1], parts[3]] : [text, ""];
}

export class Inspector {
  constructor(box, run, view) {
    this.box = box;
    this.run = run;
    this.view = view;
    this.compares = false;  // all processes instead of one
    this.isOpen = false;    // the tree of fields
    this.goesBack = false;  // to the first cause
    this.marked = -1;       // the event with which the chosen one is compared
    this.shown = "";
    this.steering = null;  // only with `faultline serve`
  }

  draw() {
    const {run, view, box} = this;
    const chosen = view.record >= 0 ? view.record : run.nearest(view.process, view.cursor);
    const key = [
      view.process, chosen, view.record, this.compares, this.goesBack, this.marked, run.isInWindow(view.cursor),
      this.steering && [view.cursor, run.isInWindow(view.from), run.isInWindow(view.to)]
    ].join();
    if (key === this.shown) return;
    if (this.shown.split(",")[1] !== String(chosen)) {
      box.scrollTop = 0;
      this.goesBack = false;
    }
    this.shown = key;
    const isIdle = view.record < 0 && run.beginning >= 0 && run.isInWindow(view.cursor) && chosen < run.beginning;
    const step = isIdle ? run.beginning : chosen;  // an idle process has made no step in the window yet
    const about = run.about.has.logs ? [...logBefore(view, chosen), ...this.why(chosen)] :
        this.compares                ? [this.comparison(step)] :
                                       [...this.why(chosen), ...this.state(step)];
    box.replaceChildren(
        this.tabs(), ...this.event(chosen), ...this.steering?.panel(chosen) ?? [], ...this.order(chosen), ...about);
  }

  /** Changes how the event is shown, and shows it again. */
  set(change) {
    Object.assign(this, change);
    document.querySelector("main").toggleAttribute("data-compares", this.compares);
    this.view.changed();
  }

  /** A button for each process; a list to choose from if there are many. */
  processes() {
    const {run, view} = this;
    const count = run.about.processes;
    const choose = (p) => {
      this.set({compares: false});
      view.choose(p);
    };
    if (count <= 5 && !run.names.length)
      return Array.from({length: count}, (_, p) => {
        const isChosen = !this.compares && p === view.process;
        return make("button", {"aria-pressed": String(isChosen), onclick: () => choose(p)}, `${p}`);
      });
    const options =
        Array.from({length: count}, (_, p) => make("option", {selected: p === view.process}, run.called(p)));
    const list = make("select", {"aria-label": "process"}, ...options);
    list.onchange = () => choose(list.selectedIndex);
    return [list];
  }

  tabs() {
    const {view} = this;
    const all = {
      "aria-pressed": String(this.compares),
      title: "Compare the states of all processes (c)",
      onclick: () => this.set({compares: !this.compares})
    };
    const {has, nouns} = this.run.about;
    const step = (by, text, name, title) =>
        make("button", {onclick: () => view.step(by), title, "aria-label": name}, text);
    return make(
        "div", {class: "tabs"}, make("span", {class: "tabname"}, nouns.process), ...this.processes(),
        has.states ? make("button", all, "all") : null, make("span", {class: "space"}),
        step(-1, "◀", "previous event", "The previous event at this process (←)"),
        step(1, "▶", "next event", "The next event at this process (→)"));
  }

  event(chosen) {
    const {run} = this;
    const body = run.bodyOf(chosen);
    const at = run.kindOf(chosen) === "Omitted" ? "not before" : "at";
    const isSaid = ["Request", "Indication", "Fault"].includes(run.kindOf(chosen));  // the sentence has the content
    const isPacket = run.typeOf(chosen).startsWith("IpPacket::") && run.kindOf(chosen) !== "Drop";
    const says = isPacket ? body : body !== null && typeof body === "object" && !isSaid ? brief(body, 110) : "";
    const [title, fields] = titleAndFields(withUnits(sentence(run, chosen)));
    const lines = run.isLie(chosen) && says ? [says] : [fields, says];  // a lie has its content in both
    const number = `${chosen.toLocaleString("en")} of ${run.size.toLocaleString("en")}`;
    return [
      make("h3", {}, run.names.length ? title : capitalized(title)),
      make(
          "p", {class: "when"},
          `${at} ${moment(run.t[chosen], 1e3)}, ${run.about.has.packets ? "event" : "record"} ${number}`),
      ...run.broken.filter((v) => v.record === chosen)
          .map((v) => make("p", {class: "verdict"}, make("b", {}, `${v.check} violated. `), v.text)),
      ...lines.filter(Boolean).map((line) => make("p", {class: "says"}, line))
    ];
  }

  /** Is the chosen event before the marked one, after it, or concurrent with it? */
  order(chosen) {
    const {run, marked} = this;
    const onclick = () => this.set({marked: marked < 0 ? chosen : -1});
    const button =
        make("button", {id: "markevent", onclick}, marked < 0 ? "Compare with another event" : "Stop comparing");
    if (marked < 0) return [button];
    const other = `“${sentence(run, marked)}” at ${moment(run.t[marked], 1e3)}`;
    let text = `This is concurrent with ${other}. Neither can have influenced the other.`;
    if (marked === chosen) text = "Now choose another event.";
    else if (run.p[marked] < 0 || run.p[chosen] < 0) text = "Only events of processes can be compared.";
    else if (!run.isInWindow(run.t[marked]) || !run.isInWindow(run.t[chosen]))
      text = "Only events in the window of this report can be compared.";
    else if (run.happenedBefore(marked, chosen)) text = `This happened after ${other}, which can have influenced it.`;
    else if (run.happenedBefore(chosen, marked)) text = `This happened before ${other}, and can have influenced it.`;
    return [make("p", {class: "says", id: "order"}, text), button];
  }

  why(chosen) {
    if (this.run.kindOf(chosen) === "Omitted") return [];
    return whyList(this.run, this.view, chosen, this.goesBack, () => this.set({goesBack: true}));
  }

  state(chosen) {
    const {run, view} = this;
    if (run.about.missing) return [make("h4", {}, "State"), noStates()];
    if (run.lacksState(view.process, chosen)) return [make("h4", {}, "State"), lackingState(run.t[chosen])];
    const found = run.stateAt(view.process, chosen);
    if (!found) return [make("p", {class: "when"}, "This process keeps no state that changes.")];
    const now = withoutAlgorithm(found.now);
    const changes = changesOf(found.before && withoutAlgorithm(found.before), now);
    const isFresh = found.record >= chosen && found.record < run.stepEnd[chosen];
    const last = isFresh ? "What it changed" : `Last changed ${duration(run.t[chosen] - run.t[found.record])} before`;
    const earlier = found.before ? "Changed since the last state in this report" : "State when the window begins";
    const title = found.isAfterGap ? earlier : last;

    const summary = make("summary", {}, `All of process ${view.process}'s state`);
    const fields = make("details", {class: "all"}, summary);
    const fill = () => fields.childElementCount < 2 && fields.append(fieldTree(now, changes.paths));
    fields.addEventListener("toggle", () => {
      this.isOpen = fields.open;
      fill();
    });
    fields.open = this.isOpen;
    if (found.isAfterGap && !found.before) return [make("h4", {}, title), fields];
    return changes.paths.size ? [make("h4", {}, title), changes.list, fields] : [fields];
  }

  comparison(chosen) {
    const {run, view} = this;
    if (run.about.missing) return noStates();
    if (run.changes.some((_, p) => run.lacksState(p, chosen))) return lackingState(run.t[chosen]);
    const states = Array.from({length: run.about.processes}, (_, p) => run.stateAt(p, chosen)?.now ?? null);
    return comparisonOf(states.map((state) => state && withoutAlgorithm(state)), view.process);
  }
}
