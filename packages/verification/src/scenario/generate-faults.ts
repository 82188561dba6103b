import type { SeededRandom } from "@chronik/wal/testing";
import { between } from "./between.ts";
import type { FaultGenerators } from "./fault-generators.ts";
import type { Fault, FaultKind, FaultPlan } from "./fault-plan.ts";
import { ACCIDENT_GENERATORS } from "./generate-accidents.ts";
import type { Knobs } from "./plan.ts";
import { duration, TargetPicker } from "./target-picker.ts";

export const DAY_MS = 86_400_000;

/** Groups of fault kinds that interact enough to deserve their own runs. */
const FAMILIES: Readonly<Record<string, readonly FaultKind[]>> = {
  crashes: ["kill", "powerCut", "crashAtEffect", "crashInRecovery", "restartLoop"],
  stops: ["terminate", "pause", "kill"],
  network: ["oneWay", "isolate", "split", "ring", "slowLink", "reset", "halfOpen"],
  disks: ["diskError", "diskFull", "slowDisk", "stalledDisk", "wipe", "rot", "segmentRot"],
  elections: ["powerCut", "crashAtEffect", "crashInRecovery", "isolate"],
  storage: ["diskError", "diskFull", "slowDisk", "powerCut", "crashAtEffect", "segmentRot"],
  clocks: ["clockSkew", "clockJump", "wrongClock", "pause"],
  timestamps: ["oddTimestamps"],
  members: ["join", "leave", "wipe", "kill", "powerCut", "isolate"],
  accidents: ["loseDisks", "restoreFolder", "damageFolder"],
  fullDisks: ["fullLeader", "diskFull"],
};
const MIXED = Object.values(FAMILIES);
const KINDS: readonly FaultKind[] = [...new Set(MIXED.flat())];

/** For plans in which a crash loses records: many crashes, mixed with other interference. */
const CRASHES: readonly FaultKind[] = [
  "powerCut",
  "powerCut",
  "powerCut",
  "kill",
  "crashAtEffect",
  "slowDisk",
  "terminate",
  "reset",
];

/** Generates a plan's faults, sorted by time. If `only` is given, only those kinds are used. */
export function generateFaults(
  random: SeededRandom,
  plan: { knobs: Knobs; safetyMs: number },
  only?: readonly FaultKind[],
): FaultPlan[] {
  const { uncleanElections, uncleanTopic } = plan.knobs;
  if (uncleanElections && uncleanTopic === undefined && only === undefined) return successions(random, plan);
  const kinds = only ?? (plan.knobs.flushMessages > 1 ? CRASHES : chooseKinds(random));
  if (kinds.length === 0) return [];
  const picker = new TargetPicker(random, plan.knobs);
  const count = random.pick([1, 2, 4, 8, 16]);
  const earliestMs = random.chance(0.2) ? -1000 : 0;
  const faults: FaultPlan[] = [];
  for (let index = 0; index < count; index++) {
    const atMs = between(random, earliestMs, Math.floor(plan.safetyMs * 0.85));
    const fault = makeFault(random.pick(kinds), random, picker);
    faults.push({ atMs, ...fault });
    if (fault.kind !== "diskError" || fault.on !== "datasync" || random.chance(0.3)) continue;
    // After a failed sync, the data is still in the page cache and marked clean. Only a power loss reveals that it
    // never reached the disk.
    const cutMs = Math.min(atMs + between(random, 20, 1000), plan.safetyMs - 1);
    faults.push({ atMs: cutMs, kind: "powerCut", targets: [fault.target], durationMs: duration(random) });
  }
  return faults.sort((one, other) => one.atMs - other.atMs);
}

/**
 * Generates faults that force unclean elections: a follower is down while its leader continues alone, and the leader
 * dies as the follower returns. Other faults are occasionally mixed in.
 */
function successions(random: SeededRandom, { knobs, safetyMs }: { knobs: Knobs; safetyMs: number }): FaultPlan[] {
  const picker = new TargetPicker(random, knobs);
  const faults: FaultPlan[] = [];
  for (let atMs = between(random, 0, 500); atMs < safetyMs * 0.7; atMs += between(random, 2500, 6000)) {
    const partition = random.below(knobs.partitionCount);
    const downMs = knobs.brokerSessionTimeoutMs + between(random, 300, 1000);
    faults.push({ atMs, kind: "kill", target: `followerOf${partition}`, durationMs: downMs });
    const lastMs = atMs + downMs - between(random, 0, 200);
    faults.push({ atMs: lastMs, kind: "kill", target: `leaderOf${partition}`, durationMs: duration(random) + 500 });
    if (random.chance(0.3)) faults.push({ atMs, ...makeFault(random.pick(KINDS), random, picker) });
  }
  return faults.filter(({ atMs }) => atMs < safetyMs * 0.85).sort((one, other) => one.atMs - other.atMs);
}

function chooseKinds(random: SeededRandom): readonly FaultKind[] {
  const shape = random.below(10);
  if (shape === 0) return [];
  if (shape <= 4) return random.pick(MIXED);
  if (shape === 5) return [random.pick(KINDS)];
  const some = KINDS.filter(() => random.chance(0.3));
  return some.length > 0 ? some : KINDS;
}

