import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ownIdentity } from "../../data-dir/process-identity.ts";
import { createEphemeralDir } from "./ephemeral-dir.ts";

let parent: string;
beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "chronik-test-"));
});
afterEach(() => rmSync(parent, { recursive: true }));

function leave(name: string, owner?: object): string {
  const directory = join(parent, name);
  mkdirSync(join(directory, "data"), { recursive: true });
  if (owner !== undefined) writeFileSync(join(directory, "owner.json"), JSON.stringify(owner));
  return directory;
}

it("creates an empty directory and removes it on exit", () => {
  const data = createEphemeralDir(parent);
  expect(readdirSync(data)).toEqual([]);
  // The listener is already registered if other test files have created temporary directories.
  const listeners = process.listeners("exit").filter(({ name }) => name === "removeKept");
  expect(listeners).toHaveLength(1);
  (listeners[0] as () => void)();
  expect(readdirSync(parent)).toEqual([]);
});

it("removes only the directories of dead processes", () => {
  vi.spyOn(process, "on").mockReturnThis();
  const own = ownIdentity();
  // This pid exceeds every system's limit.
  const dead = leave("chronik-ephemeral-dead", { ...own, pid: 2 ** 30 });
  const alive = leave("chronik-ephemeral-alive", own);
  const elsewhere = leave("chronik-ephemeral-elsewhere", { ...own, pid: 2 ** 30, kernel: "another" });
  const begun = leave("chronik-ephemeral-begun");
  const stranded = leave("chronik-ephemeral-stranded");
  utimesSync(stranded, 0, 0);
  const other = leave("other", { ...own, pid: 2 ** 30 });
  createEphemeralDir(parent);
  const there = [dead, alive, elsewhere, begun, stranded, other].map((directory) => existsSync(directory));
  expect(there).toEqual([false, true, true, true, false, true]);
});

it("explains what to do if the directory cannot be created", () => {
  expect(() => createEphemeralDir(join(parent, "missing"))).toThrow("set TMPDIR to another directory");
});
