/*
 * Plans in which a job queue meets everything that could drop a job: retention of well under a second, workers that
 * are absent, a pause, and a producer that loses its permission. They have few other clients, so that they are cheap.
 */
import type { SeededRandom } from "@chronik/wal/testing";
import { between } from "../between.ts";
import type { ClientPlan, Knobs, Plan, QueuePlan, Rest } from "../plan.ts";

const KIB = 1024;
export const QUEUE_SAFETY_MS = 6000;
/** A cluster is cheap to run while it does nothing, so most of a run's cost is proportional to its jobs. */
const INTERVALS_MS = [40, 100, 200];

/** The last 100,000 seeds of every million. A run that starts at a multiple of a million does not get this far. */
export function hasQueue(seed: number): boolean {
  return seed % 1_000_000 >= 900_000;
}

export function queuePlanOf({ clients }: Pick<Plan, "clients">): QueuePlan | undefined {
  return clients.find((client) => client.kind === "queue");
}

/** Makes segments small and retention checks frequent, and excludes the loss of acknowledged records. */
export function queueKnobs(knobs: Omit<Knobs, "compacted">, random: SeededRandom): Knobs {
  return {
    ...knobs,
    compacted: false,
    uncleanElections: false,
    flushMessages: 1,
    offsetsTopicPartitionCount: Math.min(2, knobs.offsetsTopicPartitionCount),
    segmentBytes: 2 * KIB,
    // An outbox must fit in a journal file.
    journalFileBytes: 256 * KIB,
    retention: { ageMs: -1, sizeBytes: -1, checkIntervalMs: random.pick([100, 300]) },
    network: { ...knobs.network, fragmentBytesMax: random.pick([0, 0, 1400]) },
  };
}

export function queueClients(random: SeededRandom, { nodeCount }: Knobs): ClientPlan[] {
  const sometimes = (probability: number): Rest | null =>
    random.chance(probability) ? { afterMs: between(random, 500, 2500), durationMs: between(random, 500, 3000) } : null;
  const declaration = random.pick(["topic", "group", "earlierRelease"] as const);
  const queue: QueuePlan = {
    kind: "queue",
    declaration,
    // The broker derives no settings for a queue of an earlier release.
    deadLetters: declaration !== "earlierRelease" && random.chance(0.6) ? "derived" : "configured",
    partitions: random.pick([1, 2, 3, 4]),
    immediateIntervalMs: random.pick(INTERVALS_MS),
    delayedIntervalMs: random.pick(INTERVALS_MS),
    valueBytes: random.pick([0, 150, 300]),
    retention: { ageMs: random.pick([1, 300]), sizeBytes: random.pick([0, 3 * KIB]), endsBySize: random.chance(0.5) },
    otherRetention: sometimes(0.6),
    pauses: sometimes(0.5),
    denials: sometimes(0.6),
    workers: {
      count: random.pick([1, 2]),
      startMs: random.pick([0, 0, 2500, 2 * QUEUE_SAFETY_MS]),
      absences: sometimes(0.6),
      churnMs: random.pick([0, 0, 1500]),
      lockMs: random.pick([400, 2000]),
      locksMax: random.pick([12, 100]),
      deliveryLimit: random.pick([2, 3, 5]),
      updatesPerSnapshot: random.pick([3, 20, 500]),
      acquireMode: random.pick(["batchOptimized", "recordLimit"] as const),
      maxRecords: random.pick([10, 50]),
      maxBytes: random.pick([4 * KIB, 1024 * KIB]),
      maxWaitMs: random.pick([300, 1000]),
      separatePercent: random.pick([0, 30]),
      handleMs: random.pick([0, 10, 40]),
      releasePercent: random.pick([0, 5, 30]),
      rejectPercent: random.pick([0, 3, 15]),
      slowPercent: random.pick([0, 2, 10]),
      poisonOffset: random.chance(0.2) ? random.below(20) : null,
    },
  };
  // Some faults need records in the clients' topic.
  const rate = { batchRecords: 1, recordsPerS: 4, inFlightMax: 1, valueBytes: 300 };
  const producer = { kind: "producer", acks: -1, idempotent: true, lifeMs: 0, ...rate } as const;
  const movers = nodeCount > 1 && random.chance(0.25) ? [{ kind: "mover", intervalMs: 700 } as const] : [];
  return [producer, ...movers, queue];
}
