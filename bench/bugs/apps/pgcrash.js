// Orders in PostgreSQL, with a transaction on a pooled client.
import {load, log, serve} from "./service.js";

const pool = new (load("pg").Pool)({host: "db", user: "postgres"}).on("error", log);
await pool.query("create table if not exists orders (id int)");
serve(
    async () => (await pool.query("select id from orders")).rows.map((/** @type {any} */ row) => row.id), async id => {
      const client = await pool.connect();
      try {
        await client.query("begin");
        await client.query("insert into orders values ($1)", [id]);
        await client.query("commit");
      } catch (error) {
        await client.query("rollback").catch(log);
        throw error;
      } finally {
        client.release();
      }
    });
