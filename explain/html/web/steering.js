// Steers a run of `faultline serve`. A click adds a fault or a request at the selected event
// (cli/serve/steering.hpp).
import {make} from "./make.js";
import {saveFile} from "./picture.js";
import {moment, plural} from "./words.js";

/**
 * @typedef {Object<string, any>} Addition a fault or a workload line
 * @typedef {{text: string, steps: string, requests: Addition[]}} SteeringData
 * @typedef {(order: Object<string, string | undefined>, hash: string) => Promise<any>} RunOnServer
 */

const MOST_PEER_BUTTONS = 7;
// The whole page of a larger run takes longer than 200 ms, so a step loads only the time around the view.
const MOST_RECORDS_WITHOUT_WINDOW = 20000;
const MARGIN_OF_WINDOW = 5e7;  // nanoseconds

/** @param {number} at in nanoseconds */
const timeInScenario = (at) => at % 1e6 ? `${at}ns` : `${at / 1e6}ms`;

/** @param {string} type */
const withoutAlgorithmName = (type) => type.split("::").at(-1) ?? "";

export class Steering {
  /**
   * @param {{file: string, text: string, seed: string, steering: SteeringData}} server
   * @param {any} view
   * @param {RunOnServer} runOnServer
   */
  constructor(server, view, runOnServer) {
    this.server = server;
    this.view = view;
    this.run = view.run;
    this.runOnServer = runOnServer;
    /** @type {Addition[]} */
    this.steps = JSON.parse(server.steering.steps || "[]");
    this.lasts = make("input", {size: 9, placeholder: "to the end", "aria-label": "How long the fault lasts"});
    this.said = make("p", {class: "verdict", role: "alert", hidden: true});
    this.isWaiting = false;
  }

  /**
   * The cursor moves on by a microsecond, so that the next click comes after the effect of this one.
   * @param {Addition[]} steps
   */
  async send(steps) {
    const {file, text, seed} = this.server, {process, cursor, from, to} = this.view;
    const hash = `#p=${process}&t=${Math.round(cursor) + 1e3}&w=${Math.round(from)}-${Math.round(to)}`;
    const window = this.run.size <= MOST_RECORDS_WITHOUT_WINDOW ? {} : {
      from: timeInScenario(Math.round(Math.max(0, Math.min(from, cursor) - MARGIN_OF_WINDOW))),
      to: timeInScenario(Math.round(Math.max(to, cursor) + MARGIN_OF_WINDOW))
    };
    this.isWaiting = true;
    const said =
        await this.runOnServer({file, text, seed, steps: steps.length ? JSON.stringify(steps) : "", ...window}, hash);
    this.isWaiting = Boolean(said.run);
    this.said.textContent = said.error ?? said.problems?.[0]?.message ?? "";
    this.said.hidden = !this.said.textContent;
  }

  /**
   * @param {string} label
   * @param {Addition} addition
   * @param {string} [usualLength] given if the fault can last; empty: to the end
   */
  button(label, addition, usualLength) {
    const onclick = () => {
      const length = usualLength === undefined ? "" : this.lasts.value.trim() || usualLength;
      return this.send([...this.steps, length ? { ...addition, for: length } : addition]);
    };
    return make("button", {onclick}, label);
  }

