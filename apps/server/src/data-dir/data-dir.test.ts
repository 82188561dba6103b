/** @module-tag long */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ServerError, ServerErrorCode } from "@chronik/common";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { asServerError, type DataDir, type DataDirOptions, openDataDir, renewDirectoryId } from "./data-dir.ts";
import { DirectoryLock } from "./directory-lock.ts";

let root: string;
let path: string;
const opened: DataDir[] = [];
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "chronik-data-dir-"));
  path = join(root, "a/b");
});
afterEach(async () => {
  for (const directory of opened.splice(0)) await directory.release();
  rmSync(root, { recursive: true });
});

async function open(options: Partial<DataDirOptions> = {}): Promise<DataDir> {
  const directory = await openDataDir({ path, nodeId: 1, clusterId: null, ...options });
  opened.push(directory);
  return directory;
}

async function release(): Promise<void> {
  for (const directory of opened.splice(0)) await directory.release();
}

async function expectError(code: ServerErrorCode, sentence: string | RegExp, options: Partial<DataDirOptions> = {}) {
  const error = (await open(options).catch((caught: unknown) => caught)) as ServerError;
  expect(error.message).toMatch(sentence);
  expect(error.code).toBe(code);
}

describe("meta.properties", () => {
  it("is written at the first start and read at the next", async () => {
    const first = await open();
    expect(first).toMatchObject({ isNew: true, nodeId: 1 });
    expect(first.clusterId).toMatch(/^[\w-]{22}$/);
    await release();
    const text = readFileSync(join(path, "meta.properties"), "utf8");
    expect(text).toContain(
      `\nversion=1\ncluster.id=${first.clusterId}\nnode.id=1\ndirectory.id=${first.directoryId}\n`,
    );
    const { clusterId, directoryId } = first;
    expect(await open()).toMatchObject({ isNew: false, nodeId: 1, clusterId, directoryId });
  });

  it("uses the configured cluster id", async () => {
    expect((await open({ clusterId: "mine" })).clusterId).toBe("mine");
    await release();
    expect((await open({ clusterId: "mine" })).clusterId).toBe("mine");
  });

  it("rejects a directory of another node or cluster", async () => {
    await open({ clusterId: "mine" });
    await release();
    await expectError("FOLDER_OF_ANOTHER_NODE", /belongs to node 1, but this is node 2; set node\.id=1, or/, {
      nodeId: 2,
    });
    await expectError("FOLDER_OF_ANOTHER_CLUSTER", /belongs to cluster mine, but cluster\.id is yours; correct/, {
      clusterId: "yours",
    });
    await open();
  });

  it("rejects an Apache Kafka directory and a corrupt file", async () => {
    mkdirSync(join(path, "orders-0"), { recursive: true });
    writeFileSync(join(path, "meta.properties"), "version=1\ncluster.id=x\nnode.id=1\ndirectory.id=y\n");
    await expectError(
      "FOLDER_DAMAGED",
      /is an Apache Kafka data directory; .*choose an empty directory with log\.dirs/,
    );
    writeFileSync(join(path, "meta.properties"), "");
    await expectError("FOLDER_DAMAGED", /\(version, cluster\.id, node\.id, directory\.id, chronik\.format\.version\)/);
  });

  it("accepts the format of a killed node, keeps it with a new id, and rejects a newer one", async () => {
    const file = join(path, "meta.properties");
    const setFormat = (version: number) => {
      const text = readFileSync(file, "utf8");
      writeFileSync(file, text.replace(/format\.version=\d/, `format.version=${version}`));
    };
    await open();
    await release();
    setFormat(2);
    renewDirectoryId(await open(), { keepsLogs: true });
    expect(readFileSync(file, "utf8")).toMatch(/^chronik\.format\.version=2$/m);
    await release();
    setFormat(4);
    await expectError(
      "FOLDER_DAMAGED",
      /needs a newer version of Chronik \(chronik\.format\.version=4\); .*start the newer one/,
    );
  });

  it("is written beside crash leftovers, lost+found and unrelated files, which stay", async () => {
    const files = [".DS_Store", ".gitkeep", "README.md", "meta.properties.tmp"];
    for (const name of ["lost+found", ".snapshot", "data"]) mkdirSync(join(path, name), { recursive: true });
    for (const name of files) writeFileSync(join(path, name), "text");
    expect((await open()).isNew).toBe(true);
    expect(readFileSync(join(path, "README.md"), "utf8")).toBe("text");
  });

  it.each(["thesis/", "data/notes/", ".hidden-0/", "memory", "checkpoint.next", "00000000000000000000.log"])(
    "is not written beside %s",
    async (name) => {
      mkdirSync(join(path, name.endsWith("/") ? name : ""), { recursive: true });
      if (!name.endsWith("/")) writeFileSync(join(path, name), "");
      await expectError("FOLDER_DAMAGED", `is not empty (${name.split("/")[0]}) and has no meta.properties`);
    },
  );

  it("replaces that of Kafka's format command, unless a broker has run since", async () => {
    const log = join(path, "__cluster_metadata-0");
    mkdirSync(log, { recursive: true });
    writeFileSync(join(path, "meta.properties"), "version=1\ncluster.id=x\nnode.id=1\ndirectory.id=y\n");
    writeFileSync(join(path, "bootstrap.checkpoint"), "");
    writeFileSync(join(log, "00000000000000000000-0000000000.checkpoint"), "");
    writeFileSync(join(log, "00000000000000000000.log"), "");
    await expectError("FOLDER_DAMAGED", /is an Apache Kafka data directory/);
    rmSync(join(log, "00000000000000000000.log"));
    await expectError("FOLDER_OF_ANOTHER_NODE", /belongs to node 1/, { nodeId: 2 });
    const onWait = vi.fn();
    expect(await open({ onWait })).toMatchObject({ isNew: true, clusterId: "x" });
    expect(onWait).toHaveBeenCalledWith(expect.stringContaining("not the users"));
    expect(readdirSync(join(path, ".kafka-format"))).toHaveLength(3);
  });
});

