// The order of the scenarios in `faultline serve`: a few to begin with, and then families.

/** @typedef {{file: string, title: string, text: string, port?: string, model?: string}} Listed */

/** The scenarios that come with Faultline and are good to begin with. */
const STARTERS = [
  ["first.json", "A broadcast reaches all survivors, although its sender crashes."],
  ["raft_partition.json", "The Raft leader is isolated. See how long clients wait for the next one."],
  ["outside/raft-forgets.json", "A disk loses its data, and Raft loses a write. See how a violation is shown."],
  ["questions/coordinator-dies.json", "The coordinator of two-phase commit crashes, and all others are blocked."],
  ["shopping-cart.json", "Replicas of a cart diverge in a partition, and converge after it."],
  ["two-faced-leader.json", "A Byzantine leader equivocates, and the others replace it."]
];

/** @type {[string, RegExp][]} the first pattern that fits the port of a scenario gives its family */
const FAMILIES = [
  ["Real programs", /^(Linux|NodeServices|MessageLogs|GrowingCounter|SignedCounter)|Service$/],
  ["Byzantine faults", /Byzantine|Authenticated/], ["Gossip", /^Probabilistic/],
  ["Group membership", /Membership|ViewSynchronous/], ["Links and transports", /Link$|^Transport$/],
  ["Broadcast", /Broadcast$/], ["Failure detectors and leaders", /Detector$|^LeaderElection$/],
  ["Registers", /Register$/], ["Consensus", /Consensus$|EpochChange$|Coin$/],
  ["Replicated logs and state machines", /^ReplicatedLog$|StateMachine$/],
  ["Transactions", /Commit$|^TransactionalBank$/], ["Replicated data and stores", /^Convergent|Store$/],
  ["Clocks and snapshots", /Clock$|Snapshot$/]
];

/** @type {Record<string, string>} the folders that come with Faultline */
const FOLDERS = {
  "questions/": "questions that engineers ask",
  "outside/": "what breaks when an assumption is dropped",
  "beyond/": "what an algorithm does not guarantee",
  "events/": "faults that wait for an event",
  "schedules/": "an adversary orders the messages"
};

/**
 * The scenarios to begin with, each with its line. There are none unless the folder has all of them, because a file of
 * a user can have the same name as one of ours.
 * @param {Listed[]} scenarios
 * @returns {{starters: Listed[], root: string}} `root` is the folder that has them
 */
export function findStarters(scenarios) {
  const root = scenarios.find(({file}) => file.endsWith(STARTERS[2][0]))?.file.slice(0, -STARTERS[2][0].length) ?? "";
  const found = STARTERS.map(([name]) => scenarios.find(({file}) => file === root + name));
  if (!found.every(Boolean)) return {starters: [], root: ""};
  return {starters: found.map((scenario, i) => ({...scenario, text: STARTERS[i][1]})), root};
}

/**
 * A port of a user that fits no pattern is a family of its own.
 * @param {Listed} scenario
 */
function familyOf({port = "", model = ""}) {
  if (model.includes("arbitrary")) return "Byzantine faults";
  return FAMILIES.find(([, pattern]) => pattern.test(port))?.[0] ?? (port || "Others");
}

/**
 * The scenarios of the top folder by family, and then the other folders.
 * @param {Listed[]} scenarios
 * @returns {[string, Listed[]][]}
 */
export function groupScenarios(scenarios) {
  const {starters, root} = findStarters(scenarios);
  /** @type {Map<string, Listed[]>[]} */
  const [families, folders] = [new Map(), new Map()];
  for (const scenario of scenarios) {
    const folder = scenario.file.slice(0, scenario.file.lastIndexOf("/") + 1);
    const about = starters.length && folder.startsWith(root) && FOLDERS[folder.slice(root.length)];
    const groups = folder === root ? families : folders;
    const name = folder === root ? familyOf(scenario) : about ? `${folder}: ${about}` : folder || "./";
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name).push(scenario);
  }
  const byName =
      [...families].sort(([a], [b]) => Number(a === "Others") - Number(b === "Others") || a.localeCompare(b));
  return [...byName, ...folders];
}