  /** @param {number} event a send, a delivery or a loss */
  messageButtons(event) {
    const {run} = this;
    const send = run.kindOf(event) === "Send" ? event : run.cause[event];
    if (send < 0 || run.kindOf(send) !== "Send" || run.p[send] === run.q[send]) return [];
    const isAlike = (/** @type {number} */ i) => [run.kind, run.p, run.q, run.type].every((of) => of[i] === of[send]);
    let first = 0, count = 0;  // "replay" can only take the last messages of a link
    for (let i = send; run.t[i] === run.t[send]; ++i) count += Number(isAlike(i));
    for (let i = send; i >= 0 && run.t[i] === run.t[send]; --i) first += Number(isAlike(i));
    const type = withoutAlgorithmName(run.typeOf(send));
    const link = {at: timeInScenario(run.t[send]), from: run.p[send], to: run.q[send]};
    const like = run.typeOf(send).includes("::") ? {...link, type} : link;  // a Maelstrom node names its own types
    const duplicate = count > 1 ? `Duplicate it and the next ${count - 1}` : "Duplicate";
    return [
      this.button("Drop", { fault: "drop", ...like, first, count: 1, for: "1ns" }),
      this.button("Delay", {fault: "hold", ...like, first, count: 1}, "100ms"),
      this.button(duplicate, {fault: "replay", ...like, count, at: timeInScenario(run.t[send] + 1)}),
      this.button(`Drop each ${type}`, {fault: "drop", ...like}, "")
    ];
  }

  /**
   * The types of the timers that a process has set before an event, and that have not fired.
   * @param {number} p
   * @param {number} now
   */
  pendingTimers(p, now) {
    const {run} = this, pending = new Set();
    for (let i = 0; i < run.size && (run.t[i] < now || run.t[i] === 0); ++i) {
      if (run.p[i] !== p) continue;
      if (run.kindOf(i) === "SetTimer") pending.add(i);
      if (run.kindOf(i) === "Fire") pending.delete(run.cause[i]);
      if (run.kindOf(i) === "Crash") pending.clear();
    }
    return [...new Set([...pending].map((i) => withoutAlgorithmName(run.typeOf(i))))];
  }

  /** @param {number} chosen */
  panel(chosen) {
    const {run, view} = this, p = view.process;
    const isOutside = [view.from, view.to, view.cursor].some((at) => !run.isInWindow(Math.min(at, run.about.end)));
    if (isOutside && !this.isWaiting && this.said.hidden) this.send(this.steps);
    const now = view.record >= 0 ? run.t[chosen] : Math.round(view.cursor / 1e3) * 1e3, at = timeInScenario(now);
    const peers = Array.from({length: run.about.processes}, (_, q) => q).filter((q) => q !== p);
    const cuts = peers.length > MOST_PEER_BUTTONS ? [] : peers.map((to) => {
      return this.button(`to ${run.called(to)}`, {at, fault: "cut", from: p, to}, "");
    });
    const timers = run.about.has.states ? this.pendingTimers(p, now) : [];
    const save = () => saveFile(new Blob([this.server.steering.text], {type: "application/json"}), "steered.json");
    const crash = this.button("Crash", {at, fault: "crash", target: p}, "");
    const restart = this.button("Restart", {at, fault: "restart", target: p});
    const fire = timers.map((type) => this.button(`Fire ${type}`, {at, fault: "timeout", target: p, type}));
    const isolate = this.button("Isolate", {at, fault: "partition", groups: [[p]]}, "");
    const requests = this.server.steering.requests.map((line) => {
      return this.button(line.commands?.[0] ?? line.request, {...line, by: p, at});
    });
    /** @type {[string, (HTMLElement | string)[]][]} */
    const rows = [
      ["Message", view.record >= 0 ? this.messageButtons(chosen) : []], ["Process", [crash, restart, ...fire]],
      ["Cut", [...cuts, isolate, this.button("Heal all", {at, fault: "heal"})]], ["Request", requests],
      ["Lasts", [this.lasts]],
      [
        plural(this.steps.length, "change"),
        this.steps.length ?
            [
              make("button", {onclick: () => this.send(this.steps.slice(0, -1))}, "Undo"),
              make("button", {onclick: save}, "Save scenario")
            ] :
            []
      ]
    ];
    const cells = rows.filter(([, buttons]) => buttons.length)
                      .flatMap(([name, buttons]) => [make("dt", {}, name), make("dd", {}, ...buttons)]);
    const title = make("h4", {}, `Steer ${run.called(p, "process")} at ${moment(now, 1e3)}`);
    return [title, make("dl", {id: "steering"}, ...cells), this.said];
  }
}
