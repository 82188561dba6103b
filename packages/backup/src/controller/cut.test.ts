import { ManualTime } from "@chronik/testkit";
import { sleep, type Task } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import type { PeerRequest } from "../messages.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { takeCut } from "./cut.ts";

const DOWNLOAD_MS = 15_000;

/** Returns the nodes that take part in a cut, if node 2 needs a long time to download the last point. */
function participants(diskStalled: boolean, leader: number): number[] {
  const time = new ManualTime();
  const nodes = new Map([
    [1, { nodeId: 1 }],
    [2, { nodeId: 2, diskStalled }],
  ]);
  const deletedTopics = new Map([["id", { partitions: [{ leader }] }]]);
  const clock = { monotonicMs: () => time.elapsedMs, nowMs: () => time.elapsedMs };
  const host = { ports: { clock }, image: () => ({ nodes, topics: new Map(), deletedTopics }) };
  function* ask(id: number, { kind }: PeerRequest): Task<object> {
    yield* sleep(1);
    return kind === "prepare" ? { isReady: id === 1 || time.elapsedMs >= DOWNLOAD_MS } : { wasPaused: true };
  }
  const prepare = { kind: "prepare", attempt: "a", round: 1, base: null, full: false } as const;
  return [...new MemoryStore(time).run(takeCut({ host, ask } as never, prepare, 100)).reports.keys()];
}

it("does not wait for a node whose disk has stalled", () => {
  expect(participants(true, 1)).toEqual([1]);
});

it("waits for a slow node whose disk is healthy, or that still leads a partition", () => {
  expect(participants(false, 1)).toEqual([1, 2]);
  expect(participants(true, 2)).toEqual([1, 2]);
});
