import type { LogCorruption } from "@chronik/wal/internal";
import { expect, test } from "vitest";
import type { Partition } from "../replica/partition.ts";
import { Repairs, type RepairsOptions } from "./repairs.ts";

test.each(["a replica", "the journal"])("a repair keeps trying to write the copy of %s after errors", (source) => {
  const image = { leader: 1, isr: [1, 2], replicas: [1, 2] };
  // With this minimum, the log can never be refilled.
  const config = { minInsyncReplicas: 2 };
  const partition = { topic: "orders", key: { topicId: "id", partition: 0 }, image, config } as unknown as Partition;
  const timers: (() => void)[] = [];
  let writes = 0;
  let repaired = 0;
  const overwrite: LogCorruption["overwrite"] = (_, done) => {
    if (++writes <= 4) throw new Error("too many open files");
    done(null);
    return true;
  };
  const batches = new Uint8Array(1);
  const copies: RepairsOptions["copies"] = {
    fetch: (_key, _range, holders, done) =>
      done(source === "a replica" ? { batches, holders, isLost: false } : { batches: null, holders: [], isLost: true }),
  };
  let searches = 0;
  // The first search fails, and a checkpoint follows the second.
  const journaledCopy = () => {
    if (++searches === 1) throw new Error("too many open files");
    return searches === 2 ? batches : null;
  };
  const repairs = new Repairs({
    self: 1,
    metadata: {
      image: {
        nodes: new Map([[2, { fenced: false }]]),
        topics: new Map([["id", { partitions: [image] }]]),
      },
    },
    timers: { set: (_: number, work: () => void) => void timers.push(work) },
    logger: { warn() {}, error() {} },
    copies,
    wal: { journaledCopy },
    replicas: { partition: () => partition, repairChanged() {} },
    verify() {},
    onRepair: () => repaired++,
  } as unknown as RepairsOptions);
  const corruption = { offset: 3, endOffset: 4, isCurrent: () => repaired === 0, overwrite } as LogCorruption;
  repairs.add(partition, corruption, { isRead: false });
  for (let turn = 0; turn < 10; turn++) timers.shift()?.();
  expect([repaired, repairs.pending]).toEqual([1, []]);
});

test("a lost range does not hide another one of which a copy may exist", () => {
  const image = { leader: 1, isr: [1], replicas: [1, 2] };
  const config = { minInsyncReplicas: 1 };
  const partition = { topic: "orders", key: { topicId: "id", partition: 0 }, image, config } as unknown as Partition;
  const timers: (() => void)[] = [];
  const copies: RepairsOptions["copies"] = {
    fetch: (_key, { offset }, _nodes, done) => done({ batches: null, holders: [], isLost: offset >= 100 }),
  };
  const repairs = new Repairs({
    self: 1,
    metadata: {
      image: {
        nodes: new Map([[2, { fenced: false }]]),
        topics: new Map([["id", { partitions: [image] }]]),
      },
    },
    timers: { set: (_: number, work: () => void) => void timers.push(work) },
    logger: { error() {} },
    copies,
    wal: { journaledCopy: () => null },
    replicas: { partition: () => partition, repairChanged() {} },
  } as unknown as RepairsOptions);
  for (const offset of [120, 100, 20, 10]) {
    repairs.add(partition, { offset, endOffset: offset + 1, isCurrent: () => true } as LogCorruption, {
      isRead: false,
    });
  }
  for (let round = 0; round < 5; round++) {
    expect(repairs.findings).toMatchObject([{ offset: 10, isOnlyCopy: false }]);
    for (const attempt of timers.splice(0)) attempt();
  }
  expect(repairs.findings).toMatchObject([
    { offset: 100, isOnlyCopy: true },
    { offset: 10, isOnlyCopy: false },
  ]);
});
