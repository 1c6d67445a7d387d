// The run as typed columns, one entry a record, and what follows from them.
import {addLabelsOfMpiMessages, labelsOfPackets, styleOfPacket} from "./machine_marks.js";

export async function unpack(text) {
  const letters = atob(text.trim());
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; ++i) bytes[i] = letters.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return JSON.parse(await new Response(stream).text());
}

/** The first index whose value is at least `x`. */
export function lowerBound(sorted, x, low = 0, high = sorted.length) {
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < x) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const LIE = 5;  // the style of messages that a liar has changed, or that the copy of a twin has sent

const STEPS = new Set(["Start", "Request", "Deliver", "Fire", "Fault", "Heal", "Crash", "Restart", "End"]);

/**
 * The columns with an entry for each record of the run. A page with a window has left records out. They get the kind
 * "Omitted" and the time of the record before them, so that all numbers of records stay valid.
 * @param {{events: Object<string, any>, kinds: string[], types: string[], bodies: string[]}} data
 * @returns {Object<string, ArrayLike<number>>}
 */
function wholeColumns(data) {
  const {events} = data;
  if (!events.skip) return events;
  const last = (list, text) => list.push(text) - 1;
  const columns = {
    t: new Float64Array(events.size),
    kind: new Uint8Array(events.size).fill(last(data.kinds, "Omitted")),
    p: new Int16Array(events.size).fill(-1),
    q: new Int16Array(events.size).fill(-1),
    cause: new Int32Array(events.size),
    type: new Uint16Array(events.size).fill(last(data.types, "")),
    body: new Uint32Array(events.size).fill(last(data.bodies, ""))
  };
  for (const [name, column] of Object.entries(columns))
    for (let k = 0, i = -1; k < events.skip.length; ++k) column[i += events.skip[k] + 1] = events[name][k];
  return columns;
}

export class Run {
  constructor(data) {
    this.about = data;
    /** @type {string[]} by process; empty if processes have only numbers */
    this.names = data.machines ?? [];
    const e = wholeColumns(data);
    const n = (this.size = e.t.length);
    this.t = new Float64Array(n);
    this.kind = Uint8Array.from(e.kind);
    this.p = Int16Array.from(e.p);
    this.q = Int16Array.from(e.q);
    this.type = Uint16Array.from(e.type);
    this.body = Uint32Array.from(e.body);
    this.cause = new Int32Array(n);
    this.stepEnd = new Int32Array(n);  // where the step ends to which a record belongs
    for (let i = 0, now = 0; i < n; ++i) {
      this.t[i] = now += e.t[i];
      this.cause[i] = e.cause[i] ? i - e.cause[i] : -1;
    }
    const starts = data.kinds.map((k) => STEPS.has(k) || k === "Omitted" || (k === "Note" && data.has.logs));
    for (let i = n - 1, end = n; i >= 0; --i) {
      this.stepEnd[i] = end;
      if (starts[this.kind[i]]) end = i;
    }
    this.byProcess = Array.from({length: data.processes}, () => []);
    for (let i = 0; i < n; ++i)
      if (this.p[i] >= 0 && starts[this.kind[i]]) this.byProcess[this.p[i]].push(i);
    this.lanes = data.lanes.map(([process, from, to, what, term, phase]) => ({process, from, to, what, term, phase}));
    this.labels = labelsOfPackets(data.exchanges ?? [], data.callLabels ?? []);
    if (data.has.packets) addLabelsOfMpiMessages(this);
    this.readMessages();
    this.readStates();
    if (data.has.logs) this.readLogs();
    this.broken = data.verdicts.filter((v) => v.verdict === "violated" && v.record !== null);
    delete data.events;
  }

  /** "process 3", or "client 7" for a process that is no member of the protocol. */
  nameOf(p) {
    if (this.names[p]) return this.names[p];
    if (this.originalOf(p) !== undefined) return `copy of ${this.originalOf(p)}`;
    return `${p < this.about.members ? "process" : "client"} ${p}`;
  }

  /** "process 3", "Process 3" or "3", as `word` says. A machine always has its name. */
  called(p, word = "") { return this.names[p] ?? `${word} ${p}`.trim(); }

