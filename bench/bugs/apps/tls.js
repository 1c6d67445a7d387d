// A balance in Redis behind TLS, with the defaults of ioredis. The program never retries.
import {load, log, serve} from "./service.js";

const redis = new (load("ioredis"))({host: "db", tls: {rejectUnauthorized: false}}).on("error", log);
serve(async () => Number(await redis.get("balance")), amount => redis.incrby("balance", amount));
