import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { Worker } from "node:worker_threads";
import { LogMirror } from "@chronik/raft-core";
import { bundle } from "@chronik/testkit/readme-example";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { entryFraming } from "../entries.ts";
import { Journal } from "../journal/journal.ts";
import { DurableRaftLog } from "../raft/raft-log.ts";
import { rebuildWal } from "../rebuild/rebuild-wal.ts";
import { dropBatches } from "../repair/drop-batches.ts";
import { backUpTruncatedData, truncateLog } from "../repair/truncate-log.ts";
import { Wal } from "../wal.ts";
import { nodePorts } from "./node-ports.ts";
import { SocketLock } from "./socket-lock.ts";

interface Opened {
  close(done: (error: Error | null) => void): void;
  halt(cause: Error): void;
}

const root = mkdtempSync(join(tmpdir(), "chronik-lock-"));
const program = join(root, "holder.mjs");
let directory: string;
beforeAll(() => bundle(fileURLToPath(new URL("../../test/lock-holder.ts", import.meta.url)), program));
beforeEach(() => {
  directory = mkdtempSync(join(root, "log-"));
});
afterAll(() => rmSync(root, { recursive: true }));

const ports = { ...nodePorts, framing: entryFraming, onFailure: (): void => {} };
const openWal = (path: string): Opened => Wal.open({ ...ports, directory: path });
const close = (opened: Opened): Promise<void> => promisify(opened.close.bind(opened))();
const inUse = (path: string): unknown =>
  expect.objectContaining({ code: "folderInUse", message: expect.stringContaining(`${path} is in use by`) });
const sockets = (): string[] => readdirSync(directory).filter((name) => name.startsWith(".lock"));

async function openElsewhere(path: string): Promise<{ child: ChildProcess; outcome: string }> {
  const child = spawn(process.execPath, [program, path], { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  return { child, outcome: String(await once(child.stdout, "data")).trim() };
}

describe.each<[string, (path: string) => Opened]>([
  ["Wal", openWal],
  ["Journal", (path) => Journal.open({ ...ports, directory: path }, () => {})],
  ["DurableRaftLog", (path) => DurableRaftLog.open({ ...ports, directory: path, mirror: new LogMirror() })],
])("%s.open", (_name, open) => {
  test("rejects a second open, by any path, until the first is closed", async () => {
    const first = open(directory);
    const alias = `${directory}-alias`;
    symlinkSync(directory, alias, "junction");
    expect(() => open(alias)).toThrow(inUse(alias));
    expect((await openElsewhere(directory)).outcome).toBe("folderInUse");
    await close(first);
    expect(sockets()).toEqual([]);
    await close(open(directory));
  });

  test("releases the lock when a failed log is closed", async () => {
    const failed = open(directory);
    failed.halt(new Error("a bug"));
    await expect(close(failed)).rejects.toMatchObject({ code: "journalFailed" });
    await close(open(directory));
  });

  test("releases the lock if it throws", () => {
    mkdirSync(join(directory, "journal"));
    for (const path of [directory, join(directory, "journal")])
      mkdirSync(join(path, `${"1".padStart(20, "0")}.journal`));
    expect(() => open(directory)).toThrow();
    expect(sockets()).toEqual([]);
  });

  test("shares the caller's SocketLock, which lasts until both have released it", async () => {
    const lock = await SocketLock.acquire(directory, () => new Error("in use"));
    await close(open(directory));
    expect((await openElsewhere(directory)).outcome).toBe("folderInUse");
    const opened = open(directory);
    expect(() => open(directory)).toThrow(inUse(directory));
    await lock!.release();
    expect((await openElsewhere(directory)).outcome).toBe("folderInUse");
    await close(opened);
    expect(sockets()).toEqual([]);
  });
});

test.each([0, 150])("a process holds a path with %i more bytes until it is killed", async (length) => {
  const path = join(directory, "x".repeat(length));
  const { child } = await openElsewhere(path);
  expect(() => openWal(path)).toThrow(inUse(path));
  child.kill("SIGKILL");
  await once(child, "exit");
  await close(openWal(path));
});

test("a thread holds a directory until it is terminated", async () => {
  const worker = new Worker(program, { argv: [directory], stdout: true });
  await once(worker.stdout, "data");
  expect(() => openWal(directory)).toThrow(inUse(directory));
  await worker.terminate();
  await close(openWal(directory));
});

test("at most one of several processes takes over a stale lock", async () => {
  writeFileSync(join(directory, ".lock.1"), "");
  const contenders = await Promise.all(Array.from({ length: 4 }, () => openElsewhere(directory)));
  expect(contenders.filter(({ outcome }) => outcome !== "folderInUse").length).toBeLessThanOrEqual(1);
});

test("the repair functions reject an open directory", async () => {
  const wal = openWal(directory);
  const init = { ...ports, directory };
  const plan = { log: { vouched: {} }, lost: [], segments: [{}] } as never;
  expect(() => truncateLog(init, plan)).toThrow(inUse(directory));
  expect(() => backUpTruncatedData(init, plan)).toThrow(inUse(directory));
  expect(() => dropBatches(init, plan, () => new Uint8Array())).toThrow(inUse(directory));
  expect(() => rebuildWal(init as never)).toThrow(inUse(directory));
  await close(wal);
});

test.skipIf(process.platform === "win32")("a file system without sockets causes a warning", async () => {
  const listen = vi.spyOn(Server.prototype, "listen").mockReturnThis();
  onTestFinished(() => listen.mockRestore());
  const log = vi.fn();
  await close(Wal.open({ ...ports, directory, log }));
  expect(log).toHaveBeenCalledWith("warn", expect.stringContaining("cannot be locked"), { directory });
});
