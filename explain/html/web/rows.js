// Which processes share a row of the pictures. Clients, the processes of a region, and many processes can be folded.
import {plural} from "./words.js";

const MOST_CLIENTS = 4;    // more of them begin folded
const MOST_MEMBERS = 12;   // more of them can be folded
const MOST_NOTABLE = 6;    // so many processes keep their rows when their group is folded
const CLIENT_ROW = 0.5;    // the height of a remote client's row, compared with that of a process
const LEAST_NOTABLE = 15;  // pixels: among many thin rows, that of a notable process has room for its name

/**
 * @typedef {{name: string, processes: number[], isFolded: boolean, isClients: boolean, region: string}} Group
 * @typedef {{processes: number[], group: Group | undefined, isShared: boolean, isNotable: boolean, y: number,
 *     height: number}} Row
 * @typedef {{rows: Row[], of: Row[]}} Layout `of` has the row of each process; `y` is the middle of a row
 */

/**
 * @param {import("./data.js").Run} run
 * @returns {{process: number, from: number, to: number}[]}
 */
const leadershipsOf = (run) => run.lanes.filter((/** @type {{what: string}} */ lane) => lane.what === "leader");

/**
 * The processes that a reader looks for first: those of a violation, leaders, and those that a fault has singled out.
 * @param {import("./data.js").Run} run
 */
function notableProcesses(run) {
  const leaders = leadershipsOf(run).sort((a, b) => (b.to - b.from) - (a.to - a.from));
  const all = [
    ...run.broken.slice(0, 2).map((/** @type {{record: number}} */ v) => run.p[v.record]),
    ...leaders.map(({process}) => process),
    ...run.about.bands.flatMap((/** @type {{hit: number[]}} */ band) => band.hit.length <= 3 ? band.hit : [])
  ];
  return new Set([...new Set(all)].filter((p) => p >= 0 && p < run.about.members).slice(0, MOST_NOTABLE));
}

export class Rows {
  /** @param {import("./data.js").Run} run */
  constructor(run) {
    const {processes, members, has, nouns, operations} = run.about;
    this.run = run;
    this.notable = notableProcesses(run);
    /** @type {string[]} by process; empty for a process in no region */
    this.regions = Array(processes).fill("");
    for (const [name, list] of run.about.regions ?? [])
      for (const p of list) this.regions[p] = name;

    const all = [...this.regions.keys()];
    const askers = new Set(has.clientProcesses ? operations.map((/** @type {number[]} */[ask]) => run.p[ask]) : []);
    const clients = all.filter((p) => p >= members || askers.has(p));
    const servers = all.filter((p) => p < members && !askers.has(p));
    // Without a leader the messages between all processes are the story, and a shared row would hide them.
    const isCrowded = servers.length > MOST_MEMBERS && leadershipsOf(run).length > 0;
    /** @type {Group[]} */
    const parts = [...new Set(servers.map((p) => this.regions[p]))].map((region) => {
      const own = servers.filter((p) => this.regions[p] === region);
      const name = region || plural(own.length, nouns.process, nouns.processes);
      return {name, processes: own, isFolded: isCrowded, isClients: false, region};
    });
    const name = plural(clients.length, "client");
    parts.push({name, processes: clients, isFolded: clients.length > MOST_CLIENTS, isClients: true, region: ""});
    /** The processes from top to bottom. */
    this.order = parts.flatMap((part) => part.processes);
    this.groups =
        parts.filter(({processes, isClients, region}) => processes.length > (isClients || region ? 1 : MOST_MEMBERS));
    this.groupOf = new Map(this.groups.flatMap((group) => group.processes.map((p) => [p, group])));
  }

  /** It changes when a group is folded or unfolded. */
  get key() { return this.groups.map((group) => Number(group.isFolded)).join(""); }

  /** @param {Group} group */
  toggle(group) { group.isFolded = !group.isFolded; }

