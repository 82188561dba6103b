/** @module-tag long */
import assert from "node:assert/strict";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "kafkajs";
import pg from "pg";
import postgres from "postgres";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type ProcessContext, type RunResult, type SimulationOptions, simulate } from "../../index.ts";

/** Far above the limit, which is between 200 and 4,000 rows, depending on the version of V8 and its compiler. */
const OVERFLOWING_ROWS = 10_000;

const TABLE = "CREATE TABLE t (n int)";
const QUICK = { seeds: 1, faults: false, durationMs: 100, stableMs: 100, settleMs: 5000 } as const;

async function connect({ postgresUrl }: Pick<ProcessContext, "postgresUrl">, options = {}) {
  const client = new pg.Client({ connectionString: postgresUrl, ...options }).on("error", () => {});
  await client.connect();
  return client;
}

const first = async (client: pg.Client, sql: string) => Object.values((await client.query(sql)).rows[0])[0];

/** Runs a function as a process, and resolves with its result for each seed. */
async function resultsOf(body: (context: ProcessContext) => unknown, options: Partial<SimulationOptions> = {}) {
  const results = new Map<number, unknown>();
  await simulate({
    ...QUICK,
    postgres: { setup: TABLE },
    processes: { app: async (context) => context.store.set("result", await body(context)) },
    check({ store, seed }) {
      assert.notEqual(store.get("result"), undefined);
      results.set(seed, store.get("result"));
    },
    ...options,
  });
  return [...results.values()];
}

const resultOf = async (...args: Parameters<typeof resultsOf>) => (await resultsOf(...args))[0];
const numbers = async ({ sql }: RunResult) => (await sql("SELECT n FROM t ORDER BY n")).map(({ n }) => n);

