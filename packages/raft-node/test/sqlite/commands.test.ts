import { readdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync, StatementSync } from "node:sqlite";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { CommandRejection } from "../../src/index.ts";
import type { SqlResult, SqlTransaction } from "../../src/sqlite/index.ts";
import { fill, Rig, temporaryDirectory } from "./rig.ts";

type Script = (db: SqlTransaction) => unknown;

function withTable(): Rig {
  const rig = new Rig();
  rig.apply("CREATE TABLE t (id INTEGER PRIMARY KEY, a UNIQUE)");
  return rig;
}

function scripted(): Rig<Script, unknown> {
  const rig = new Rig<Script, unknown>({ apply: (db, script) => script(db) });
  rig.apply((db) => db.run("CREATE TABLE t (a UNIQUE)"));
  return rig;
}

describe("results", () => {
  test("describe each statement of a transaction", () => {
    expect(
      withTable().apply([
        { sql: "INSERT INTO t (a) VALUES (?), (?) RETURNING id", params: ["x", "y"] },
        { sql: "WITH c AS (SELECT :a) UPDATE t SET a = (SELECT * FROM c) WHERE id = $id", params: { a: "z", $id: 1 } },
        "WITH c AS (SELECT replace(a, 'z', 'w') AS a FROM t WHERE id = 1) SELECT * FROM c",
      ]),
    ).toStrictEqual([
      { changes: 2, lastInsertRowid: 2, rows: [{ id: 1 }, { id: 2 }] },
      { changes: 1, lastInsertRowid: 2, rows: [] },
      { changes: 0, lastInsertRowid: 2, rows: [{ a: "w" }] },
    ]);
  });

  test("do not depend on earlier commands or on a restart", () => {
    const rig = withTable();
    rig.apply("INSERT INTO t VALUES (7, 1), (8, 2)", "request");
    const sql = "SELECT last_insert_rowid() AS id, changes() AS count";
    const expected = { changes: 0, lastInsertRowid: 0, rows: [{ id: 0, count: 0 }] };
    expect(rig.apply(sql)).toEqual(expected);
    rig.restart();
    expect(rig.apply(sql)).toEqual(expected);
  });

  test("keep large integers, blobs and the types of numbers", () => {
    const rig = withTable();
    const values = [
      2n ** 63n - 1n,
      -(2n ** 63n),
      2 ** 53 - 1,
      0.1,
      Buffer.from([0, 255]),
      Buffer.alloc(0),
      "a\0é",
      null,
    ];
    for (const value of values) rig.apply({ sql: "INSERT INTO t (a) VALUES (?)", params: [value] });
    expect(rig.machine.query("SELECT a FROM t ORDER BY id")).toStrictEqual(values.map((a) => ({ a })));
    expect(rig.apply({ sql: "INSERT INTO t VALUES (?, 1)", params: [2n ** 60n] }).lastInsertRowid).toBe(2n ** 60n);
    expect(rig.machine.query("SELECT ?1 || '' AS a, ?2 AS b", [1, true])).toEqual([{ a: "1", b: 1 }]);
  });

  test("follow a change of the schema", () => {
    const rig = withTable();
    const both = (): unknown[] => [rig.apply("SELECT * FROM t").rows, rig.machine.query("SELECT * FROM t")];
    rig.apply("INSERT INTO t VALUES (1, 2)");
    both();
    rig.fail("ALTER TABLE t ADD b; SELECT * FROM t; SELECT * FROM missing");
    expect(both()).toEqual(Array(2).fill([{ id: 1, a: 2 }]));
    rig.apply("ALTER TABLE t ADD c DEFAULT 3");
    expect(both()).toEqual(Array(2).fill([{ id: 1, a: 2, c: 3 }]));
  });
});

test("a script runs all of its statements", () => {
  const { rows } = withTable().apply(`
    ; -- a comment; with a semicolon and a ?
    CREATE TABLE "x;y" ([a;b]); /* ; */
    create trigger copy after insert on t begin
      INSERT INTO "x;y" VALUES (CASE WHEN 1 THEN new.a END); SELECT CASE WHEN 1 THEN 2 END;
    end;
    INSERT INTO t (a) VALUES ('it''s; :fine?');;
    SELECT [a;b] AS a$b FROM "x;y"; -- the end`);
  expect(rows).toEqual([{ a$b: "it's; :fine?" }]);
});