  /** Folds all groups; if all are folded, unfolds them. */
  toggleAll() {
    const folds = this.groups.some((group) => !group.isFolded);
    for (const group of this.groups) group.isFolded = folds;
  }

  /**
   * The process that is `by` places below p, or the last one in that direction.
   * @param {number} p
   * @param {number} by
   */
  neighbour(p, by) { return this.order[this.order.indexOf(p) + by] ?? p; }

  /**
   * The rows, without places. In a folded group, notable processes and the chosen one keep their own rows. Clients do
   * not, because they are all alike.
   * @param {number} chosen
   * @param {number} count only processes below this number get a row
   * @returns {Row[]}
   */
  list(chosen, count = this.run.about.processes) {
    /** @type {Row[]} */
    const rows = [];
    const isNotable = (/** @type {number} */ p) => p === chosen || this.notable.has(p);
    const add = (/** @type {number[]} */ processes, /** @type {Group} */ group) => {
      const isShared = processes.length > 1;
      rows.push({processes, group, isShared, isNotable: isShared || isNotable(processes[0]), y: 0, height: 0});
    };
    /** @type {Map<Group, number[]>} */
    const shared = new Map();
    for (const p of this.order.filter((each) => each < count)) {
      const group = this.groupOf.get(p);
      if (!group?.isFolded || (!group.isClients && isNotable(p))) add([p], group);
      else if (shared.has(group)) shared.get(group).push(p);
      else shared.set(group, [p]);
      if (p === group?.processes.at(-1) && shared.has(group)) add(shared.get(group), group);
    }
    return rows;
  }

  /**
   * Divides a height among rows.
   * @param {Row[]} rows
   * @param {number} top
   * @param {number} height
   * @returns {Layout}
   */
  place(rows, top, height) {
    const {members} = this.run.about;
    /** @type {number[]} */
    const weights = rows.map(({processes: [p], isShared}) => p < members || isShared ? 1 : CLIENT_ROW);
    const reserved = rows.filter((row) => row.isNotable).length * LEAST_NOTABLE;
    const others = weights.reduce((sum, weight, i) => rows[i].isNotable ? sum : sum + weight, 0);
    if (rows.length * 12 > height && reserved < height * 0.8 && others > 0) {
      const least = (LEAST_NOTABLE * others) / (height - reserved);
      rows.forEach((row, i) => (weights[i] = Math.max(weights[i], row.isNotable ? least : 0)));
    }
    const unit = height / weights.reduce((sum, weight) => sum + weight, 0);
    /** @type {Row[]} */
    const of = [];
    rows.forEach((row, i) => {
      row.height = weights[i] * unit;
      row.y = top + row.height / 2;
      top += row.height;
      for (const p of row.processes) of[p] = row;
    });
    return {rows, of};
  }

  /**
   * "process 3", "100 clients" or "47 others".
   * @param {Row} row
   */
  nameOf({processes, group, isShared}) {
    if (!isShared) return this.run.nameOf(processes[0]);
    if (processes.length < group.processes.length) return plural(processes.length, "other");
    return group.region ? plural(processes.length, "process", "processes") : group.name;
  }

  /**
   * The region that all processes of the row are in; empty if there is none.
   * @param {Row} row
   */
  regionOf({processes}) {
    const region = this.regions[processes[0]];
    return processes.every((p) => this.regions[p] === region) ? region : "";
  }
}

/**
 * The row at a height, or the nearest one.
 * @param {Layout} layout
 * @param {number} y
 */
export const rowAt = ({rows}, y) => rows.find((row) => y < row.y + row.height / 2) ?? rows.at(-1);

/**
 * The group that a click on the names of the rows folds or unfolds: on the name of a shared row, or on the bracket of
 * an open group.
 * @param {Layout} layout
 * @param {number} x
 * @param {number} y
 */
export function groupAt(layout, x, y) {
  const row = rowAt(layout, y);
  return row.isShared || x < 14 ? row.group : undefined;
}