describe("PostgreSQL in a simulation", { timeout: 120_000 }, () => {
  test("derives time and random values from the seed, whatever ran before", async () => {
    const setup = 'CREATE EXTENSION "uuid-ossp"; CREATE EXTENSION pgcrypto; CREATE SEQUENCE s';
    const values = async (context: ProcessContext) => {
      const client = await connect(context);
      await client.query("CREATE TABLE later AS SELECT generate_series(1, 100000)");
      const sql = `SELECT random(), gen_random_uuid(), uuidv7(), uuid_generate_v4(), gen_random_bytes(8)::text,
        now()::date::text, nextval('s'), txid_current(), 'later'::regclass::oid`;
      return Object.values((await client.query(sql)).rows[0]);
    };
    const [one, two] = (await resultsOf(values, { seeds: [1, 2], postgres: { setup } })) as unknown[][];
    expect(await resultsOf(values, { seeds: [2, 1], postgres: { setup } })).toEqual([two, one]);
    expect(one!.map((value, index) => value === two![index])).toEqual([
      ...Array(5).fill(false),
      ...Array(4).fill(true),
    ]);
    expect(one!.slice(5, 7)).toEqual(["2023-11-14", "1"]);
  });

  test("lets pg_sleep take simulated time", async () => {
    const elapsedMs = await resultOf(async (context) => {
      const [client, startMs] = [await connect(context), Date.now()];
      await client.query("SELECT pg_sleep(2)");
      return Date.now() - startMs;
    });
    expect(elapsedMs).toBeCloseTo(2000, -2);
  });

  test("rolls back the open transaction of a process that dies, and keeps what it committed", async () => {
    async function app(context: ProcessContext) {
      const client = await connect(context);
      if ((await first(client, "SELECT count(*) FROM t")) !== "0") return client.query("INSERT INTO t VALUES (3)");
      await client.query("INSERT INTO t VALUES (1)");
      await client.query("BEGIN; INSERT INTO t VALUES (2)");
      return process.kill(process.pid, "SIGKILL");
    }
    const check = async (result: RunResult) => assert.deepEqual(await numbers(result), [1, 3]);
    await simulate({ ...QUICK, postgres: { setup: TABLE }, processes: { app }, check });
  });

  test("shows a check only committed rows, and does not let it write", async () => {
    async function app(context: ProcessContext) {
      const client = await connect(context);
      for (;;)
        await client
          .query("BEGIN; INSERT INTO t VALUES (1)")
          .then(() => sleep(300))
          .then(() => client.query("ROLLBACK"));
    }
    const seen: unknown[] = [];
    const check = async (result: RunResult) => {
      seen.push(...(await numbers(result)));
      await assert.rejects(result.sql("INSERT INTO t VALUES ($1)", [2]), /read-only/);
    };
    await simulate({ ...QUICK, postgres: { setup: TABLE }, processes: { app }, check });
    expect(seen).toEqual([]);
  });

  test("keeps prepared statements and settings apart", async () => {
    const result = await resultOf(async (context) => {
      const [one, two] = [await connect(context, { options: "-c search_path=a" }), await connect(context)];
      const named = async (client: pg.Client, text: string) => (await client.query({ name: "q", text })).rows[0].n;
      await one.query("SET app.tenant = 'x'; SET TIME ZONE 'Asia/Tokyo'");
      const before = [await named(one, "SELECT 1 AS n"), await named(two, "SELECT 2 AS n")];
      await two.query("DISCARD ALL");
      const show =
        "SELECT concat(current_setting('app.tenant', true), ' ', current_setting('timezone'), ' ', current_setting('search_path'))";
      return [...before, await named(one, "SELECT 1 AS n"), await first(two, show), await first(one, show)];
    });
    expect(result).toEqual([1, 2, 1, ' UTC "$user", public', "x Asia/Tokyo a"]);
  });

  test("grants an advisory lock to one connection, until it unlocks or closes", async () => {
    const result = await resultOf(async (context) => {
      const [one, two] = [await connect(context), await connect(context)];
      const tryLock = "SELECT pg_try_advisory_lock(7)";
      const events = [
        await first(one, tryLock),
        await first(two, tryLock),
        await first(two, "SELECT pg_advisory_unlock(7)"),
      ];
      const waiting = two.query("SELECT pg_advisory_lock($1)", [7]).then(() => events.push("locked"));
      await sleep(500);
      events.push(await first(one, "SELECT pg_advisory_unlock(7)"));
      await waiting;
      events.push(await first(one, "SELECT pg_try_advisory_xact_lock(7)"));
      await two.end();
      return [...events.slice(0, 3), ...events.slice(3, 5).sort(), events[5], await first(one, tryLock)];
    });
    expect(result).toEqual([true, false, false, "locked", true, false, true]);
  });

  test("keeps apart the settings that functions change, and the session's user", async () => {
    const setup = `CREATE ROLE bob; CREATE FUNCTION enter(id text) RETURNS text LANGUAGE sql
      AS $$ SELECT set_config('app.tenant', id, false) $$`;
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context), await connect(context)];
      await one.query("SELECT enter('a')");
      assert.equal(await first(two, "SELECT current_setting('app.tenant', true)"), "");
      await two.query("SET SESSION AUTHORIZATION bob");
      const show = "SELECT concat(current_user, ' ', current_setting('app.tenant', true))";
      return [await first(one, show), await first(two, show)];
    };
    expect(await resultOf(body, { postgres: { setup } })).toEqual(["postgres a", "bob "]);
  });

  test("fails runaway recursion and a deadlock of advisory locks", async () => {
    const codes = await resultOf(async (context) => {
      const [one, two] = [await connect(context), await connect(context)];
      const codeOf = (client: pg.Client, sql: string) =>
        client.query(sql).then(
          () => "ok",
          ({ code }) => code,
        );
      await one.query(`CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN f(); END $$;
        CREATE FUNCTION g() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO t VALUES (1); RETURN NEW; END $$;
        CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION g(); SELECT pg_advisory_lock(1)`);
      await two.query("SELECT pg_advisory_lock(2)");
      const waiting = codeOf(one, "SELECT pg_advisory_lock(3), pg_advisory_lock(2)");
      await sleep(50);
      const codes = [
        await codeOf(two, "SELECT pg_advisory_lock(1)"),
        await codeOf(two, "SELECT f()"),
        await codeOf(two, "INSERT INTO t VALUES (1)"),
      ];
      assert.equal(await codeOf(two, "BEGIN; SELECT; COMMIT; SELECT pg_advisory_lock(1)"), "55P03");
      await two.query("SELECT pg_advisory_unlock(2)");
      await waiting;
      await one.query("SELECT pg_advisory_unlock(3)");
      const nested = `SELECT ${Array(200).fill("1").join(" + ")}`;
      return [...codes, await first(two, "SELECT pg_try_advisory_lock(3)"), await first(two, nested)];
    });
    expect(codes).toEqual(["40P01", "54001", "54001", true, 200]);
  });

  test("keeps the locks of a statement while it waits, and does not repeat one that has released a lock", async () => {
    const result = await resultOf(async (context) => {
      const [one, two] = [await connect(context), await connect(context)];
      await two.query("SELECT pg_advisory_lock(2), pg_advisory_lock(3)");
      const waiting = one.query("SELECT pg_advisory_lock(1), pg_advisory_lock(2), pg_advisory_lock(3)");
      await sleep(50);
      const seen = [await first(two, "SELECT pg_try_advisory_lock(1)")];
      seen.push(await two.query("SELECT pg_advisory_unlock(2), pg_advisory_lock(1)").catch(({ code }) => code));
      await Promise.all([two.query("SELECT pg_advisory_unlock(3)"), waiting]);
      return [...seen, await first(one, "SELECT ARRAY[pg_advisory_unlock(1), pg_advisory_unlock(1)]")];
    });
    expect(result).toEqual([false, "55P03", [true, false]]);
  });

  test("fails a commit whose deferred trigger would wait for a lock", async () => {
    const setup = `${TABLE}; CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END $$;
      CREATE CONSTRAINT TRIGGER f AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION f()`;
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context), await connect(context)];
      await one.query("SELECT pg_advisory_lock(1)");
      await two.query("BEGIN; INSERT INTO t VALUES (1)");
      return two.query("COMMIT").catch(({ code }) => code);
    };
    expect(await resultOf(body, { postgres: { setup } })).toBe("55P03");
  });

  test("names a lock for which a process still waits when the check fails", async () => {
    const simulation = resultOf(async (context) => {
      for (;;) await (await connect(context)).query("SELECT pg_advisory_lock(1)");
    });
    await expect(simulation).rejects.toThrow(/app-1 was waiting for an advisory lock that app-1 held/);
  });

  test("delivers the notification of a chained commit if its connection then closes", async () => {
    const result = await resultOf(async (context) => {
      const [listener, sender] = [await connect(context), await connect(context)];
      await listener.query("LISTEN jobs");
      void sender.query("BEGIN; NOTIFY jobs, 'hello'; COMMIT AND CHAIN").then(() => sender.end());
      return (await once(listener, "notification"))[0].payload;
    });
    expect(result).toBe("hello");
  });

  test("keeps a privileged setting of a connection whose default role lacks the privilege", async () => {
    const body = async (context: ProcessContext) => {
      const client = await connect(context, { options: "-c role=bob" });
      await client.query("SET ROLE postgres; SET session_replication_role = replica; SET app.größe = 'x'");
      return first(client, "SELECT current_setting('session_replication_role') || current_setting('app.größe')");
    };
    expect(await resultOf(body, { postgres: { setup: "CREATE ROLE bob" } })).toBe("replicax");
  });

  test("holds the session for a transaction whose statements are read through cursors", async () => {
    const result = await resultOf(async (context) => {
      const [one, two] = [await connect(context), await connect(context)];
      const run = (text: string) => one.query({ text, rows: 10 } as pg.QueryConfig);
      await run("BEGIN");
      await Promise.all([two.query("INSERT INTO t VALUES (1)"), sleep(50).then(() => run("ROLLBACK"))]);
      return first(one, "SELECT count(*)::int FROM t");
    });
    expect(result).toBe(1);
  });

  test("gives a new connection the database's defaults, and its own notification before the result", async () => {
    const result = await resultOf(async (context) => {
      const [old, seen] = [await connect(context), [] as unknown[]];
      await old.query("ALTER DATABASE postgres SET search_path = app");
      const client = (await connect(context)).on("notification", ({ channel }) => seen.push(channel));
      for (const sql of ["LISTEN own", "NOTIFY own"]) await client.query(sql);
      return [...seen, await first(old, "SHOW search_path"), await first(client, "SHOW search_path")];
    });
    expect(result).toEqual(["own", '"$user", public', "app"]);
  });

  test("takes a lock in a condition before it evaluates the next one", async () => {
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context), await connect(context)];
      await one.query(
        "INSERT INTO t VALUES (1), (2); SELECT FROM t WHERE pg_try_advisory_lock(n::bigint) AND n + 0 = 2",
      );
      return first(two, "SELECT pg_try_advisory_lock(1)");
    };
    expect(await resultOf(body)).toBe(false);
  });

  test("lets a cursor over types wait for a transaction, and keeps apart what a failed block has set", async () => {
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context), await connect(context)];
      await one.query("DO $$ BEGIN SET search_path = x; COMMIT; PERFORM 1/0; END $$").catch(() => {});
      await one.query("BEGIN");
      const reading = two.query({ text: "SELECT FROM pg_type LIMIT 3", rows: 2 } as pg.QueryConfig);
      await sleep(50).then(() => one.query("COMMIT"));
      return [(await reading).rows.length, await first(two, "SHOW search_path"), await first(one, "SHOW search_path")];
    };
    expect(await resultOf(body)).toEqual([3, '"$user", public', "x"]);
  });

  test("does not show a row before its statement has ended", async () => {
    const isPast = await resultOf(async (context) => {
      const [one, two] = [await connect(context), await connect(context)];
      void one.query("CREATE TABLE slow AS SELECT clock_timestamp() AS at FROM pg_sleep(1)");
      await sleep(50);
      return first(two, "SELECT at <= now() FROM slow");
    });
    expect(isPast).toBe(true);
  });

  test("delivers a notification to its listeners only", async () => {
    const result = await resultOf(async (context) => {
      const [listener, sender] = [await connect(context), await connect(context)];
      sender.on("notification", () => assert.fail("the sender does not listen"));
      await listener.query('LISTEN "Jobs"');
      await sender.query("UNLISTEN *");
      void sender.query("SELECT pg_notify('Jobs', 'hello')");
      return (await once(listener, "notification"))[0].payload;
    });
    expect(result).toBe("hello");
  });

  test("serves the pipelines, transactions and errors of postgres.js", async () => {
    const result = await resultOf(async ({ postgresUrl }) => {
      const sql = postgres(postgresUrl, { max: 3 });
      await Promise.all([1, 2, 3, 4, 5, 6].map((n) => sql.begin((tx) => tx`INSERT INTO t VALUES (${n})`)));
      const queries = [sql`SELECT 1 / ${0}::int`, sql`SELECT nothing`, sql.unsafe("COPY t FROM STDIN")];
      const codes = await Promise.all(queries.map((query) => query.catch(({ code }) => code)));
      return [...codes, (await sql`SELECT sum(n)::int FROM t`)[0]!.sum];
    });
    expect(result).toEqual(["22012", "42703", "0A000", 21]);
  });

  test("responds to the type query that postgres.js sends on a second connection during a transaction", async () => {
    const setup = "CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE t (m mood)";
    const body = async ({ postgresUrl }: ProcessContext) => {
      const sql = postgres(postgresUrl, { max: 1 });
      await sql.begin((tx) => tx`INSERT INTO t VALUES (${"ok"}) RETURNING m`);
      return [...(await sql`SELECT array_agg(m) AS moods FROM t`)];
    };
    expect(await resultOf(body, { postgres: { setup } })).toEqual([{ moods: ["ok"] }]);
  });

  test("responds to a type query during a failed transaction, and hides uncommitted rows from it", async () => {
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context), await connect(context)];
      const query = { name: "types", text: "SELECT (TABLE t) AS n FROM pg_type LIMIT $1", values: [1] };
      const read = async () => (await two.query(query)).rows[0].n;
      await one.query("BEGIN; INSERT INTO t VALUES (1); SAVEPOINT a");
      const seen = [await read()];
      await one.query("SELECT 1/0").catch(() => {});
      seen.push(await read());
      await one.query("ROLLBACK TO a; COMMIT");
      return [...seen, await read()];
    };
    expect(await resultOf(body)).toEqual([null, null, 1]);
  });

  test("tells an emptied setting from one that is reset to the connection's default", async () => {
    const setup = "CREATE ROLE a; CREATE ROLE b; ALTER DATABASE template1 SET app.other = 'x'";
    const body = async (context: ProcessContext) => {
      const client = await connect(context, { options: "-c role=a -c app.tenant=x" });
      const seen = [];
      const emptying = ["SET app.tenant = ''", "SET app.note = 'reset all'", "SET ROLE NONE"];
      for (const sql of ["SET ROLE b", "RESET ROLE", ...emptying, "RESET ALL", "DISCARD ALL"]) {
        await client.query(sql);
        const settings = "current_user, current_setting('app.tenant'), current_setting('app.other', true)";
        seen.push(await first(client, `SELECT concat(${settings})`));
      }
      return seen;
    };
    expect(await resultOf(body, { postgres: { setup } })).toEqual([
      "bx",
      "ax",
      "a",
      "a",
      "postgres",
      "postgresx",
      "ax",
    ]);
  });

  test("keeps a prepared statement in another schema when a different connection discards its own", async () => {
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context, { options: "-c search_path=app" }), await connect(context)];
      const read = async () => (await one.query({ name: "a", text: "SELECT n FROM t" })).rows[0].n;
      const before = await read();
      for (const sql of ["ALTER TABLE app.t RENAME TO u", "DISCARD ALL"]) await two.query(sql);
      const code = await read().catch(({ code }) => code);
      await two.query("ALTER TABLE app.u RENAME TO t");
      return [before, code, await read()];
    };
    const setup = "CREATE SCHEMA app; CREATE TABLE app.t AS SELECT 1 AS n";
    expect(await resultOf(body, { postgres: { setup } })).toEqual([1, "42P01", 1]);
  });

  test("ends the run if a statement overflows PGlite's stack, in a process or in a check", async () => {
    const text = `SELECT FROM t WHERE (n, $1::int) IN (${Array.from({ length: OVERFLOWING_ROWS }, (_, n) => `(${n}, 1)`)})`;
    const body = async (context: ProcessContext) => (await (await connect(context)).query(text, [1])).rowCount;
    const crash = /PGlite crashed with RangeError.* in SELECT FROM t/;
    await expect(resultOf(body)).rejects.toThrow(crash);
    await expect(resultOf(() => 1, { check: ({ sql }) => sql(text, [1]).catch(() => {}) })).rejects.toThrow(crash);
  });

  test("reports the original failure if PGlite crashes while the faults are reduced", async () => {
    let runCount = 0;
    const rows = Array.from({ length: OVERFLOWING_ROWS }, (_, n) => `(${n}, 1)`);
    const simulation = resultOf(() => 1, {
      faults: ["brokerCrashes"],
      beforeRun: () => runCount++,
      async check({ sql }) {
        if (runCount > 1) await sql(`SELECT FROM t WHERE (n, n) IN (${rows})`);
        assert.fail("wrong");
      },
    });
    await expect(simulation).rejects.toThrow(/^Seed 1 failed the check: wrong/);
  });

  test("accepts a list of 200 row values with parameters, and an array of an enum in the check", async () => {
    const rows = Array.from({ length: 200 }, (_, n) => `(${n}, $1::mood)`);
    const postgres = { setup: "CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE t AS SELECT 7 AS n, 'ok'::mood AS m" };
    const body = async (context: ProcessContext) =>
      (await (await connect(context)).query(`SELECT n FROM t WHERE (n, m) IN (${rows})`, ["ok"])).rows[0].n;
    await resultsOf(body, {
      postgres,
      async check({ store, sql }) {
        expect([store.get("result"), await sql("SELECT n FROM t WHERE m = ANY($1)", [["ok"]])]).toEqual([
          7,
          [{ n: 7 }],
        ]);
      },
    });
  });

  test("runs the statements of a connection that closes while it waits for a lock, once the lock is free", async () => {
    const body = async (context: ProcessContext) => {
      const client = await connect(context);
      await client.query("SELECT pg_advisory_lock(1)");
      const sql = postgres(context.postgresUrl, { max: 1 });
      await sql`SELECT 1`;
      const pipeline = Promise.allSettled([sql`SELECT pg_advisory_lock(1)`, sql`INSERT INTO t VALUES (1)`]);
      await sleep(100);
      await Promise.all([sql.end({ timeout: 0 }), pipeline, sleep(100)]);
      const count = () => first(client, "SELECT count(*)::int FROM t");
      const before = await count();
      await client.query("SELECT pg_advisory_unlock(1)");
      return [before, await count(), await first(client, "SELECT pg_try_advisory_lock(1)")];
    };
    expect(await resultOf(body)).toEqual([0, 1, true]);
  });

  test("gives each transaction of a pipeline its own time", async () => {
    const body = async ({ postgresUrl }: ProcessContext) => {
      const sql = postgres(postgresUrl, { max: 1 });
      const results = await Promise.all(Array.from({ length: 50 }, () => sql`SELECT now()::text`));
      return new Set(results.map(([row]) => row!.now)).size;
    };
    expect(await resultOf(body)).toBe(50);
  });

  test("lets time pass in every kind of sleep, but not in EXPLAIN ANALYZE", async () => {
    const body = async (context: ProcessContext) => {
      const [client, startMs] = [await connect(context), Date.now()];
      await client.query("EXPLAIN ANALYZE SELECT generate_series(1, 5000)");
      await client.query("SELECT pg_sleep_for('1 s'), pg_sleep_until(now() + '2 s'), pg_sleep(-1), pg_sleep('NaN')");
      const elapsedMs = Date.now() - startMs;
      const until = "SELECT clock_timestamp() >= now() + '5 ms' FROM pg_sleep_until(now() + '5 ms')";
      for (let count = 0; count < 20; count++) assert.equal(await first(client, until), true);
      return Math.round(elapsedMs / 100);
    };
    expect(await resultOf(body)).toBe(20);
  });

  test("does not repeat a procedure that has committed before it waits for a lock", async () => {
    const setup = `${TABLE}; CREATE PROCEDURE p() LANGUAGE plpgsql
      AS $$ BEGIN INSERT INTO t VALUES (1); COMMIT; PERFORM pg_advisory_lock(1); END $$`;
    const body = async (context: ProcessContext) => {
      const [one, two] = [await connect(context), await connect(context)];
      await one.query("SELECT pg_advisory_lock(1)");
      return [await two.query("CALL p()").catch(({ code }) => code), await first(one, "SELECT count(*)::int FROM t")];
    };
    expect(await resultOf(body, { postgres: { setup } })).toEqual(["55P03", 1]);
  });

  test("shows the check rows and records of the same moment", async () => {
    const app = async (context: ProcessContext) => {
      const producer = new Kafka({ brokers: context.brokers, logLevel: 0 }).producer();
      const [client] = [await connect(context), await producer.connect()];
      for (;;) {
        await client.query("BEGIN").then(() => sleep(300));
        await producer.send({ topic: "out", messages: [{ value: "v" }] });
        await client.query("INSERT INTO t VALUES (1); COMMIT");
      }
    };
    const extraRows: number[] = [];
    await resultsOf(app, {
      topics: { out: {} },
      stableMs: 2000,
      processes: { app },
      check: async (result) => void extraRows.push((await numbers(result)).length - result.records("out").length),
    });
    expect(new Set(extraRows)).toEqual(new Set([0]));
  });

  test("finds a row by the timestamp that the check has read, in any time zone and date style", async () => {
    vi.stubEnv("TZ", "America/New_York");
    onTestFinished(() => void vi.unstubAllEnvs());
    await resultsOf(() => true, {
      postgres: {
        setup: `CREATE TABLE t AS SELECT '2020-01-21 12:00'::timestamp AS at;
          ALTER DATABASE postgres SET datestyle = 'SQL, DMY'`,
      },
      async check({ sql }) {
        const [row] = await sql("TABLE t");
        expect(await sql("SELECT FROM t WHERE at = $1", [row!.at])).toHaveLength(1);
        expect(await sql("SELECT FROM t WHERE at = ANY($1)", [[row!.at]])).toHaveLength(1);
      },
    });
  });

  test("runs the unnamed statement of a type query, not its predecessor, during a transaction", async () => {
    const body = async (context: ProcessContext) => {
      const sql = postgres(context.postgresUrl, { max: 1, prepare: false });
      await sql`SELECT ${23}::text AS old`;
      await (await connect(context)).query("BEGIN").finally(() => setTimeout(() => process.exit(0), 2000));
      return [...(await sql`SELECT typname FROM pg_type WHERE oid = ${23}`)];
    };
    expect(await resultOf(body)).toEqual([{ typname: "int4" }]);
  });

  test("warns if a failure may be due to waiting for the session", async () => {
    const body = async (context: ProcessContext) => {
      const [one, sql] = [await connect(context), postgres(context.postgresUrl, { max: 1 })];
      await sql`SELECT`;
      await one.query("BEGIN");
      await Promise.all([sql`SELECT ${1}::int`, sleep(500).then(() => one.query("COMMIT"))]);
    };
    await expect(resultOf(body)).rejects.toThrow(/Statements waited up to 0\.[56] s/);
  });

  test("loads a dump, applies the database's settings, and rejects a conversion", async () => {
    const setup =
      "\\restrict abc\nCREATE SCHEMA app; CREATE TABLE app.t (); ALTER DATABASE postgres SET search_path = app;";
    const body = async (context: ProcessContext) => {
      const client = await connect(context);
      const code = await client.query("SELECT convert_to('é', 'LATIN1')").catch(({ code }) => code);
      return [code, await first(client, "SELECT count(*) || to_tsvector('english', 'cats')::text FROM t")];
    };
    expect(await resultOf(body, { postgres: { setup } })).toEqual(["58P01", "0'cat':1"]);
  });

  test("lets a loop over a cursor write through another connection", async () => {
    const result = await resultOf(async ({ postgresUrl }) => {
      const sql = postgres(postgresUrl);
      const sizes: number[] = [];
      for (const count of [5, 4]) {
        for await (const rows of sql`SELECT generate_series(1, ${count}::int) AS n`.cursor(2)) {
          sizes.push(rows.length);
          for (const { n } of rows) await sql`INSERT INTO t VALUES (${n})`;
        }
      }
      return [sizes, (await sql`SELECT sum(n)::int FROM t`)[0]!.sum];
    });
    expect(result).toEqual([[2, 2, 1, 2, 2], 25]);
  });

  test("reports a transaction that waits for a second connection", async () => {
    const simulation = resultOf(async (context) => {
      await (await connect(context)).query("BEGIN; INSERT INTO t VALUES (1)");
      return (await connect(context)).query("SELECT 42");
    });
    await expect(simulation).rejects.toThrow(
      /app-1 waits for .* its own connections[\s\S]*SELECT 42[\s\S]*INSERT INTO t/,
    );
  });

  test.for([
    ["databaseErrors", /57014|40P01/, 0],
    ["databaseDisconnects", /ECONNRESET/, 0],
    ["databaseLostResponses", /ECONNRESET/, 1],
  ] as const)("%s fails a transaction with %s, of which %i rows remain", async ([kind, code, remaining]) => {
    const [error, count] = (await resultOf(
      async (context) => {
        const client = await connect(context);
        for (let n = 0; ; n++) {
          try {
            for (const sql of ["BEGIN", `INSERT INTO t VALUES (${n})`, "COMMIT"]) await client.query(sql);
          } catch (error) {
            await client.query("COMMIT").catch(() => {});
            for (;;) {
              const rows = await first(await connect(context), `SELECT count(*)::int FROM t WHERE n = ${n}`).catch(
                () => null,
              );
              if (rows !== null) return [(error as { code: string }).code, rows];
            }
          }
        }
      },
      { faults: [kind] },
    )) as unknown[];
    expect([error, count]).toEqual([expect.stringMatching(code), remaining]);
  });

  test("loses only the response of a statement that commits a change, whatever its text", async () => {
    const setup = `${TABLE}; CREATE FUNCTION f() RETURNS int LANGUAGE sql AS 'INSERT INTO t VALUES (1) RETURNING n';
      CREATE VIEW v AS SELECT f()`;
    const statements = ["DELETE FROM t WHERE false", "BEGIN; SELECT f(); SAVEPOINT a", "ROLLBACK", "TABLE v"];
    const body = async (context: ProcessContext) => {
      const client = await connect(context);
      for (;;) for (const sql of statements) if (!(await client.query(sql).catch(() => null))) return sql;
    };
    const options = { seeds: 4, postgres: { setup }, faults: ["databaseLostResponses"] } as const;
    expect(await resultsOf(body, options)).toEqual(Array(4).fill("TABLE v"));
  });

  test("commits a write that is read through a cursor before it loses the response", async () => {
    const app = async (context: ProcessContext) => {
      const client = await connect(context);
      const insert = { text: "INSERT INTO t VALUES (1) RETURNING n", rows: 10 };
      for (let count = 0; ; await context.store.set("count", count)) {
        if (!(await client.query(insert).catch(() => null))) return;
        count++;
      }
    };
    const check = async (result: RunResult) => {
      expect((await numbers(result)).length).toBeGreaterThan(result.store.get<number>("count") ?? 0);
    };
    await resultsOf(app, { faults: ["databaseLostResponses"], processes: { app }, check });
  });

  test("sends the statement before which a process is paused, although it destroys the socket", async () => {
    const app = async (context: ProcessContext) => {
      for (let n = 0; n < 40; n++) {
        const client = await connect(context);
        client.query(`INSERT INTO t VALUES (${n})`).catch(() => {});
        client.connection.stream.destroy();
      }
    };
    const check = async (result: RunResult) => assert.equal((await numbers(result)).length, 40);
    await resultsOf(app, { seeds: 3, faults: ["processPauses"], processes: { app }, check });
  });

  test("runs a setup function once, on a real port that needs the password", async () => {
    let calls = 0;
    async function setup({ postgresUrl }: { postgresUrl: string }) {
      calls++;
      await expect(connect({ postgresUrl: postgresUrl.replace(/:[\w-]+@/, ":wrong@") })).rejects.toThrow(/password/);
      const client = await connect({ postgresUrl });
      // The setup leaves it open. Other tests in this worker count the open sockets.
      onTestFinished(() => client.end());
      await client.query(`${TABLE}; INSERT INTO t VALUES (5); SET search_path = ''`);
    }
    const read = async (context: ProcessContext) => first(await connect(context), "DELETE FROM t RETURNING n");
    expect([await resultsOf(read, { seeds: 2, postgres: { setup } }), calls]).toEqual([[5, 5], 1]);
  });

  test.for([
    ["CREATE TABEL t", /postgres.setup failed: syntax error at or near "TABEL" in line 1/],
    [`BEGIN; ${TABLE}`, /left a transaction open/],
  ] as const)("rejects the setup %s", async ([setup, problem]) => {
    await expect(resultOf(() => 1, { postgres: { setup } })).rejects.toThrow(problem);
  });

  test("reports a setup that waits for its own advisory lock", async () => {
    async function setup(context: { postgresUrl: string }) {
      for (const client of [await connect(context), await connect(context)]) {
        onTestFinished(() => client.end());
        await client.query("SELECT pg_advisory_lock(1)");
      }
    }
    await expect(resultOf(() => 1, { postgres: { setup } })).rejects.toThrow(/the setup waits for a database lock/);
  });

  test("reports every statement of the holder's process that waits", async () => {
    const simulation = resultOf(async (context) => {
      const [holder, one, two] = [await connect(context), await connect(context), await connect(context)];
      await holder.query("BEGIN");
      await Promise.all([one.query("SELECT 'one'"), sleep(10).then(() => two.query("SELECT 'two'"))]);
    });
    await expect(simulation).rejects.toThrow(/statement: SELECT 'one'\s+A waiting statement: SELECT 'two'/);
  });

  test("reports a sleep that outlasts the run", async () => {
    const simulation = resultOf(async (context) => (await connect(context)).query("SELECT pg_sleep(86400)"));
    await expect(simulation).rejects.toThrow(/the check waits for a database statement of app-1[\s\S]*86400/);
  });

  test("ends a check that polls, by the signal or by a limit", async () => {
    const controller = new AbortController();
    const poll = async ({ sql }: RunResult) => {
      while ((await sql("TABLE t")).length === 0);
    };
    const check = (result: RunResult) => {
      setTimeout(() => controller.abort(new Error("too late")), 100);
      return poll(result);
    };
    await expect(resultOf(() => 1, { check, signal: controller.signal })).rejects.toThrow(/^too late$/);
    const retry = (result: RunResult): Promise<void> => poll(result).catch(() => retry(result));
    await expect(resultOf(() => 1, { check: retry })).rejects.toThrow(/the check was still running statements/);
  });

  test("keeps its clock with the process's after a setup that sleeps, and after many readings", async () => {
    const setup = "SELECT pg_sleep(5); CREATE TABLE t AS SELECT clock_timestamp() AS at, $$copy from stdin$$";
    const body = async (context: ProcessContext) => {
      const client = await connect(context);
      const isPast = await first(client, "SELECT at < now() FROM t");
      await client.query("SELECT max(clock_timestamp()) FROM generate_series(1, 100000)");
      return [isPast, Math.abs(Number(await first(client, "SELECT now()")) - Date.now()) < 10];
    };
    expect(await resultOf(body, { postgres: { setup } })).toEqual([true, true]);
  });

  test("databaseErrors does not undo the savepoint with which a query starts", async () => {
    const body = async (context: ProcessContext) => {
      const client = await connect(context);
      await client.query("BEGIN");
      for (let n = 0; n < 100; n++) {
        await client.query("SAVEPOINT s; INSERT INTO t VALUES (1)");
        await client.query("UPDATE t SET n = 2").catch(() => client.query("ROLLBACK TO s; INSERT INTO t VALUES (1)"));
      }
      return client.query("COMMIT").then(() => true);
    };
    await resultsOf(body, {
      seeds: 3,
      faults: ["databaseErrors"],
      check: async (result) => assert.equal((await numbers(result)).length, 100),
    });
  });

  test("databaseDelays holds up one statement, which then succeeds", async () => {
    const body = async (context: ProcessContext) => {
      const client = await connect(context);
      for (;;) {
        const startMs = Date.now();
        const { rowCount } = await client.query("INSERT INTO t VALUES (1)");
        if (Date.now() - startMs >= 200) return rowCount;
      }
    };
    expect(await resultOf(body, { faults: ["databaseDelays"] })).toBe(1);
  });

  test("ends an endless statement of the check", async () => {
    const endless = "DO $$ BEGIN LOOP END LOOP; END $$";
    await expect(resultOf(() => 1, { check: ({ sql }) => sql(endless).catch(() => {}) })).rejects.toThrow(
      /ran for more than 20 s/,
    );
  });
});