test.each<[unknown, string, RegExp]>([
  ["SELEC 1", "SQLITE_ERROR", /syntax error/],
  ["SELECT 'open", "SQLITE_ERROR", /unrecognized token/],
  ["SELECT abs(-9223372036854775808)", "SQLITE_ERROR", /overflow/],
  ["SELECT zeroblob(600000000)", "SQLITE_TOOBIG", /too big/],
  ["INSERT INTO t (a) VALUES (1)", "SQLITE_CONSTRAINT_UNIQUE", /t\.a/],
  ["INSERT OR ROLLBACK INTO t (a) VALUES (1)", "SQLITE_CONSTRAINT_UNIQUE", /t\.a/],
  ["INSERT OR FAIL INTO t (a) VALUES (2), (1)", "SQLITE_CONSTRAINT_UNIQUE", /t\.a/],
  ["INSERT INTO t VALUES ('x', 2)", "SQLITE_MISMATCH", /mismatch/],
  [
    "CREATE TABLE c (p REFERENCES t DEFERRABLE INITIALLY DEFERRED); INSERT INTO c VALUES (9)",
    "SQLITE_CONSTRAINT_FOREIGNKEY",
    /FOREIGN KEY/,
  ],
  [{ sql: "SELECT ?, ?", params: [1] }, "SQLITE_RANGE", /has 2 parameters/],
  [{ sql: "SELECT ?", params: [1, 2] }, "SQLITE_RANGE", /has 2 values/],
  [{ sql: "SELECT ?", params: "a" }, "SQLITE_RANGE", /must be an array/],
  [{ sql: "SELECT ?", params: [new Date(0)] }, "SQLITE_RANGE", /parameter 1 must be/],
  [{ sql: "SELECT ?", params: [2n ** 63n] }, "SQLITE_RANGE", /64-bit/],
  [{ sql: "SELECT :a", params: {} }, "SQLITE_RANGE", /:a must be .* not undefined/],
  [{ sql: "SELECT :a", params: [1] }, "SQLITE_RANGE", /must be an object/],
  [{ sql: "SELECT :a", params: { a: 1, b: 2 } }, "SQLITE_RANGE", /no parameter 'b'/],
  [{ sql: "SELECT :a::b", params: { a: 1, b: 2 } }, "SQLITE_RANGE", /parameter/],
  [{ sql: "SELECT $a(b)", params: { a: 1 } }, "SQLITE_MISUSE", /parameter/],
  [{ sql: "SELECT ?; SELECT ?", params: [1] }, "SQLITE_RANGE", /single statement/],
  [{ sql: "SELECT 1", parameters: [] }, "SQLITE_MISUSE", /a command must be/],
  [null, "SQLITE_MISUSE", /a command must be/],
  [["SELECT 1"], "SQLITE_MISUSE", /a command must be/],
  [" -- nothing", "SQLITE_MISUSE", /no statement/],
  ["SELECT 1\0; DELETE FROM t", "SQLITE_MISUSE", /NUL/],
])("%o is rolled back and rejected with %s", (statement, code, message) => {
  const rig = withTable();
  const error = rig.fail(["INSERT INTO t (a) VALUES (1)", statement]);
  expect(error).toBeInstanceOf(CommandRejection);
  expect(error).toMatchObject({ code, message: expect.stringMatching(message) });
  expect(rig.machine.query("SELECT * FROM t")).toEqual([]);
  expect(rig.machine.storedPosition()).toBe("at 2");
});

