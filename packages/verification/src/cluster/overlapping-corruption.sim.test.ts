/** @module-tag long */

import { SeededRandom } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { storedBatches } from "../scenario/corrupt-batch.ts";
import { corruptibleCluster, PAUSED, TOPIC, VALUES } from "./testing/corruptible-cluster.ts";

/** The bytes of a batch that are corrupted. */
const BYTES = { records: [70], length: [10], everything: Array.from({ length: 75 }, (_, at) => at) };

/** Corrupts batches on two replicas, and scrubs once. Returns the offsets that stay corrupt and that count as lost. */
function repair(kind: keyof typeof BYTES, ...offsetsByNode: number[][]) {
  const scrubber = { ...PAUSED.scrubber, intervalMs: 3_600_000 };
  const { world, machine, setRate, scrubberOf } = corruptibleCluster([1, 2], { scrubber, segmentBytes: 4096 });
  const checks = offsetsByNode.map((offsets, index) => {
    const { disk } = machine(index + 1);
    const batches = storedBatches(machine(index + 1), `${TOPIC}-0`);
    const { path } = batches[0]!;
    const intact = Buffer.from(disk.contents(path));
    for (const offset of offsets) {
      for (const at of BYTES[kind]) machine(index + 1).rot(path, batches[offset]!.position + at);
    }
    return () =>
      batches.flatMap(({ position, sizeBytes, baseOffset }) => {
        const end = position + sizeBytes;
        return intact.compare(disk.contents(path), position, end, position, end) === 0 ? [] : [baseOffset];
      });
  });
  setRate("65536");
  const lost = new Set<number>();
  for (let step = 0; step < 80; step++) {
    world.queue.runFor(100);
    for (const finding of [1, 2].flatMap((node) => scrubberOf(node).findings)) {
      if (finding.kind === "replica" && finding.isOnlyCopy) lost.add(finding.offset);
    }
  }
  expect(world.fatal).toEqual([]);
  return { corrupt: checks.map((check) => check()), lost: [...lost] };
}

it.each(["records", "length", "everything"] as const)("batches after a lost one are repaired: corrupt %s", (kind) => {
  const both = [3, 12];
  expect(repair(kind, [3, 4, 5, 12], [3, 11, 12, 13, 14])).toEqual({ corrupt: [both, both], lost: [3] });
});

it("a replica that must first repair its own log does not make records count as lost", () => {
  expect(repair("length", [10, 12], [5, 11])).toEqual({ corrupt: [[], []], lost: [] });
});

it.each([1, 2, 3, 4])("only records that are corrupt on both replicas stay corrupt, seed %i", (seed) => {
  const random = new SeededRandom(seed);
  const pick = () => [...VALUES.keys()].filter(() => random.below(3) > 0);
  const [first, second] = [pick(), pick()];
  const both = first.filter((offset) => second.includes(offset));
  expect(repair("records", first, second).corrupt).toEqual([both, both]);
});

it("the rest of a split range is repaired although an earlier range is lost", () => {
  const both = [11, 13];
  expect(repair("records", [11, 13, 14, 15], both).corrupt).toEqual([both, both]);
});

it("a restart between two partial repairs does not forget the rest", () => {
  const { world, machine, corrupt, scrubberOf } = corruptibleCluster([1, 2], { ...PAUSED, segmentBytes: 4096 });
  for (const record of [3, 4, 5, 6, 7]) corrupt(2, record);
  corrupt(1, 3);
  scrubberOf(2).readFailed(world.cluster.inspect(2)!.services.replicas!.all()[0]!, { offset: 3, position: 0 });
  world.until(() => scrubberOf(2).totals.repairs > 0);
  machine(2).terminate();
  world.until(() => !machine(2).isUp);
  machine(2).start();
  world.queue.runFor(5000);
  const stored = Buffer.from(machine(2).disk.contents(storedBatches(machine(2), `${TOPIC}-0`)[0]!.path));
  expect(VALUES.filter((value) => !stored.includes(value))).toEqual([VALUES[3]]);
});
