import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { kindOf, maySet, readsTypes, subscriptionsOf, writersAmong } from "./sql-text.ts";

const WRITERS = writersAmong([
  ["Pay", "SELECT charge(1)"],
  ["charge", "BEGIN INSERT INTO t VALUES (1); END"],
  ["highest", "DECLARE m int; BEGIN SELECT max(n) INTO m FROM t; RETURN m; END"],
  ["total", "SELECT sum(n) FROM t"],
]);

test.for([
  ['SELECT "Pay"(n), extract(epoch FROM now()) FROM t', "write"],
  ["SELECT total()", "read"],
  ["SELECT E'can\\'t'; INSERT INTO t VALUES ('a')", "write"],
  ["SELECT $a$it's$a$, $1; INSERT INTO t VALUES ('a')", "write"],
  ["DO $$ BEGIN DELETE FROM t; END $$", "write"],
  ["WITH due AS (SELECT 1) UPDATE t SET n = 1", "write"],
  ["EXECUTE charge_order", "write"],
  ["SELECT charge($1)", "write"],
  ["SELECT * FROM billing.charge($1)", "write"],
  ["SELECT count(*) FROM t WHERE note = 'insert' FOR UPDATE", "read"],
  ["SELECT * FROM generate_series(1, 3)", "read"],
  ["SELECT * INTO archive FROM t", "write"],
  ["CREATE TABLE archive AS SELECT * FROM t", "write"],
  ["EXPLAIN ANALYZE CREATE MATERIALIZED VIEW v AS TABLE t", "write"],
  ["REFRESH MATERIALIZED VIEW v", "write"],
  ["BEGIN; ALTER TABLE t ADD m int", "write"],
  ["DO $$ BEGIN DROP TABLE t; END $$", "write"],
  ["GRANT SELECT ON t TO app", "write"],
  ["COMMENT ON TABLE t IS 'a'", "write"],
  ["SELECT setval('s', 1)", "write"],
  ["DO $$ DECLARE m int; BEGIN SELECT n INTO m FROM t; END $$", "read"],
  ["SELECT highest()", "read"],
  ["SELECT 'into', \"create\", created_at, refresh, drop FROM t JOIN comment ON true", "read"],
  ["/* delete */ COMMIT", "commit"],
  ["ROLLBACK TO SAVEPOINT a", "savepoint"],
  ["; BEGIN", "begin"],
] as const)("%s is a %s", ([sql, kind]) => expect(kindOf(sql, WRITERS)).toBe(kind));

test.for([
  ["select t.oid from pg_catalog.pg_type t join pg_catalog.pg_namespace n on true", true],
  ["DO $$ BEGIN IF EXISTS (SELECT FROM pg_type) THEN CREATE TYPE a AS ENUM (); END IF; END $$", false],
  ["SELECT (SELECT count(*) FROM t) FROM pg_type", false],
  ["SELECT * FROM pg_type a, t", false],
  ["SELECT pg_try_advisory_lock(1) FROM pg_type", false],
  ["SELECT FROM pg_type; COMMIT", false],
] as const)("%s need not wait for a transaction: %s", ([sql, expected]) => expect(readsTypes(sql)).toBe(expected));

test("finds no channel in a comment", () => {
  expect(subscriptionsOf("-- start to listen\nLISTEN k")).toEqual([{ listens: true, channel: "k" }]);
});

test("reads a string of 10 MB", () => {
  expect(kindOf(`SELECT '${"x".repeat(1e7)}'`, WRITERS)).toBe("read");
});

test("reads a string of 10 MB after V8 has stopped optimizing regular expressions", () => {
  const program = `
    const { kindOf, settingNamesIn } = await import(process.argv[1]);
    const sql = "SELECT '" + "x".repeat(1e7) + "'";
    console.log(kindOf(sql, new Set(["write"])), settingNamesIn(sql).length);`;
  const flags = ["--no-regexp-optimization", "--input-type=module"];
  const args = [...flags, "-e", program, new URL("./sql-text.ts", import.meta.url).href];
  expect(execFileSync(process.execPath, args, { encoding: "utf8" })).toBe("read 0\n");
});

test("finds channels with any letters", () => {
  expect(subscriptionsOf('LISTEN événement; UNLISTEN"A"').map(({ channel }) => channel)).toEqual(["événement", "A"]);
  expect(subscriptionsOf(`LISTEN ${"É".repeat(40)}`)[0]!.channel).toBe("É".repeat(31));
});

test.for([
  ["BEGIN UPDATE t AS a SET n = 1; INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET n = 2; END", false],
  ["BEGIN -- update path\nSET search_path = a; END", true],
  ["BEGIN EXECUTE $f$SET ROLE a$f$; END", true],
  ["SELECT '--', set_config('a.b', '', false)", true],
] as const)("%s may change a setting: %s", ([source, expected]) => expect(maySet(source)).toBe(expected));
