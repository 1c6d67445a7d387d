// Orders in PostgreSQL, with Kysely's controlled transactions and the default pool of ten.
import {load, log, serve} from "./service.js";

const {Kysely, PostgresDialect, sql} = load("kysely");
const pool = new (load("pg").Pool)({host: "db", user: "postgres"});
pool.on("error", log).on("connect", (/** @type {any} */ client) => client.on("error", log));
const db = new Kysely({dialect: new PostgresDialect({pool})});
await sql`create table if not exists orders (id int)`.execute(db);
serve(
    async () => (await db.selectFrom("orders").select("id").execute()).map((/** @type {any} */ row) => row.id),
    async id => {
      const transaction = await db.startTransaction().execute();
      try {
        await transaction.insertInto("orders").values({id}).execute();
        await transaction.commit().execute();
      } catch (error) {
        await transaction.rollback().execute();
        throw error;
      }
    });