const GENERATORS: FaultGenerators<FaultKind> = {
  ...ACCIDENT_GENERATORS,
  kill: (random, picker) => ({ kind: "kill", target: picker.one(), durationMs: duration(random) }),
  powerCut: (random, picker) => ({
    kind: "powerCut",
    targets: random.chance(0.4) ? "all" : picker.some(),
    durationMs: duration(random),
  }),
  crashAtEffect: (random, picker) => ({ kind: "crashAtEffect", ...crash(random, picker) }),
  crashInRecovery: (random, picker) => ({ kind: "crashInRecovery", ...crash(random, picker) }),
  pause: (random, picker) => ({ kind: "pause", target: picker.one(), durationMs: duration(random) }),
  restartLoop: (random, picker) => ({
    kind: "restartLoop",
    target: picker.one(),
    times: between(random, 2, 6),
    durationMs: between(random, 500, 4000),
  }),
  terminate: (random, picker) => ({ kind: "terminate", target: picker.one(), durationMs: duration(random) }),
  oneWay: (random, picker) => ({ kind: "oneWay", from: picker.one(), to: picker.one(), durationMs: duration(random) }),
  isolate: (random, picker) => ({
    kind: "isolate",
    target: picker.one(),
    clients: random.chance(0.5),
    durationMs: duration(random),
  }),
  split: (random, picker) => ({ kind: "split", side: picker.some(), durationMs: duration(random) }),
  ring: (random) => ({ kind: "ring", durationMs: duration(random) }),
  slowLink: (random, picker) => ({
    kind: "slowLink",
    target: picker.one(),
    latencyMs: random.pick([20, 150, 800]),
    bytesPerMs: random.pick([0, 1, 50]),
    durationMs: duration(random),
  }),
  reset: (random, picker) => ({ kind: "reset", target: picker.one(), clients: random.chance(0.5) }),
  halfOpen: (_, picker) => ({ kind: "halfOpen", target: picker.one() }),
  diskError: (random, picker) => ({
    kind: "diskError",
    target: picker.one(),
    on: random.pick(["read", "write", "datasync"] as const),
    durationMs: duration(random),
  }),
  diskFull: (random, picker) => ({
    kind: "diskFull",
    target: picker.one(),
    freeBytes: random.pick([0, 2000, 50_000]),
    durationMs: duration(random),
  }),
  slowDisk: (random, picker) => ({
    kind: "slowDisk",
    target: picker.one(),
    syncMs: random.pick([20, 200]),
    durationMs: duration(random),
  }),
  stalledDisk: (random, picker) => ({ kind: "stalledDisk", target: picker.one(), durationMs: duration(random) }),
  wipe: (random, picker) => ({ kind: "wipe", target: picker.one(), durationMs: duration(random) }),
  rot: (random, picker) => ({ kind: "rot", target: picker.one(), durationMs: duration(random) }),
  segmentRot: (_, picker) => ({ kind: "segmentRot", target: picker.one() }),
  raftRot: (random, picker) => ({
    kind: "raftRot",
    target: picker.one(),
    part: random.pick(["entries", "snapshot"]),
    durationMs: duration(random),
  }),
  indexRot: (_, picker) => ({ kind: "indexRot", target: picker.one() }),
  clockSkew: (random, picker) => ({
    kind: "clockSkew",
    target: picker.one(),
    ppm: random.pick([-50_000, -1000, 1000, 50_000]),
    durationMs: duration(random),
  }),
  join: () => ({ kind: "join" }),
  // Prefer a node that joined later, because initial voters have replicas.
  leave: (random, picker) => ({ kind: "leave", target: random.chance(0.7) ? picker.joined() : picker.one() }),
  wrongClock: (random, picker) => {
    const target = picker.one();
    const byMs = random.pick([-365, -3, 3, 30, 365]) * DAY_MS;
    const isPutRight = random.chance(0.7);
    const durationMs = between(random, 1000, 6000);
    // It takes no random number, so that the other faults of a seed do not depend on it.
    return { kind: "wrongClock", target, hitsAll: durationMs % 2 === 0, byMs, isPutRight, durationMs };
  },
  oddTimestamps: (random) => ({
    kind: "oddTimestamps",
    timestamp: random.pick(["seconds", "microseconds", "nanoseconds", "none", "zero"]),
    durationMs: duration(random),
  }),
  clockJump: (random, picker) => ({
    kind: "clockJump",
    target: picker.one(),
    byMs: random.pick([-30 * DAY_MS, -3_600_000, -5, 5, 3_600_000, 30 * DAY_MS]),
  }),
};

/** All fault kinds. */
export const FAULT_KINDS = Object.keys(GENERATORS) as readonly FaultKind[];

export function makeFault(kind: FaultKind, random: SeededRandom, picker: TargetPicker): Fault {
  return GENERATORS[kind](random, picker);
}

function crash(random: SeededRandom, picker: TargetPicker) {
  return {
    target: picker.one(),
    effects: 1 + random.below(random.pick([3, 30, 300])),
    power: random.chance(0.7),
    durationMs: duration(random),
  };
}
