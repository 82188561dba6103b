import { SeededRandom } from "@chronik/testkit";
import type { NodeId } from "../../src/index.ts";
import type { ApplicationStyle } from "./sim-application.ts";
import { drawWitnesses } from "./witnesses.ts";

/**
 * The parameters of one run. Runs differ in their faults and configuration (swarm testing, Groce et al. 2012), because
 * enabling all faults and small limits at once would mask their effects.
 */
export interface RunConfig {
  readonly voters: readonly NodeId[];
  /** Initial learners. If there are any, the membership never changes, and learners may lose their disks. */
  readonly learners: readonly NodeId[];
  /** Nodes whose storage is a witness's, members or not. */
  readonly witnesses: readonly NodeId[];
  readonly electionTimeoutTicks: number;
  readonly lease: boolean;
  /** Restart voters during elections, and crash leaders before their first commit. */
  readonly electionFaults: boolean;
  /** Make logs and terms diverge before the liveness check. */
  readonly forcesDivergence: boolean;
  /** Messages reach the wrong server, or arrive broken. */
  readonly invalidMessages: boolean;
  readonly style: ApplicationStyle;
  readonly faultGapMsMax: number;
  /** How often each kind of fault is drawn, in the order of the list of faults. */
  readonly faultWeights: readonly number[];
  readonly node: {
    readonly electionTimeoutTicks: number;
    readonly heartbeatTicks: number;
    readonly appendBytesMax: number;
    readonly uncommittedBytesMax: number;
    readonly committedBytesMax: number;
    readonly inflightCountMax: number;
    readonly inflightBytesMax: number;
    readonly snapshotChunkBytes: number;
    readonly outstandingWritesMax: number;
    readonly withheldMessagesMax: number;
    readonly pendingReadsMax: number;
  };
  /** Per-node settings. */
  readonly of: readonly {
    readonly electionDelayTicks: number;
    readonly loop: { readonly snapshotIntervalEntries: number; readonly snapshotKeepEntries: number };
  }[];
}

/** The position of leadership transfers in the list of faults. */
const TRANSFER_FAULT = 7;

/** Choices of initial voters. Even sizes allow a split into equal halves. */
const INITIAL_VOTERS: readonly (readonly NodeId[])[] = [
  [1],
  [1, 2],
  [1, 2, 3],
  [1, 2, 3],
  [1, 2, 3, 4],
  [1, 2, 3, 4, 5],
];

export function drawRunConfig(seed: number, nodes: readonly NodeId[], faultCount: number): RunConfig {
  const random = new SeededRandom(seed);
  const withLearners = random.chance(0.12);
  const voters = withLearners ? [1, 2, 3] : random.pick(INITIAL_VOTERS);
  const electionFaults = random.chance(0.4);
  const electionTimeoutTicks = random.pick([5, 10, 20]);
  const weights = Array.from({ length: faultCount }, () => random.pick([0, 1, 1, 3]));
  // Many runs use only a few kinds of fault, so that their effects are not masked.
  if (random.chance(0.5)) {
    weights.fill(0);
    for (let kinds = random.between(1, 3); kinds > 0; kinds--) weights[random.below(faultCount)] = 3;
  }
  // Some histories need many elections close together, and little else.
  if (electionFaults && random.chance(0.5)) weights.fill(0);
  const style = { isAsync: random.chance(0.3), hasStore: random.chance(0.35) };
  // A store does little without transfers, which the last kind of fault causes.
  if (style.hasStore && random.chance(0.6)) weights[faultCount - 1] = 3;
  const tiny = random.chance(0.1);
  const limit = (...choices: readonly number[]) => (tiny ? 1 : random.pick(choices));
  const snapshotIntervalEntries = random.pick([8, 40, 100_000]);
  const someKeepAll = random.chance(0.3);
  const priorities = random.chance(0.25);
  const lease = random.chance(0.4);
  // A stale lease needs a transfer that is late by just the right time, and an otherwise healthy group.
  if (lease && !electionFaults && new SeededRandom(seed + 2).chance(0.2)) weights.fill(0)[TRANSFER_FAULT] = 3;
  return {
    voters,
    learners: withLearners ? [4, 5] : [],
    // Uses a separate generator, so that witnesses do not affect the rest of the config.
    witnesses: drawWitnesses(new SeededRandom(seed + 1), withLearners ? voters : nodes, voters),
    electionTimeoutTicks,
    lease,
    electionFaults,
    forcesDivergence: voters.length === 3 && random.chance(0.35),
    invalidMessages: random.chance(0.3),
    faultGapMsMax: random.pick([40, 100, 300]),
    faultWeights: weights,
    style,
    node: {
      electionTimeoutTicks,
      heartbeatTicks: random.pick([1, 1, 2, 3]),
      appendBytesMax: electionFaults ? limit(1, 1, 4096) : limit(1, 24, 4096),
      uncommittedBytesMax: limit(80, 4096),
      committedBytesMax: limit(1, 64, 4096),
      inflightCountMax: limit(1, 3, 64),
      inflightBytesMax: limit(8, 4096),
      snapshotChunkBytes: random.pick([tiny ? 8 : 24, 4096]),
      outstandingWritesMax: limit(1, 2, 16),
      withheldMessagesMax: tiny ? 4 : random.pick([4, 256]),
      pendingReadsMax: limit(2, 256),
    },
    of: nodes.map(() => ({
      electionDelayTicks: priorities ? random.pick([0, 0, 5, 15]) : 0,
      loop: {
        snapshotIntervalEntries: someKeepAll && random.chance(0.5) ? 100_000 : snapshotIntervalEntries,
        snapshotKeepEntries: random.pick([1, 10]),
      },
    })),
  };
}
