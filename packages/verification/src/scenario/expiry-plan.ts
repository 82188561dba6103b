/*
 * Plans that outlive every expiry and retention period. Other plans omit most features, and end before a producer, a
 * transactional id or a committed offset expires. They cannot find a bug that needs a chain such as this: a producer
 * expires, so compaction removes its last marker, so recovery replays a log that no longer matches its snapshot.
 */
import type { SeededRandom } from "@chronik/wal/testing";
import { between } from "./between.ts";
import type { FaultKind, FaultPlan } from "./fault-plan.ts";
import { DAY_MS, generateFaults, makeFault } from "./generate-faults.ts";
import type { ClientPlan, ExpiryKnobs, Knobs, Rest } from "./plan.ts";
import { TargetPicker } from "./target-picker.ts";

const KIB = 1024;
/** Long enough for clients to work, rest until their state has expired and been compacted away, and return. */
export const EXPIRY_SAFETY_MS = 16_000;
const CRASHES: readonly FaultKind[] = ["kill", "powerCut", "powerCut", "crashAtEffect", "terminate"];

/** Few seeds do, because each costs as much as several others. */
export function outlivesExpiry(seed: number): boolean {
  return seed % 20 === 0;
}

/** Shortens every period to seconds. The clients' topic is compacted, or else its records expire. */
export function withShortPeriods(knobs: Omit<Knobs, "compacted">, random: SeededRandom): Knobs {
  const expiry: ExpiryKnobs = {
    producerIdMs: random.pick([500, 1000, 2000]),
    transactionalIdMs: random.pick([1000, 3000]),
    offsetsMs: random.pick([1500, 3000]),
    segmentMs: random.pick([500, 1500]),
    stateSnapshotBytes: random.pick([256, 16 * KIB, 1024 * KIB, 1024 * KIB]),
  };
  return {
    ...knobs,
    expiry,
    compacted: random.chance(0.75),
    uncleanElections: false,
    flushMessages: 1,
    partitionCount: Math.min(2, knobs.partitionCount),
    offsetsTopicPartitionCount: Math.min(2, knobs.offsetsTopicPartitionCount),
    segmentBytes: 2 * KIB,
    // Only segments that a checkpoint covers are compacted.
    checkpointIntervalMs: 700,
    retention: { ageMs: random.pick([2000, 5000]), sizeBytes: -1, checkIntervalMs: 700 },
    network: { ...knobs.network, fragmentBytesMax: random.pick([0, 0, 1400]) },
  };
}

/** Returns one client of each kind that leaves state behind. One producer never rests, so that segments roll. */
export function restingClients(random: SeededRandom): ClientPlan[] {
  const rest = (): Rest => ({ afterMs: between(random, 1000, 3000), durationMs: between(random, 3000, 10_000) });
  const producer = { kind: "producer", acks: -1, idempotent: true, batchRecords: 5, valueBytes: 50 } as const;
  const transactions = ([1, 2] as const).map(
    (transactionVersion): ClientPlan => ({
      kind: "transactions",
      transactionVersion,
      timeoutMs: random.pick([500, 1500]),
      requestTimeoutMs: random.pick([300, 2000]),
      recordsMax: random.pick([1, 3]),
      pauseMs: random.pick([40, 100]),
      abortPercent: random.pick([0, 20, 60]),
      valueBytes: 0,
      commitsOffsets: true,
      troublePercent: random.pick([0, 2]),
      rest: rest(),
    }),
  );
  return [
    { ...producer, recordsPerS: 15, inFlightMax: 5, lifeMs: random.pick([0, 2000]) },
    { ...producer, recordsPerS: 10, inFlightMax: random.pick([1, 5]), lifeMs: 0, rest: rest() },
    ...transactions,
    { kind: "consumer", maxWaitMs: 500, fetchBytesMax: 4 * KIB, from: null, readCommitted: true },
    {
      kind: "group",
      members: random.pick([1, 2]),
      sessionTimeoutMs: 1500,
      commitIntervalMs: 500,
      churnMs: random.pick([0, 3000]),
      staticMembers: random.chance(0.3),
      readCommitted: random.chance(0.7),
      rest: rest(),
    },
  ];
}

/** Returns the usual faults, and restarts in the second half, which rebuild state from what expiry has left. */
export function faultsAfterExpiry(knobs: Knobs, random: SeededRandom): FaultPlan[] {
  const picker = new TargetPicker(random, knobs);
  const crashes = Array.from({ length: 3 }, () => ({
    atMs: between(random, EXPIRY_SAFETY_MS / 2, EXPIRY_SAFETY_MS - 1),
    ...makeFault(random.pick(CRASHES), random, picker),
  }));
  const usual = generateFaults(random, { knobs, safetyMs: EXPIRY_SAFETY_MS });
  return [...usual, ...crashes, ...wrongBoots(random)].sort((one, other) => one.atMs - other.atMs);
}

/** In half of the plans, all nodes boot with the same wrong time, and later with the right one. */
function wrongBoots(random: SeededRandom): FaultPlan[] {
  if (random.chance(0.5)) return [];
  const boot = { kind: "wrongClock", target: 1, hitsAll: true, isPutRight: false, durationMs: 0 } as const;
  const atMs = between(random, 1000, EXPIRY_SAFETY_MS / 2);
  return [
    { ...boot, atMs, byMs: random.pick([-365, 365]) * DAY_MS },
    { ...boot, atMs: atMs + between(random, 2000, 5000), byMs: 0 },
  ];
}
