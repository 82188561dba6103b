import { type HeapProfiler, Session } from "node:inspector";
import { type Spread, spreadOf } from "../shared/statistics.ts";
import { BatchMember, Group, LoopMember, type Member, type MemberOptions, RawMember } from "./group.ts";
import { CountingLog, InstantLog, type ReadCounts } from "./instant-log.ts";
import { Load } from "./load.ts";

const DRIVERS: Readonly<Record<string, (options: MemberOptions) => Member>> = {
  RawNode: (options) => new RawMember(options),
  MessageLoop: (options) => new LoopMember(options),
  "MessageLoop.batch": (options) => new BatchMember(options),
};

export interface Scenario {
  readonly driver: string;
  readonly inFlight: number;
  readonly payloadBytes: number;
}

export const SCENARIOS: readonly Scenario[] = Object.keys(DRIVERS).flatMap((driver) =>
  [1, 256].flatMap((inFlight) => [0, 1024].map((payloadBytes) => ({ driver, inFlight, payloadBytes }))),
);

export interface Measurement extends Scenario {
  /** Rates until the leader, and until all three servers, had applied the proposals of a round. */
  readonly commitsPerSecond: Spread;
  readonly commitsByAllPerSecond: Spread;
  /** Wall-clock time in the median round. It covers all three servers, because they share one core. */
  readonly nanosecondsPerCommit: number;
  /** Process CPU time, including the garbage collector and compiler threads. Less sensitive to other load. */
  readonly cpuNanosecondsPerCommit: number;
  /** Totals over all three servers. */
  readonly perCommit: ReadCounts & { readonly messages: number; readonly allocatedBytes: number };
}

/** Number of proposals in the untimed runs that count reads and sample allocations. */
const COUNTED = 20_000;
const SAMPLED = 100_000;
/** Rounds before the first that counts. */
const WARM_UP_ROUNDS = 3;
/** Heap sampling interval, which gives a few thousand samples per run. */
const SAMPLING_INTERVAL_BYTES = 16_384;

export function measure(scenario: Scenario, rounds: { count: number; ms: number }): Measurement {
  const group = groupOf(scenario, () => new InstantLog());
  let proposals = 1_000;
  for (let round = 0; round < WARM_UP_ROUNDS; round++) {
    const { allMs } = group.run(proposals);
    proposals = Math.max(1_000, Math.round((proposals * rounds.ms) / allMs));
  }
  const times = Array.from({ length: rounds.count }, () => group.run(proposals));
  const commitsPerSecond = spreadOf(times.map(({ leaderMs }) => (1_000 * proposals) / leaderMs));
  return {
    ...scenario,
    commitsPerSecond,
    commitsByAllPerSecond: spreadOf(times.map(({ allMs }) => (1_000 * proposals) / allMs)),
    nanosecondsPerCommit: 1e9 / commitsPerSecond.median,
    cpuNanosecondsPerCommit: spreadOf(times.map(({ cpuMs }) => (1e6 * cpuMs) / proposals)).median,
    perCommit: { ...count(scenario), allocatedBytes: allocatedBytes(() => group.run(SAMPLED)) / SAMPLED },
  };
}

function groupOf({ driver, inFlight, payloadBytes }: Scenario, createLog: () => InstantLog): Group {
  return new Group(new Load(inFlight, payloadBytes), DRIVERS[driver]!, createLog);
}

/** Counts in a separate run, so that counting does not affect the timings. */
function count(scenario: Scenario): ReadCounts & { messages: number } {
  const counts: ReadCounts = { firstIndex: 0, lastIndex: 0, term: 0, entries: 0 };
  const group = groupOf(scenario, () => new CountingLog(counts));
  group.run(COUNTED);
  const before = { ...counts, messages: group.sent };
  group.run(COUNTED);
  return {
    firstIndex: (counts.firstIndex - before.firstIndex) / COUNTED,
    lastIndex: (counts.lastIndex - before.lastIndex) / COUNTED,
    term: (counts.term - before.term) / COUNTED,
    entries: (counts.entries - before.entries) / COUNTED,
    messages: (group.sent - before.messages) / COUNTED,
  };
}

/**
 * Estimates the bytes allocated during `action` with V8's sampling heap profiler, including collected objects.
 * Comparing heap sizes would miss short-lived objects.
 */
function allocatedBytes(action: () => void): number {
  const session = new Session();
  session.connect();
  session.post("HeapProfiler.startSampling", {
    samplingInterval: SAMPLING_INTERVAL_BYTES,
    includeObjectsCollectedByMajorGC: true,
    includeObjectsCollectedByMinorGC: true,
  } as object);
  action();
  let bytes = 0;
  session.post("HeapProfiler.stopSampling", (error, result) => {
    if (error !== null) throw error;
    bytes = bytesBelow(result.profile.head);
  });
  session.disconnect();
  return bytes;
}

function bytesBelow(node: HeapProfiler.SamplingHeapProfileNode): number {
  return node.children.reduce((bytes, child) => bytes + bytesBelow(child), node.selfSize);
}
