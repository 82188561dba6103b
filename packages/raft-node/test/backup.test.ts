import { createWriteStream, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type ApplyContext, openRaftNode, type RaftNode, type RaftNodeOptions, restoreRaftNode } from "../src/index.ts";
import { freePorts } from "./free-ports.ts";
import { Journal } from "./journal.ts";

vi.setConfig({ testTimeout: 120_000 });
const WAIT = { timeout: 60_000 };

let root: string;
let addresses: string[];
const opened: RaftNode[] = [];

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), "chronik-raft-backup-"));
  addresses = (await freePorts(7)).map((port) => `127.0.0.1:${port}`);
});

afterEach(async () => {
  await Promise.all(opened.splice(0).map((node) => node.close()));
  rmSync(root, { recursive: true });
});

class Tokens extends Journal {
  override apply(command: unknown, context?: ApplyContext): number {
    super.apply(command);
    return context!.index;
  }
}

const placeOf = (slot: number) => ({ directory: join(root, String(slot)), address: addresses[slot]! });

async function open(id: number, slot: number, options: Partial<RaftNodeOptions> = {}) {
  const machine = new Tokens();
  const node = await openRaftNode({
    id,
    machine,
    ...placeOf(slot),
    electionTimeoutMs: 300,
    timeoutMs: 60_000,
    ...options,
  });
  opened.push(node);
  const warnings: string[] = [];
  node.on("warning", ({ code, message }) => code === "storageSlow" || warnings.push(message));
  return Object.assign(node, { warnings, entries: () => node.read(() => machine.entries) });
}

test("a follower's backup becomes a separate group beside the original, with its request ids and higher indexes", async () => {
  const bootstrap = { 1: addresses[1]!, 2: addresses[2]! };
  const nodes = await Promise.all([1, 2].map((id) => open(id, id, { bootstrap, metadata: { id } })));
  await nodes[0]!.submit("a", { requestId: "r" });
  const path = join(root, "backup");
  await pipeline(nodes.find(({ isLeader }) => !isLeader)!.backup(), createWriteStream(path));
  const laterIndex = (await nodes[0]!.submit("only in the original")) as number;

  await restoreRaftNode({ id: 1, ...placeOf(3), backup: path });
  const restored = await open(1, 3, { bootstrap });
  expect(await restored.submit("a", { requestId: "r" })).toBe(1);
  const index = (await restored.submit("b")) as number;
  expect(index).toBeGreaterThan(laterIndex);
  // The last seed is the node itself, under another name.
  const second = await open(2, 4, { seeds: [addresses[3]!, addresses[4]!.replace("127.0.0.1", "localhost")] });
  await vi.waitUntil(() => second.status().state === "follower", WAIT);
  expect([await second.entries(), await nodes[1]!.entries()]).toEqual([
    ["a", "b"],
    ["a", "only in the original"],
  ]);
  expect([restored, second, ...nodes].flatMap(({ warnings }) => warnings)).toEqual([]);
  expect(restored.status().members.map(({ metadata }) => metadata)).toEqual([undefined, undefined]);

  const again = await buffer(restored.backup());
  let latest = index;
  for (const slot of [5, 6]) {
    await restoreRaftNode({ id: 1, ...placeOf(slot), backup: again });
    const next = (await (await open(1, slot)).submit("c")) as number;
    expect(next).toBeGreaterThan(latest);
    latest = next;
  }

  const undecided = await open(3, 0, { seeds: [addresses[1]!, addresses[3]!] });
  await vi.waitFor(() => expect(undecided.warnings).toEqual([expect.stringContaining("different groups")]), WAIT);
});

test("a backup survives later snapshots, and a damaged one or a used directory is rejected", async () => {
  const node = await open(1, 1, { bootstrap: { 1: addresses[1]! } });
  for (let count = 0; count < 4; count++) await node.submit(Buffer.alloc(2 ** 20, count));
  const chunks = node.backup()[Symbol.asyncIterator]();
  const first = (await chunks.next()).value as Buffer;
  await node.submit("later");
  await node.snapshot();
  await new Promise((resolve) => setTimeout(resolve, 100));
  const backup = Buffer.concat([first, await buffer(chunks)]);
  await vi.waitUntil(() => readdirSync(join(root, "1/snapshots")).length === 1, WAIT);

  const flipped = (at: number) => Buffer.from(backup).fill(backup[at]! ^ 1, at, at + 1);
  for (const [damaged, problem] of [
    [backup.subarray(0, -1), "is incomplete"],
    [flipped(2_000_000), "is corrupt"],
    [flipped(32), "is corrupt"],
    [gzipSync(backup), "still compressed"],
    [Buffer.alloc(0), "was not written by backup()"],
    [Buffer.concat([backup, backup]), "followed by other data"],
  ] as const) {
    const expected = { code: "backupInvalid", message: expect.stringContaining(problem) };
    await expect(restoreRaftNode({ id: 1, ...placeOf(2), backup: damaged })).rejects.toMatchObject(expected);
  }
  await restoreRaftNode({ id: 1, ...placeOf(2), backup });
  await expect(restoreRaftNode({ id: 1, ...placeOf(2), backup })).rejects.toMatchObject({ code: "directoryInvalid" });
  expect(await (await open(1, 2)).entries()).toHaveLength(4);
});