test.each([
  ...["random()", "RandomBlob(4)", "CURRENT_TIMESTAMP", "current_date", "total_changes()", "sqlite_version()"]
    .concat("date()", "datetime('NOW')", "strftime('%s')", "unixepoch('subsec')", "julianday('n' || 'ow')")
    .concat("time(x'6e6f77')", "date('now' || char(0))", "timediff('2020-01-01', 'now')")
    .concat("datetime(0, 'unixepoch', 'localtime')", "datetime('2020-01-01', 'utc')", "fts3_tokenizer('simple')")
    .map((expression) => `INSERT INTO t (a) VALUES (${expression})`),
  ...["CREATE TABLE d (a DEFAULT CURRENT_TIMESTAMP)", "CREATE TABLE d (a DEFAULT (random()))"],
  "CREATE TABLE d (a, b DEFAULT (unixepoch())); INSERT INTO d (a) VALUES (1)",
  "CREATE TRIGGER r AFTER INSERT ON t BEGIN SELECT random(); END; INSERT INTO t (a) VALUES (1)",
  "CREATE VIEW v AS SELECT date('now'); SELECT * FROM v",
  ...["CREATE TEMP TABLE x (a)", "CREATE TABLE temp.x (a)", "CREATE TEMP VIEW x AS SELECT 1"],
  ...["CREATE TRIGGER temp.x AFTER INSERT ON t BEGIN SELECT 1; END", "CREATE VIRTUAL TABLE temp.x USING fts5(a)"],
  ...["PRAGMA cache_spill = OFF", "PRAGMA writable_schema = ON", "PRAGMA page_size", "PRAGMA data_version"],
  ...["SELECT * FROM pragma_page_count", "SELECT count(*) FROM Pragma_Data_Version", "SELECT count(*) FROM dbstat"],
  ...["CREATE VIRTUAL TABLE x USING dbstat", "ANALYZE", "EXPLAIN SELECT 1", "BEGIN", "COMMIT", "END", "ROLLBACK"],
  ...["ATTACH 'DIRECTORY/other.db' AS other", "VACUUM", "/**/ vacuum INTO 'DIRECTORY/other.db'"],
  ...["SELECT count(*) FROM _raft_results", "DELETE FROM _RAFT_POSITION", "DROP TABLE _raft_results"],
  ...["CREATE TABLE x (a REFERENCES _raft_position)", "CREATE INDEX x ON _raft_results (total)"],
  "CREATE TRIGGER x AFTER INSERT ON '_raft_position' BEGIN SELECT 1; END",
  "INSERT INTO t VALUES (9223372036854775807, 1)",
])("%s is not allowed", (sql) => {
  const rig = withTable();
  const directory = dirname(rig.path);
  const error = rig.fail(sql.replace("DIRECTORY", directory));
  expect(error).toBeInstanceOf(CommandRejection);
  expect(error).toMatchObject({ code: "SQLITE_AUTH", message: expect.not.stringMatching(/not authorized/) });
  expect(readdirSync(directory)).not.toContain("other.db");
  expect(rig.apply("INSERT INTO t (a) VALUES (1)").lastInsertRowid).toBe(1);
});

test.each([
  ["CREATE TABLE d (a DEFAULT (unixepoch()))", "INSERT INTO d DEFAULT VALUES"],
  ["CREATE TRIGGER r AFTER INSERT ON t BEGIN SELECT random(); END", "INSERT INTO t (a) VALUES (1)"],
  ["CREATE VIEW v AS SELECT random()", "SELECT * FROM v"],
])("%s is rejected only when a command uses it", (create, use) => {
  const rig = withTable();
  rig.apply(create);
  expect(rig.fail(use)).toMatchObject({ code: "SQLITE_AUTH" });
});

test("the defaults of an existing database cannot read the clock", () => {
  const path = `${temporaryDirectory()}/app.db`;
  {
    using db = new DatabaseSync(path);
    db.exec("CREATE TABLE t (a, b DEFAULT CURRENT_TIMESTAMP); CREATE INDEX i ON t (a); INSERT INTO t (a) VALUES (1)");
    db.exec("ANALYZE");
  }
  const rig = new Rig({}, path);
  expect(rig.fail("INSERT INTO t (a) VALUES (1)")).toMatchObject({ code: "SQLITE_AUTH" });
  expect(rig.fail("DELETE FROM sqlite_stat1")).toMatchObject({ code: "SQLITE_AUTH" });
  rig.apply("INSERT INTO t VALUES (1, '2020-01-01'); ALTER TABLE t RENAME TO u; DROP TABLE u");
});

