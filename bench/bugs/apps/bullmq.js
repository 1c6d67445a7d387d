// bullmq.js api|worker: an API that enqueues jobs, or their worker.
import {load, log, process, serve} from "./service.js";

const {Queue, Worker} = load("bullmq");
const connection = {
  host: "db"
};
const store = new (load("ioredis"))(connection).on("error", log);
if (process.argv[2] === "worker") {
  const options = {connection, lockDuration: 3000, stalledInterval: 3000, maxStalledCount: 9};
  const worker = new Worker("jobs", (/** @type {any} */ job) => store.sadd("done", job.data.n), options);
  worker.on("error", log);
  process.on("SIGTERM", () => worker.close().then(() => process.exit()));
} else {
  const queue = new Queue("jobs", {connection}).on("error", log);
  serve(async path => (await store.smembers(path.slice(1))).map(Number), async n => {
    await queue.add("work", {n}, {attempts: 5});
    await store.sadd("jobs", n);
  });
}