describe("a directory that cannot be used", () => {
  it("because a file is in the way", async () => {
    writeFileSync(join(root, "a"), "");
    await expectError(
      "FOLDER_NOT_USABLE",
      /a\/b cannot be used: it or one of its parents is a file; fix this or choose another/,
    );
  });

  it.each([
    ["EACCES", "permission denied"],
    ["EROFS", "the file system is read-only"],
    ["ENOSPC", "no space is left on the device"],
    ["EIO", "i/o error"],
  ])("because of %s", (code, reason) => {
    const error = asServerError(Object.assign(new Error("i/o error"), { code }), "/x");
    expect(error.message).toBe(
      `the data directory /x cannot be used: ${reason}; fix this or choose another with log.dirs (--data)`,
    );
  });
});

/** Starts another process that locks the directory and prints a line once it has. */
async function lockElsewhere(directory: string) {
  const module = new URL("./directory-lock.ts", import.meta.url).pathname;
  const script = `import { ${DirectoryLock.name} as Lock } from ${JSON.stringify(module)};
    globalThis.lock = await Lock.acquire(process.argv[1]); console.log("locked"); setInterval(() => {}, 1000);`;
  const child = spawn(process.execPath, ["--conditions=source", "--input-type=module", "-e", script, directory], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  await once(child.stdout, "data");
  return child;
}

describe("the lock", () => {
  it("is held against others in this process until it is released", async () => {
    await open();
    await expectError(
      "FOLDER_IN_USE",
      `is in use by process ${process.pid}; stop it, or choose another directory with log.dirs`,
    );
    await release();
    expect(readdirSync(path)).toEqual(["meta.properties"]);
    await open();
  });

  it("is held by a live process, even a suspended one, and is released by kill -9", async () => {
    mkdirSync(path, { recursive: true });
    const child = await lockElsewhere(path);
    try {
      await expectError("FOLDER_IN_USE", `is in use by process ${child.pid};`);
      child.kill("SIGSTOP");
      await expectError("FOLDER_IN_USE", "is in use by another process;");
    } finally {
      child.kill("SIGKILL");
      await once(child, "exit");
    }
    expect(readdirSync(path).filter((name) => name.startsWith(".lock"))).toEqual([".lock.1"]);
    await open();
    expect(readdirSync(path).filter((name) => name.startsWith(".lock"))).toEqual([".lock.2"]);
  });

  it("is granted to at most one concurrent contender, and eventually to one", async () => {
    mkdirSync(path, { recursive: true });
    for (let round = 0; round < 10; round++) {
      const results = await Promise.allSettled(Array.from({ length: 8 }, () => DirectoryLock.acquire(path)));
      const winners = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
      expect(winners.length).toBeLessThanOrEqual(1);
      for (const winner of winners) await winner.release();
      await (await DirectoryLock.acquire(path)).release();
    }
  });

  it("works in a directory whose path is too long for a socket address", async () => {
    path = join(root, "x".repeat(60), "y".repeat(60));
    await open();
    await expectError("FOLDER_IN_USE", "is in use by process");
    await release();
    expect(existsSync(join(path, ".lock.1"))).toBe(false);
    await open();
  });

  it.each(["EPERM", "EIO"])("works on a file system that rejects sockets with %s", async (code) => {
    const { listen } = Server.prototype;
    vi.spyOn(Server.prototype, "listen").mockImplementation(function (this: Server, ...to: unknown[]) {
      if (!JSON.stringify(to[0]).includes(".lock.")) return listen.apply(this, to as Parameters<typeof listen>);
      process.nextTick(() => this.emit("error", Object.assign(new Error(code), { code })));
      return this;
    });
    await open();
    await expectError("FOLDER_IN_USE", `is in use by process ${process.pid};`);
    await release();
    expect(readdirSync(path)).toEqual(["meta.properties"]);
    await open();
  });

  it("does not treat a slow holder as dead", async () => {
    mkdirSync(path, { recursive: true });
    const silent = createServer(() => {});
    await new Promise<void>((resolve) => silent.listen(join(path, ".lock.7"), resolve));
    await expectError("FOLDER_IN_USE", "is in use by another process;");
    silent.close();
  });
});
