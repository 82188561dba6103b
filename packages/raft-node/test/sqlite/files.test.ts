import { chmodSync, copyFileSync, existsSync, readdirSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { describe, expect, test } from "vitest";
import { CommandRejection } from "../../src/index.ts";
import { SqliteMachine } from "../../src/sqlite/index.ts";
import { CONTEXT, fill, Rig, sorted, temporaryDirectory } from "./rig.ts";

function filled(count: number): Rig {
  const rig = new Rig();
  rig.apply(["CREATE TABLE t (a)", fill(count)], "request");
  return rig;
}

function countOf({ machine }: Rig): unknown {
  return machine.query("SELECT count(*) AS count FROM t")[0]!.count;
}

function writeDirectly(sql: string, path = join(temporaryDirectory(), "app.db")): string {
  using db = new DatabaseSync(path);
  db.exec(sql);
  return path;
}

describe("snapshots", () => {
  test("have the captured state, although commands continue", async () => {
    const [source, target] = [filled(3000), filled(1)];
    const digest = await source.digest();
    const pages = source.pages();
    async function* withCommands(): AsyncGenerator<Uint8Array> {
      source.apply("UPDATE t SET a = a || 'x'");
      for await (const chunk of pages) {
        yield chunk;
        source.apply(["UPDATE t SET a = a || 'x'", fill(2000)]);
      }
    }
    await target.restore(withCommands());
    target.restart();
    expect(await target.digest()).toEqual(digest);
    expect(target.machine.query("PRAGMA integrity_check")).toEqual([{ integrity_check: "ok" }]);
    expect([target.machine.storedPosition(), target.machine.storedResult(1)]).toEqual(["restored", undefined]);
  });

  test("and digests count as records of the version in effect", () => {
    for (const method of ["snapshot", "digest"] as const) {
      let reads = 0;
      new Rig({ version: 2 }).machine[method]({
        get version() {
          return ++reads;
        },
      });
      expect(reads).toBe(1);
    }
  });

  test("fail while another connection keeps an old state, and not because of an abandoned digest", async () => {
    const rig = filled(1);
    {
      using reader = new DatabaseSync(rig.path);
      reader.exec("BEGIN; SELECT * FROM t");
      rig.apply(fill(1));
      expect(() => rig.pages()).toThrow("keeps a transaction open");
    }
    rig.machine.digest(CONTEXT);
    rig.apply(fill(1));
    await rig.restore(rig.pages());
    expect(countOf(rig)).toBe(3);
  });
});

describe("restore", () => {
  test("changes nothing if it fails", async () => {
    const [source, target] = [filled(3000), filled(1)];
    async function* truncated(error?: Error): AsyncGenerator<Uint8Array> {
      for await (const chunk of source.pages()) {
        yield chunk;
        break;
      }
      if (error) throw error;
    }
    await expect(target.restore(truncated(new Error("unreadable")))).rejects.toThrow("unreadable");
    await expect(target.restore(truncated())).rejects.toThrow("malformed");
    await expect(target.restore(source.machine.digest(CONTEXT)())).rejects.toThrow("not written by SqliteMachine");
    expect([countOf(target), target.machine.storedPosition()]).toEqual([1, "at 1"]);
    expect(readdirSync(dirname(target.path)).filter((name) => name.includes("restore"))).toEqual([]);
  });

  test("does not mix the new file with the write-ahead log that a reader keeps", async () => {
    const [source, target] = [filled(10), filled(500)];
    {
      using reader = new DatabaseSync(target.path);
      reader.exec("BEGIN; SELECT * FROM t");
      target.apply(fill(500));
      await target.restore(source.pages());
      target.apply(fill(1));
    }
    target.restart();
    expect(countOf(target)).toBe(11);
    expect(target.machine.query("PRAGMA integrity_check")).toEqual([{ integrity_check: "ok" }]);
  });

  test("does not replace the file after the machine was closed", async () => {
    const [source, target] = [filled(10), filled(1)];
    const restoring = target.restore(source.pages());
    target.restart();
    await expect(restoring).rejects.toThrow("is closed");
    expect(countOf(target)).toBe(1);
  });

  test("keeps a database that no node has managed", async () => {
    const rig = new Rig({}, writeDirectly("CREATE TABLE t (a); INSERT INTO t VALUES (1)"));
    await expect(rig.restore(filled(5).pages())).rejects.toThrow("has data that is not from this group");
    rig.restart();
    expect([countOf(rig), rig.machine.storedPosition()]).toEqual([1, null]);
  });

  test("keeps a database whose stored position was cleared", async () => {
    const rig = filled(2);
    rig.machine.close();
    writeDirectly("DROP TABLE _raft_position; DROP TABLE _raft_results", rig.path);
    rig.restart();
    expect([rig.machine.storedPosition(), rig.machine.storedResult(1)]).toEqual([null, undefined]);
    await expect(rig.restore(filled(5).pages())).rejects.toThrow("has data that is not from this group");
    await rig.restore(rig.pages());
    expect([countOf(rig), rig.machine.storedPosition()]).toEqual([2, "restored"]);
  });

  test("accepts a snapshot of that same database, also on a copy of it", async () => {
    const path = writeDirectly("PRAGMA page_size = 1024; CREATE TABLE t (a); INSERT INTO t VALUES (1)");
    copyFileSync(path, `${path}.copy`);
    const [original, copy] = [new Rig({}, path), new Rig({}, `${path}.copy`)];
    const chunks = await Array.fromAsync(original.pages());
    original.restart();
    for (const rig of [original, copy]) {
      await rig.restore(ReadableStream.from(chunks));
      expect([countOf(rig), rig.machine.storedPosition()]).toEqual([1, "restored"]);
    }
  });
});

describe("the digest", () => {
  const SCHEMA = `
    CREATE TABLE t (id INTEGER PRIMARY KEY, a, b AS (id + 1)); CREATE INDEX i ON t (a);
    CREATE TABLE "w""x" (k PRIMARY KEY, v) WITHOUT ROWID; CREATE INDEX j ON "w""x" (v);
    CREATE TABLE n (rowid); CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO n VALUES (1);`;

  test("ignores the layout and the bookkeeping", async () => {
    const [one, other] = [new Rig(), new Rig()];
    one.apply([SCHEMA, fill(200), `INSERT INTO "w""x" VALUES (1, 2), (2, 1)`, "INSERT INTO f VALUES ('a'), ('b')"]);
    other.apply([SCHEMA, fill(900), `INSERT INTO "w""x" VALUES (2, 1), (1, 2)`, "INSERT INTO f VALUES ('a')"], "id");
    other.apply(["DELETE FROM t WHERE id > 200", "INSERT INTO f VALUES ('b')"]);
    expect(await one.digest()).toEqual(await other.digest());
  });

  test("shows every change of the content", async () => {
    const rig = new Rig();
    const values = ["1", "1.0", "'1'", "x'31'", "x'32'", "NULL", "'null'", "'a' || char(0)", "'a' || char(0, 1)"];
    const commands = [
      ...[SCHEMA, "INSERT INTO t (a) VALUES (0)", ...values.map((value) => `UPDATE t SET a = ${value}`)],
      ...["UPDATE t SET a = (1 << 60)", "UPDATE t SET a = a + 1", `INSERT INTO "w""x" VALUES (1, 1)`],
      ...["UPDATE n SET oid = 5", "INSERT INTO f VALUES ('a')", "DROP INDEX i", "PRAGMA user_version = 1"],
    ];
    const digests = new Set<string>();
    for (const command of commands) {
      rig.apply(command);
      digests.add((await rig.digest()).join());
    }
    expect(digests.size).toBe(commands.length);
  });

  test("reaches the last column of a wide table, and the end of a long value", async () => {
    const rig = new Rig();
    rig.apply(`CREATE TABLE t (${Array.from({ length: 2000 }, (_, at) => `c${at}`)}); INSERT INTO t (c0) VALUES (1)`);
    const digests = new Set<string>();
    for (const end of ["a", "b"]) {
      rig.apply({ sql: "UPDATE t SET c1999 = ?", params: ["é".repeat(100_000) + end] });
      digests.add((await rig.digest()).join());
    }
    expect(digests.size).toBe(2);
  });

  test("lets checkpoints resume when it is ended early", async () => {
    const rig = filled(200);
    for await (const _ of rig.machine.digest(CONTEXT)()) break;
    rig.apply(fill(5000));
    expect(statSync(rig.path).size).toBeGreaterThan(5_000_000);
  });

  test("describes the captured state", async () => {
    const rig = filled(200);
    const before = await rig.digest();
    const records = rig.machine.digest(CONTEXT);
    rig.apply("DROP TABLE t");
    expect(await sorted(records())).toEqual(before);
  });
});

describe("the file", () => {
  test("belongs to one machine at a time, also through a link", async () => {
    const rig = filled(1);
    await rig.restore(rig.pages());
    symlinkSync(rig.path, `${rig.path}.link`);
    for (const path of [rig.path, `${rig.path}.link`]) {
      expect(() => new SqliteMachine(path)).toThrow("another SqliteMachine has it open");
    }
    rig.restart();
  });

  test.skipIf(process.platform === "win32")("is private, like its companions and new directories", async () => {
    const directory = join(temporaryDirectory(), "a", "b");
    const rig = new Rig({}, join(directory, "app.db"));
    const modeOf = (name: string): number => statSync(join(directory, name)).mode & 0o777;
    rig.apply("CREATE TABLE t (a)");
    expect([".", ".."].map(modeOf)).toEqual([0o700, 0o700]);
    expect(readdirSync(directory).map(modeOf)).toEqual(Array(4).fill(0o600));
    chmodSync(rig.path, 0o644);
    await rig.restore(rig.pages());
    expect(readdirSync(directory).map(modeOf)).toEqual(Array(4).fill(0o600));
  });

  test("must be a database", () => {
    const path = join(temporaryDirectory(), "notes.txt");
    writeFileSync(path, "This is not a database.".repeat(100));
    for (let attempt = 0; attempt < 2; attempt++) expect(() => new SqliteMachine(path)).toThrow("not a database");
    expect(() => new SqliteMachine(":memory:")).toThrow(TypeError);
  });

  test("of an interrupted restore is deleted", () => {
    const rig = filled(1);
    const paths = [crypto.randomUUID(), "notes"].map((suffix) => `${rig.path}-restore-${suffix}`);
    for (const path of paths) writeFileSync(path, "");
    rig.restart();
    expect(paths.map((path) => existsSync(path))).toEqual([false, true]);
  });

  test("is restored at the next start after a write from outside", () => {
    const rig = filled(1);
    writeDirectly("DELETE FROM t", rig.path);
    const error = rig.fail(fill(1));
    expect(error).not.toBeInstanceOf(CommandRejection);
    expect(String(error)).toContain("another connection has written");
    expect(() => rig.pages()).toThrow("another connection has written");
    expect(() => rig.machine.close()).toThrow("another connection has written");
    rig.restart();
    expect(rig.machine.storedPosition()).toBeNull();
  });
});
