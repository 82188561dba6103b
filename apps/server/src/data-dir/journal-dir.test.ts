/** @module-tag long */

import { cpSync, existsSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { RecordedOutput } from "../../test/storage-directory.ts";
import { resetJournal } from "../commands/storage/journal-reset.ts";
import { verifyJournals } from "../commands/storage/journal-verify.ts";
import { repairLog } from "../commands/storage/log-repair.ts";
import { startNode } from "../index.ts";
import { linkTarget } from "./journal-dir.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "chronik-journal-"));
});
afterEach(() => rmSync(root, { recursive: true }));

const at = (name: string) => join(root, name);
const filter = (path: string) => !/\/\.(lock|owner)|unfinished|\.tmp$/.test(path);
const copy = (from: string, to: string, dereference = false) =>
  cpSync(at(from), at(to), { recursive: true, filter, dereference });
function swap(one: string, other: string): void {
  renameSync(at(one), at("swapped"));
  renameSync(at(other), at(one));
  renameSync(at("swapped"), at(other));
}

/** Starts a node, appends one record and stops it. Returns the number of records. */
async function run(data: string, journal: string | null, { before = () => {}, after = () => {} } = {}) {
  const node = await startNode({
    dataDir: at(data),
    topics: ["t"],
    configs: journal ? { "journal.dir": at(journal) } : {},
  });
  try {
    before();
    await node.produce("t", [{ value: "v" }]);
    const { length } = await node.records("t");
    after();
    return length;
  } finally {
    await node.stop();
  }
}

it("moves a journal with records that no checkpoint covers, in every direction", async () => {
  await run("first", null, { after: () => copy("first", "data") });
  expect(await run("data", "a")).toBe(2);
  expect(linkTarget(at("data"))).toBe(at("a/node-1"));
  expect(await run("data", "b")).toBe(3);
  expect(readdirSync(at("a/node-1"))).toEqual([]);
  renameSync(at("b"), at("remounted"));
  expect(await run("data", "remounted")).toBe(4);
  expect(await run("data", null)).toBe(5);
  expect(readdirSync(at("data")).filter((name) => name.startsWith("journal"))).toEqual(["journal"]);
  expect(await run("data", "a")).toBe(6);
});

it.each(["a", "b", null])("does not start without its journal, with journal.dir=%s", async (setting) => {
  await run("data", "a");
  renameSync(at("a"), at("unmounted"));
  await expect(run("data", setting)).rejects.toThrow(/is missing/);
  await expect(verifyJournals(at("data"), {}, new RecordedOutput())).rejects.toThrow(/is missing/);
  expect(existsSync(at("a"))).toBe(false);
  renameSync(at("unmounted"), at("a"));
  expect(await run("data", setting)).toBe(2);
});

it("rejects the journal of another node", async () => {
  await run("data", "a");
  await run("other", "b");
  await expect(run("data", "b")).rejects.toThrow(/belongs to the data directory/);
  await expect(run("new", "b")).rejects.toThrow(/is not empty/);
  swap("a", "b");
  await expect(run("data", "a")).rejects.toThrow(/does not match/);
  swap("a", "b");
  expect([await run("data", "a"), await run("other", "b")]).toEqual([2, 2]);
});

it.each(["data", "a"])("rejects a stale copy of the directory %s", async (name) => {
  await run("data", "a");
  copy(name, "earlier-run");
  await run("data", "a", { before: () => copy(name, "same-run") });
  for (const stale of ["earlier-run", "same-run"]) {
    swap(name, stale);
    await expect(run("data", "a")).rejects.toThrow(/chronik journal reset/);
    await expect(run("data", "b")).rejects.toThrow(/does not match|was not moved/);
    swap(name, stale);
  }
  expect(await run("data", "a")).toBe(3);
});

it("keeps a copy of the data directory away from the original's journal", async () => {
  await run("data", "a");
  copy("data", "linked");
  copy("data", "whole", true);
  for (const setting of ["a", "b", null]) await expect(run("linked", setting)).rejects.toThrow(/belongs to/);
  await expect(repairLog(at("linked"), { partition: "t-0" }, new RecordedOutput())).rejects.toThrow(/belongs to/);
  await expect(run("whole", "a")).rejects.toThrow(/contains its own journal/);
  expect([await run("whole", "b"), await run("data", "a")]).toEqual([2, 2]);
});

it("rejects a journal directory that overlaps the data directory", async () => {
  await expect(run("data", "data")).rejects.toThrow(/overlaps/);
  await expect(run("node-1", ".")).rejects.toThrow(/overlaps/);
  await run("data", "a");
  await expect(run("data", "data/journal")).rejects.toThrow(/overlaps/);
});

it("returns to the checkpoint after a reset, which needs --yes and a lost journal", async () => {
  const reset = (flags: { yes?: true }) => resetJournal(at("data"), flags, new RecordedOutput());
  await run("data", "a");
  await reset({ yes: true });
  expect(await run("data", "a")).toBe(2);
  rmSync(at("a"), { recursive: true });
  await reset({});
  await expect(run("data", "a")).rejects.toThrow(/is missing/);
  await reset({ yes: true });
  expect(await run("data", "a")).toBe(3);
});

it("marks a log that is newer than the checkpoint, so that its empty replica leaves the ISR", async () => {
  await run("first", null, { after: () => copy("first", "data") });
  rmSync(at("data/journal"), { recursive: true });
  await resetJournal(at("data"), { yes: true }, new RecordedOutput());
  expect(readdirSync(at("data")).filter((name) => name.startsWith("truncated."))).toHaveLength(1);
  expect(await run("data", null)).toBe(1);
});
