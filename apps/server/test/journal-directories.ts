/** Data and journal directories under a temporary root. */
import { cpSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach } from "vitest";
import { type JournalResetFlags, resetJournal } from "../src/commands/storage/journal-reset.ts";
import { startNode } from "../src/index.ts";
import { RecordedOutput } from "./storage-directory.ts";

/** The warnings and errors of the last node that was started. */
export const logged: string[] = [];

let root: string;

/** Gives each test of the calling file a new root. */
export function useTemporaryRoot(): void {
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "chronik-journal-"));
  });
  afterEach(() => rmSync(root, { recursive: true }));
}

export function at(name: string): string {
  return join(root, name);
}

export function copy(from: string, to: string, dereference = false): void {
  const filter = (path: string): boolean => !/\/\.(lock|owner)|unfinished|\.tmp$/.test(path);
  cpSync(at(from), at(to), { recursive: true, filter, dereference, verbatimSymlinks: !dereference });
}

export function swap(one: string, other: string): void {
  renameSync(at(one), at("swapped"));
  renameSync(at(other), at(one));
  renameSync(at("swapped"), at(other));
}

export function start(data: string, journal: string | null): ReturnType<typeof startNode> {
  logged.length = 0;
  const record = (message: string): void => void logged.push(message);
  return startNode({
    dataDir: at(data),
    topics: ["t"],
    configs: journal ? { "journal.dir": at(journal) } : {},
    logger: { debug() {}, info() {}, warn: record, error: record },
  });
}

/** Starts a node, appends one record and stops it. Returns the number of records. */
export async function run(
  data: string,
  journal: string | null,
  { before = () => {}, after = () => {} } = {},
): Promise<number> {
  const node = await start(data, journal);
  try {
    before();
    await node.produce("t", [{ value: "v" }]);
    const { length } = await node.records("t");
    after();
    return length;
  } finally {
    await node.close();
  }
}

/** Runs `chronik journal reset` and returns its output. */
export async function reset(data: string, flags: JournalResetFlags = { yes: true }): Promise<string> {
  const output = new RecordedOutput();
  await resetJournal(at(data), flags, output);
  return output.text;
}
