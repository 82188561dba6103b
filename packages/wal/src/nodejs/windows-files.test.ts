import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { moveDirectory } from "../move.ts";
import type { Disk } from "../ports.ts";
import { Trash } from "../trash.ts";
import { nodeDisk } from "./node-disk.ts";
import { nodeTimers } from "./node-timers.ts";
import { type WindowsCalls, WindowsFiles } from "./windows-files.ts";

/** Applies the rules of Windows for open and locked files to a real directory. */
class WindowsRules implements WindowsCalls {
  nowMs = 0;
  /** Files that are open with delete sharing, as Node.js opens them. */
  readonly opened = new Set<string>();
  /** Files that a scanner has locked, with the time at which it releases them. */
  readonly locked = new Map<string, number>();
  readonly #deletePending = new Set<string>();

  open(path: string, flags: string): number {
    this.#requireAccess(path);
    return fs.openSync(path, flags);
  }

  rename(from: string, to: string): void {
    this.#requireAccess(from);
    this.#requireAccess(to);
    if (this.opened.has(to) || [...this.opened].some((path) => path.startsWith(from + sep))) fail("EPERM");
    fs.renameSync(from, to);
    if (this.opened.delete(from)) this.opened.add(to);
  }

  unlink(path: string): void {
    this.#requireAccess(path);
    if (this.opened.has(path)) this.#deletePending.add(path);
    else fs.unlinkSync(path);
  }

  rmdir(path: string): void {
    fs.rmdirSync(path);
  }

  sleep(ms: number): void {
    this.nowMs += ms;
  }

  closeAll(): void {
    for (const path of this.#deletePending) fs.unlinkSync(path);
    this.#deletePending.clear();
    this.opened.clear();
  }

  #requireAccess(path: string): void {
    if (this.#deletePending.has(path)) fail("EPERM");
    if (this.nowMs < (this.locked.get(path) ?? 0)) fail("EBUSY");
  }
}

function fail(code: string): never {
  throw Object.assign(new Error(code), { code });
}

let root: string;
let rules: WindowsRules;
let files: WindowsFiles;
let disk: Disk;

beforeEach(() => {
  vi.useFakeTimers();
  root = fs.mkdtempSync(join(tmpdir(), "windows-files-"));
  rules = new WindowsRules();
  files = new WindowsFiles(rules);
  disk = {
    ...nodeDisk,
    exists: (path) => files.exists(path),
    list: (directory) => files.list(directory),
    makeFolder: (path) => files.makeDirectory(path),
    rename: (from, to) => files.rename(from, to),
    remove: (path) => files.remove(path),
  };
  files.makeDirectory(at("orders-0"));
  write("orders-0/0.log", "old");
});

afterEach(() => {
  vi.useRealTimers();
  fs.rmSync(root, { recursive: true });
});

const at = (name: string) => join(root, name);
const read = (name: string) => fs.readFileSync(at(name), "utf8");

function write(name: string, text: string): void {
  const fd = files.open(at(name), "wx+");
  fs.writeSync(fd, text);
  fs.closeSync(fd);
}

function discardOpenPartition(): void {
  rules.opened.add(at("orders-0/0.log"));
  new Trash({ disk, timers: nodeTimers, log: () => {} }).discard(at("orders-0"), 1);
  expect([files.exists(at("orders-0")), files.list(root)]).toEqual([false, []]);
}

test("the name of a removed file can be reused while the file is open", () => {
  rules.opened.add(at("orders-0/0.log"));
  files.remove(at("orders-0/0.log"));
  expect(files.list(at("orders-0"))).toEqual([]);
  write("orders-0/0.log", "new");
  rules.closeAll();
  expect(fs.readdirSync(at("orders-0"))).toEqual(["0.log"]);
});

test("a rename replaces an open file", () => {
  rules.opened.add(at("orders-0/0.log"));
  write("next", "new");
  files.rename(at("next"), at("orders-0/0.log"));
  expect([files.list(at("orders-0")), read("orders-0/0.log")]).toEqual([["0.log"], "new"]);
});

test("the directory of a deleted partition is removed once its files are closed", () => {
  discardOpenPartition();
  vi.advanceTimersByTime(5000);
  rules.closeAll();
  vi.advanceTimersByTime(1000);
  expect(fs.readdirSync(root)).toEqual([]);
});

test("a partition can be re-created while files of the deleted one are open", () => {
  discardOpenPartition();
  files.makeDirectory(at("orders-0"));
  write("orders-0/0.log", "new");
  rules.closeAll();
  vi.advanceTimersByTime(5000);
  expect([files.list(root), read("orders-0/0.log")]).toEqual([["orders-0"], "new"]);
});

test("a directory with an open file is moved file by file", () => {
  rules.opened.add(at("orders-0/0.log"));
  moveDirectory(disk, at("orders-0"), at("orders-0.1-stray"));
  expect([fs.readdirSync(root), read("orders-0.1-stray/0.log")]).toEqual([["orders-0.1-stray"], "old"]);
});

test.each([
  ["open", () => fs.closeSync(files.open(at("orders-0/0.log"), "r+"))],
  ["rename", () => files.rename(at("orders-0/0.log"), at("moved"))],
  ["replacement", () => files.rename(at("next"), at("orders-0/0.log"))],
  ["removal", () => files.remove(at("orders-0"))],
])("%s waits for a scanner, but not indefinitely", (_, call) => {
  write("next", "new");
  rules.locked.set(at("orders-0/0.log"), 3000);
  expect(call).toThrow("EBUSY");
  expect(read("orders-0/0.log")).toBe("old");
  call();
});

test("a failed replacement keeps the target", () => {
  write("next", "new");
  rules.locked.set(at("next"), Number.POSITIVE_INFINITY);
  expect(() => files.rename(at("next"), at("orders-0/0.log"))).toThrow("EBUSY");
  expect(read("orders-0/0.log")).toBe("old");
});

test("a listing deletes the tombstone of a killed process", () => {
  write(".chronik-deleted-1", "old");
  expect([files.list(root), fs.readdirSync(root)]).toEqual([["orders-0"], ["orders-0"]]);
});