  /** The events that are lines in the logs of machines. */
  readLogs() {
    const of = (...kinds) => [...this.kind.keys()].filter((i) => kinds.includes(this.kindOf(i)));
    this.lines = of("Note", "Crash", "Restart").filter((i) => !this.isEventOfMachine(i));
    this.crashes = of("Crash");
  }

  /**
   * Is it a note that is no line of a log, such as a request of a client, or a sync?
   * @param {number} i
   */
  isEventOfMachine(i) { return ["HistoryEvent", "MachineEvent"].includes(this.typeOf(i)); }

  lineOf(i) {
    const kind = this.kindOf(i);
    if (kind === "Crash")
      return this.bodyOf(i) === "killed" ? "[the programs are killed]" : "[the machine loses power]";
    return kind === "Note" ? this.bodyOf(i) : "[the machine restarts]";
  }

  /** The process of which p is the second copy; undefined if it is no copy. */
  originalOf(p) { return this.about.twins[p - this.about.members + this.about.twins.length]; }

  /** The fault that begins or ends with this record. */
  faultOf(i) { return this.about.bands.find((b) => b.record === i || b.healed === i); }

  kindOf(i) { return this.about.kinds[this.kind[i]]; }

  /** The type that a record is about: a delivery has that of its message, a time-out that of its timer. */
  typeOf(i) {
    const name = this.about.types[this.type[i]];
    return name || this.cause[i] < 0 || !["Deliver", "Fire", "Drop", "Duplicate"].includes(this.kindOf(i)) ?
        name :
        this.typeOf(this.cause[i]);
  }

  /** A delivery has a content of its own if its sender lied: what it said, and not what its algorithm wanted. */
  isLie(i) { return this.kindOf(i) === "Deliver" && this.about.bodies[this.body[i]] !== ""; }

  /** A program in another language goes on. That happens too often to be shown. */
  isWakeUp(i) { return ["NodeTimer::Wake", "MachineWake"].includes(this.typeOf(i)); }

  bodyOf(i) {
    const text = this.about.bodies[this.body[i]];
    return text                                            ? JSON.parse(text) :
        this.kindOf(i) === "Deliver" && this.cause[i] >= 0 ? this.bodyOf(this.cause[i]) :
                                                             null;
  }

  /** Messages in the order of their sending: where each began and ended, and whether it was lost. */
  readMessages() {
    const send = this.about.kinds.indexOf("Send");
    const deliver = this.about.kinds.indexOf("Deliver");
    const drop = this.about.kinds.indexOf("Drop");
    const ends = [];
    for (let i = 0; i < this.size; ++i)
      if ((this.kind[i] === deliver || this.kind[i] === drop) && this.cause[i] >= 0 &&
          this.kind[this.cause[i]] === send)
        ends.push(i);
    ends.sort((a, b) => this.cause[a] - this.cause[b]);
    const n = ends.length;
    this.messages = {
      size: n,
      end: Int32Array.from(ends),
      begin: new Int32Array(n),
      t0: new Float64Array(n),
      t1: new Float64Array(n),
      lost: new Uint8Array(n),
      style: new Uint8Array(n)
    };
    const m = this.messages;
    const travel = [];
    for (let k = 0; k < n; ++k) {
      const s = (m.begin[k] = this.cause[ends[k]]);
      m.t0[k] = this.t[s];
      m.t1[k] = this.t[ends[k]];
      m.lost[k] = this.kind[ends[k]] === drop;
      const style = this.about.has.packets ? styleOfPacket(this, s) : this.about.styles[this.type[s]];
      m.style[k] = this.isLie(ends[k]) || this.originalOf(this.p[s]) !== undefined ? LIE : style;
      if (!m.lost[k] && k % 16 === 0 && this.p[s] !== this.q[s]) travel.push(m.t1[k] - m.t0[k]);
    }
    travel.sort((a, b) => a - b);
    m.usual = travel[travel.length >> 1] || 1e6;
    m.longest = 0;
    for (let k = 0; k < n; ++k) {
      if (m.lost[k] && m.t1[k] === m.t0[k]) m.t1[k] += m.usual * 0.6;  // it would have arrived about then
      m.longest = Math.max(m.longest, m.t1[k] - m.t0[k]);
    }
    // Few are worth a line at every scale: lost ones, and those of a kind that is rare.
    m.notable = Int32Array.from({length: n}, (_, k) => k).filter((k) => m.lost[k] || m.style[k]);
    m.notableT0 = Float64Array.from(m.notable, (k) => m.t0[k]);
    this.ends = Array.from({length: this.about.processes}, () => []);
    for (let i = 0; i < this.size; ++i)
      if (this.kind[i] === deliver) this.ends[this.p[i]].push(this.t[i]);
    this.ends = this.ends.map((list) => Float64Array.from(list));
    this.losses = this.ends.map((_, p) => m.t0.filter((_, k) => m.lost[k] && this.q[m.begin[k]] === p));
  }