test("deterministic features work", () => {
  const rig = withTable();
  const { rows } = rig.apply(`
    PRAGMA user_version = 3; PRAGMA defer_foreign_keys = ON;
    CREATE INDEX day ON t (date(a)); INSERT INTO t (a) VALUES ('2020-01-31 12:00');
    SAVEPOINT s; DELETE FROM t; ROLLBACK TO s;
    CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('hello world');
    CREATE VIRTUAL TABLE g USING fts4(a); INSERT INTO g VALUES ('hello world');
    CREATE VIRTUAL TABLE r USING rtree(id, x, y); INSERT INTO r VALUES (1, 2, 3);
    CREATE TABLE x (a, b); ALTER TABLE x RENAME TO y; ALTER TABLE y DROP b; REINDEX; DROP TABLE y;
    SELECT date(a, '+1 day') AS day, unixepoch(a) AS seconds, strftime('now %Y', 0, 'unixepoch') AS year,
      (SELECT count(*) FROM f('hello')) AS found, (SELECT count(*) FROM pragma_table_info('t')) AS columns,
      (SELECT max(rootpage) FROM sqlite_schema) AS page
    FROM t`);
  expect(rows).toEqual([
    { day: "2020-02-01", seconds: 1580472000, year: "now 1970", found: 1, columns: 2, page: null },
  ]);
  rig.restart();
  rig.apply("INSERT INTO f SELECT a FROM g; INSERT INTO r VALUES (2, 2, 3); DROP TABLE g");
  expect(rig.machine.query("SELECT count(*) AS count FROM f('world')")).toEqual([{ count: 2 }]);
  expect(rig.machine.query("PRAGMA user_version")).toEqual([{ user_version: 3 }]);
  expect(rig.machine.query("PRAGMA integrity_check")).toEqual([{ integrity_check: "ok" }]);
});

test("a query may read the clock, and cannot change anything", () => {
  const { machine, path } = withTable();
  expect(machine.query("SELECT unixepoch() > 0 AS ok")).toEqual([{ ok: 1 }]);
  for (const sql of [
    ...["INSERT INTO t (a) VALUES (1) RETURNING id", "WITH c AS (SELECT 1) DELETE FROM t", "SELECT 1; DELETE FROM t"],
    ...["BEGIN", "CREATE TEMP TABLE x (a)", `VACUUM INTO '${path}.copy'`, `ATTACH '${path}.copy' AS x`, "SELECT ?"],
  ]) {
    expect(() => machine.query(sql), sql).toThrow(TypeError);
  }
  for (const sql of ["PRAGMA user_version = 1", "PRAGMA locking_mode = EXCLUSIVE"]) {
    expect(() => machine.query(sql), sql).toThrow("not authorized");
  }
});

describe("the apply option", () => {
  test("may catch an SQL error and continue", () => {
    const rows = scripted().apply((db) => {
      db.run("INSERT INTO t VALUES (?)", [1]);
      expect(() => db.run("INSERT INTO t VALUES (2), (1)")).toThrow(CommandRejection);
      return db.query("SELECT a FROM t");
    });
    expect(rows).toEqual([{ a: 1 }]);
  });

  test("cannot continue after SQLite has rolled the transaction back", () => {
    const rig = scripted();
    const error = rig.fail((db: SqlTransaction) => {
      expect(() => db.run("INSERT OR ROLLBACK INTO t VALUES (1), (1)")).toThrow();
      expect(() => db.run("INSERT INTO t VALUES (2)")).toThrow();
    });
    expect(error).toMatchObject({ code: "SQLITE_CONSTRAINT_UNIQUE" });
    expect(rig.machine.query("SELECT * FROM t")).toEqual([]);
  });

  test("stores nothing if it throws another error or is asynchronous", () => {
    const rig = scripted();
    let kept!: SqlTransaction;
    const asynchronous: Script = async (db) => {
      kept = db;
      db.run("INSERT INTO t VALUES (1)");
    };
    expect(rig.fail(asynchronous)).toBeInstanceOf(TypeError);
    expect(() => kept.run("INSERT INTO t VALUES (1)")).toThrow("the command has ended");
    expect(rig.fail((db: SqlTransaction) => db.run("INSERT INTO t VALUES (1)").rows[0]!.a)).toBeInstanceOf(TypeError);
    expect([rig.machine.query("SELECT * FROM t"), rig.machine.storedPosition()]).toEqual([[], "at 1"]);
  });

  test.each([5, 7, 8, 11, 14, 778])("cannot turn the local failure %i into a result or a rejection", (errcode) => {
    const rig = scripted();
    const failure = Object.assign(new Error("a local failure"), { errcode });
    const all = vi.spyOn(StatementSync.prototype, "all").mockImplementation(() => {
      throw failure;
    });
    onTestFinished(() => all.mockRestore());
    const ignore: Script = (db) => expect(() => db.run("SELECT 1")).toThrow();
    const wrap: Script = (db) => {
      ignore(db);
      throw new CommandRejection("invalid");
    };
    for (const script of [ignore, wrap]) expect(rig.fail(script)).toBe(failure);
    expect(rig.machine.storedPosition()).toBe("at 1");
  });
});

