/** @module-tag long */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import postgres from "postgres";
import { describe, expect, test } from "vitest";
import { atLeastOnce, type ProcessContext, type RunResult, type SimulationOptions, simulate } from "../../index.ts";

const QUICK = { seeds: 1, faults: false, durationMs: 100, stableMs: 100, settleMs: 5000 } as const;
const TABLE = "CREATE TABLE t (n int)";

async function connect(options: pg.ClientConfig) {
  const client = new pg.Client({ host: "postgres", user: "app", password: "secret", ...options }).on("error", () => {});
  await client.connect();
  return client;
}

describe("the databases of a simulation", { timeout: 240_000 }, () => {
  test("accept any user, password and name, and lead to the default database", async () => {
    async function app() {
      await (await connect({ database: "shop" })).query("INSERT INTO t VALUES (1)");
      await (await connect({ password: undefined })).query("INSERT INTO t VALUES (2)");
      await postgres("postgres://other:wrong@postgres/x?sslmode=prefer")`INSERT INTO t VALUES (3)`;
    }
    const check = async ({ sql }: RunResult) => assert.equal((await sql("TABLE t")).length, 3);
    await simulate({ ...QUICK, postgres: { setup: TABLE }, processes: { app }, check });
  });

  test("keep tables of the same name apart, and undo the migrations of each run", async () => {
    const service = (name: string, options: pg.ClientConfig) => async () => {
      const client = await connect(options);
      await client.query("SELECT pg_advisory_lock(1)");
      await client.query(`BEGIN; CREATE EXTENSION "uuid-ossp"; CREATE TYPE state AS ENUM ('new');
        CREATE TABLE "public"."orders" (id uuid DEFAULT uuid_generate_v4(), owner text); COMMIT`);
      await client.query("CREATE INDEX CONCURRENTLY ON orders (owner)");
      await client.query("INSERT INTO public.orders (owner) VALUES ($1)", [name]);
    };
    const { runs } = await simulate({
      ...QUICK,
      seeds: 2,
      postgres: { databases: { orders: { setup: TABLE }, billing: {} } },
      processes: {
        orders: service("orders", { database: "orders" }),
        billing: service("billing", { user: "billing" }),
        other: service("other", { database: "undeclared" }),
      },
      async check({ sql, database }) {
        const readers = [database("orders").sql, database("billing").sql, sql];
        const rows = (await Promise.all(readers.map((read) => read("TABLE orders")))).flat();
        expect(rows.map(({ owner }) => owner)).toEqual(["orders", "billing", "other"]);
        expect(new Set(rows.map(({ id }) => id)).size).toBe(3);
        await database("orders").sql("TABLE t");
        await expect(sql("TABLE t")).rejects.toThrow(/does not exist/);
        expect(() => database("order")).toThrow("database order is not in postgres.databases, which has: orders, b");
      },
    });
    expect(runs.flatMap(({ errors }) => errors)).toEqual([]);
  });

  test.for([
    ["uses one database during its transactions in another", true],
    ["always has a transaction open in each database", false],
  ] as const)("are checked although the service %s", async ([, isNested]) => {
    const loop = (database: string, durationMs: number) => async () => {
      const [own, other] = [await connect({ database }), await connect({})];
      for (;;) {
        await own.query("COMMIT; BEGIN; INSERT INTO t VALUES (1)");
        await sleep(durationMs);
        if (isNested) await other.query("INSERT INTO t VALUES (1)");
        await own.query("COMMIT");
      }
    };
    await simulate({
      ...QUICK,
      settleMs: 60_000,
      postgres: { setup: TABLE, databases: { orders: { setup: TABLE } } },
      processes: { orders: loop("orders", 700), ...(!isNested && { other: loop("other", 900) }) },
      check: async ({ sql }) => assert.notEqual((await sql("TABLE t")).length, 0),
    });
  });

  test("provide the inputs of a check, whose report shows the statements that mention the id", async () => {
    async function app({ store }: ProcessContext) {
      const client = await connect({});
      for (const item of ["tea", "jam"])
        await client.query("INSERT INTO orders (item) VALUES ($1) RETURNING id", [item]);
      await store.set("1", "sent");
    }
    const simulation = simulate({
      ...QUICK,
      postgres: { setup: "CREATE TABLE orders (id serial, item text)" },
      processes: { app },
      check: async ({ sql, store }) =>
        atLeastOnce(await sql("TABLE orders"), store.entries(), { id: (row) => row.id, outputId: ({ key }) => key }),
    });
    await expect(simulation).rejects.toThrow(
      /What happened to input 2:\n.* runs INSERT INTO orders .*\[jam\]: 1 row\n\n/,
    );
  });

  test.for([
    [{ orders: { setup: "CREATE TABEL t" } }, "postgres.databases.orders.setup failed: syntax error"],
    [{ orders: { setup: "./schema.sql" } }, "postgres.databases.orders.setup must be SQL text, not a path"],
    [{ orders: TABLE }, "postgres.databases.orders must be an object with setup"],
    [{ postgres: {} }, "move its setup to postgres.setup"],
    [["orders"], "postgres.databases must be an object"],
  ] as const)("cannot be declared as %j", async ([databases, problem]) => {
    const options = { ...QUICK, postgres: { databases }, processes: { app() {} }, check() {} };
    await expect(async () => simulate(options as SimulationOptions)).rejects.toThrow(problem);
  });
});
