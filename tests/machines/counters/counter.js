// counter.js BUG: a RESP counter with one of the bugs that tests/machines/saved_failures describes.
/* global require, process */
const fs = require("fs");
const net = require("net");
const {setTimeout: sleep} = require("timers/promises");

const FIXED = 0;
const STARTUP_MS = 0;
const mode = process.argv[2];
const bug = FIXED ? "" : mode;
const file = fs.openSync("counter", fs.constants.O_RDWR | fs.constants.O_CREAT);
let value = Number(fs.readFileSync(file, "utf8")) || 0;
let lockedAt = 0;

async function lock() {
  while (lockedAt && bug !== "race" && !(bug === "lease" && Date.now() - lockedAt > 30)) await sleep(2);
  lockedAt = Date.now();
}

function store(total) {
  if (bug === "truncate") {
    fs.ftruncateSync(file);
    fs.fsyncSync(file);
  }
  fs.writeSync(file, String(total).padStart(8), 0);
  if (bug !== "unsynced") fs.fsyncSync(file);
}

async function respond(peer, request) {
  await lock();
  const total = value + (request.startsWith("*3") ? Number(request.slice(-3)) : 0);
  if (mode === "race") {
    await fs.promises.stat(".");
  } else if (mode === "lease") {
    await sleep(1);
    await sleep(1);
  } else {
    store(bug === "behind" ? value : total);
  }
  // The lost update is the planted bug.
  value = total;
  lockedAt = 0;
  peer.write(`:${total}\r\n`);
}

const server = net.createServer((peer) => {
  peer.on("data", (request) => respond(peer, String(request))).on("error", () => peer.destroy());
});
setTimeout(() => server.listen(6379, "0.0.0.0"), STARTUP_MS);