describe("SQLITE_FULL", () => {
  const MAX = 2n ** 63n - 1n;
  const COUNTER = "CREATE TABLE c (id INTEGER PRIMARY KEY AUTOINCREMENT); INSERT INTO c VALUES (NULL)";
  const diskFull = Object.assign(new Error("database or disk is full"), { errcode: 13 });

  test.each([
    [`UPDATE c SET id = ${MAX}`, "(NULL)"],
    [`UPDATE sqlite_sequence SET seq = ${MAX}`, "(NULL)"],
    ["SELECT 1", `(${MAX}), (NULL)`],
  ])("is a rejection after %s and an insert of %s", (setup, values) => {
    const rig = new Rig();
    rig.apply([COUNTER, setup]);
    const error = rig.fail(`INSERT INTO c VALUES ${values}`);
    expect(error).toBeInstanceOf(CommandRejection);
    expect([(error as CommandRejection).code, rig.machine.storedPosition()]).toEqual(["SQLITE_FULL", "at 2"]);
    const repair = "UPDATE c SET id = 1; UPDATE sqlite_sequence SET seq = 1; INSERT INTO c VALUES (NULL)";
    expect(rig.apply(repair).lastInsertRowid).toBe(2);
  });

  test("is judged by an attempt that writes nothing before its commit", () => {
    const rig = scripted();
    const growth: number[] = [];
    const logBytes = (): number => statSync(`${rig.path}-wal`).size;
    const write: Script = (db) => {
      const before = logBytes();
      db.run(`CREATE TABLE IF NOT EXISTS big AS SELECT zeroblob(40000000); ${fill(1)}`);
      growth.push(logBytes() - before);
    };
    const all = vi.spyOn(StatementSync.prototype, "all").mockThrowOnce(diskFull);
    onTestFinished(() => all.mockRestore());
    rig.apply(write);
    rig.apply((db) => db.run("DROP TABLE big; DELETE FROM t"));
    rig.restart();
    rig.apply(write);
    expect(growth.map((bytes) => bytes > 0)).toEqual([false, true]);
  });

  test("remains a failure if the disk is full", () => {
    const rig = withTable();
    const original = StatementSync.prototype.run;
    vi.spyOn(StatementSync.prototype, "all").mockThrowOnce(diskFull);
    vi.spyOn(StatementSync.prototype, "run").mockImplementation(function (this: StatementSync, ...values) {
      if (this.sourceSQL === "COMMIT") throw diskFull;
      return original.apply(this, values);
    });
    onTestFinished(() => void vi.restoreAllMocks());
    expect(rig.fail("INSERT INTO t (a) VALUES (1)")).toBe(diskFull);
    expect(rig.machine.storedPosition()).toBe("at 1");
  });
});

describe("stored outcomes", () => {
  test("survive a restart if the command had a request id", () => {
    const rig = withTable();
    const first = 1.8e15;
    rig.index = first - 1;
    const result: SqlResult = rig.apply("INSERT INTO t VALUES (1 << 60, x'01') RETURNING *", "a");
    const { message, code } = rig.fail("INSERT INTO t (a) VALUES (x'01')", "b") as CommandRejection;
    rig.apply("SELECT 1");
    rig.apply("SELECT zeroblob(100000)", "c");
    rig.restart();
    expect(rig.machine.storedResult(first)).toStrictEqual(result);
    expect(() => rig.machine.storedResult(first + 1)).toThrow(new CommandRejection(message, { code }));
    expect([rig.machine.storedResult(first + 2), rig.machine.storedResult(first + 3)]).toEqual([undefined, undefined]);
  });

  test("are dropped oldest first", () => {
    const rig = new Rig<number, Buffer>({ apply: (_, size) => Buffer.alloc(size) });
    for (let count = 0; count < 600; count++) rig.apply(64 * 1024 - 4, `request ${count}`);
    expect(rig.machine.storedResult(88)).toBeUndefined();
    expect(rig.machine.storedResult(89)).toBeDefined();
  });
});