  readStates() {
    const {records, process, gaps} = this.about.states;
    this.changes = Array.from({length: this.about.processes}, () => ({records: [], at: [], from: [], until: []}));
    // After this record, each process has the state with which the window begins.
    this.beginning = this.about.window?.[0] > 0 && records.length ? records[0] - 1 : -1;
    gaps.process.forEach((p, i) => {
      this.changes[p].from.push(gaps.from[i]);
      this.changes[p].until.push(gaps.until[i]);
    });
    records.forEach((before, i) => {
      const changes = this.changes[process[i]];
      changes.records.push(before);
      changes.at.push(i);
    });
  }

  /**
   * Is the moment in the time of which the page has all messages?
   * @param {number} at
   */
  isInWindow(at) { return !this.about.window || (this.about.window[0] <= at && at <= this.about.window[1]); }

  /**
   * Does the page lack the state of the process after the step of record `i`? stateAt() then gives an older one.
   * @param {number} process
   * @param {number} i
   */
  lacksState(process, i) {
    if (i === this.beginning) return false;
    if (this.kindOf(i) === "Omitted" || !this.isInWindow(this.t[i])) return true;
    const {from, until} = this.changes[process];
    return this.stepEnd[i] < until[lowerBound(from, this.stepEnd[i] + 1) - 1];
  }

  /**
   * The state of a process after the step of record `i`, and the one before its last change. If `isAfterGap`, the
   * change is that of several steps, or of none.
   */
  stateAt(process, i) {
    const changes = this.changes[process];
    const {records} = changes;
    const last = lowerBound(records, this.stepEnd[i] + 1) - 1;
    if (last < 0) return null;
    const first = lowerBound(records, records[last]);  // a step can have several changes
    const [before, now] = this.stateTexts(changes, first, last);
    const isAfterGap = changes.until[lowerBound(changes.until, records[last])] === records[last];
    return {now: JSON.parse(now), before: before ? JSON.parse(before) : null, record: records[last] - 1, isAfterGap};
  }

  /** The state before change `first` and the one after change `last`. Now and then a change has the whole state. */
  stateTexts(changes, first, last) {
    const {keep, drop, text} = this.about.states;
    let whole = Math.max(0, first - 1);
    while (keep[changes.at[whole]] >= 0) --whole;
    let before = "";
    let now = "";
    for (let k = whole; k <= last; ++k) {
      const i = changes.at[k];
      if (k === first) before = now;
      now = keep[i] < 0 ? text[i] : now.slice(0, keep[i]) + text[i] + now.slice(keep[i] + drop[i]);
    }
    return [before, now];
  }

  /** The record, then its cause, then the cause of that. */
  why(i, limit = 4000) {
    const chain = [];
    for (; i >= 0 && chain.length < limit; i = this.cause[i]) chain.push(i);
    return chain;
  }

  /** Lamport's happened-before: do steps of processes and messages between them lead from event a to event b? */
  happenedBefore(a, b) {
    const since = new Map([[this.p[a], a]]);  // by process: its first event that can know of a
    for (let i = a + 1; i <= b; ++i) {
      const sent = this.kindOf(i) === "Deliver" ? this.cause[i] : -1;
      if (sent >= 0 && since.get(this.p[sent]) <= sent && !since.has(this.p[i])) since.set(this.p[i], i);
    }
    return a < b && since.has(this.p[b]);
  }

  lane(process, at) {
    return this.lanes.findLast((lane) => lane.process === process && lane.from <= at && at < lane.to);
  }

  /** The record of a process that is nearest to a moment. */
  nearest(process, at) {
    const list = this.byProcess[process];
    let low = 0;
    let high = list.length;
    while (low < high) {
      const mid = (low + high) >> 1;
      if (this.t[list[mid]] <= at) low = mid + 1;
      else high = mid;
    }
    return list[Math.max(0, low - 1)];
  }
}
