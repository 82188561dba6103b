import { describe, isCount, missingMethod } from "./arguments.ts";
import type { Configuration } from "./configuration.ts";
import { configurationOf, NO_MEMBERS } from "./configuration.ts";
import type { NodeId } from "./entry.ts";
import { RaftError } from "./error.ts";
import type { LogReader, MonotonicClock, RaftTrace, Random } from "./ports.ts";

/** The options of one node. Times are in ticks: the application chooses the length of a tick and calls `tick`. */
export interface RaftOptions {
  /** This node's id, a positive integer. */
  readonly id: NodeId;
  /**
   * The initial voters of a new group. The first leader records them in the log, which then takes precedence. Never
   * change the list afterward. Empty for a node that joins an existing group.
   */
  readonly voters: readonly NodeId[];
  /** The learners of a new group. Default: none. */
  readonly learners?: readonly NodeId[];
  /** Which of `voters` are witnesses. Default: none. */
  readonly witnesses?: readonly NodeId[];
  /**
   * Makes this node a witness: it votes and acknowledges entries, but stores no payloads, has no state machine and
   * never leads. Fixed for the lifetime of its storage. Default false.
   */
  readonly witness?: boolean;
  readonly log: LogReader;
  readonly random: Random;
  /**
   * A follower campaigns after one to two times this many ticks without a leader. A leader steps down after this many
   * ticks without a quorum. Default 10.
   */
  readonly electionTimeoutTicks?: number;
  /** Interval between the leader's heartbeats. Default 1. */
  readonly heartbeatTicks?: number;
  /**
   * Election priority: this many ticks are added to every election timeout, so that nodes with fewer go first. Default
   * 0.
   */
  readonly electionDelayTicks?: number;
  /** Maximum payload of one append message. A single entry is always sent. Default 1 MiB. */
  readonly appendBytesMax?: number;
  /** Maximum size of one command. A larger one is rejected with `entryTooLarge`. Default 8 MiB. */
  readonly entryBytesMax?: number;
  /** Maximum size of uncommitted commands. Further proposals are rejected with `uncommittedLimit`. Default 64 MiB. */
  readonly uncommittedBytesMax?: number;
  /** Maximum size of the committed entries in one Ready. Default 4 MiB. */
  readonly committedBytesMax?: number;
  /** Maximum number of unacknowledged appends per follower, which is then paused until it responds. Default 256. */
  readonly inflightCountMax?: number;
  /** Maximum unacknowledged payload per follower. Default 16 MiB. */
  readonly inflightBytesMax?: number;
  /** Size of a snapshot chunk. Default 1 MiB. */
  readonly snapshotChunkBytes?: number;
  /** The largest snapshot that is accepted from a leader. Default 1 GiB. */
  readonly snapshotBytesMax?: number;
  /**
   * Maximum memory of the entries that a leader keeps through a compaction, because a follower needs them after the
   * snapshot that it is being sent. Beyond it, that follower needs another snapshot. Default 128 MiB.
   */
  readonly catchUpBytesMax?: number;
  /**
   * Keeps the bytes of snapshots outside the log, which holds a `StoredSnapshot` instead. A `MessageLoop` sets it if it
   * has a `snapshotStore`. Fixed for the lifetime of the storage. Default false.
   */
  readonly storedSnapshots?: boolean;
  /**
   * Keeps a voter running that has lost acknowledged entries, instead of failing with `RAFT_STATE_LOST`. The
   * application must then keep it from voting, with storage identities and `setCaution`. Default false.
   */
  readonly toleratesLostState?: boolean;
  /** Maximum number of in-flight writes. Further entries accumulate for the next write. Default 64. */
  readonly outstandingWritesMax?: number;
  /** Maximum number of messages waiting for stable storage. Beyond it, the oldest are dropped. Default 4096. */
  readonly withheldMessagesMax?: number;
  /** Maximum number of reads waiting for confirmation. Further reads are rejected with `readLimit`. Default 4096. */
  readonly pendingReadsMax?: number;
  /** Serves reads without a heartbeat round while the leader holds a lease. Default: off. */
  readonly lease?: LeaseOptions;
  /** For trace validation against the TLA+ specification. Default: none. */
  readonly trace?: RaftTrace;
}

/**
 * Lease reads trust clocks to run at about the same speed (thesis, section 6.4.1). Enable them on all nodes or on none.
 */
export interface LeaseOptions {
  readonly clock: MonotonicClock;
  /**
   * How long a quorum's acknowledgment of a heartbeat stays valid, measured from when the heartbeat was sent. Must be
   * shorter than `electionTimeoutTicks` ticks on the fastest clock of the group.
   */
  readonly durationMs: number;
}

export type ResolvedOptions = Required<Omit<RaftOptions, "voters" | "learners" | "witnesses" | "lease" | "trace">> & {
  readonly initial: Configuration;
  readonly lease: LeaseOptions | undefined;
  readonly trace: RaftTrace | undefined;
};

const KIB = 1024;
const MIB = 1024 * KIB;

const DEFAULTS = {
  electionTimeoutTicks: 10,
  heartbeatTicks: 1,
  electionDelayTicks: 0,
  appendBytesMax: MIB,
  entryBytesMax: 8 * MIB,
  uncommittedBytesMax: 64 * MIB,
  committedBytesMax: 4 * MIB,
  inflightCountMax: 256,
  inflightBytesMax: 16 * MIB,
  snapshotChunkBytes: MIB,
  snapshotBytesMax: KIB * MIB,
  catchUpBytesMax: 128 * MIB,
  outstandingWritesMax: 64,
  withheldMessagesMax: 4096,
  pendingReadsMax: 4096,
};

export const LOG_READER_METHODS: readonly string[] = [
  "hardState",
  "snapshot",
  "firstIndex",
  "lastIndex",
  "term",
  "entries",
];

const NUMBERS = Object.keys(DEFAULTS) as readonly (keyof typeof DEFAULTS)[];

/** @throws {RaftError} `RAFT_OPTIONS_INVALID` */
export function resolveOptions(options: RaftOptions): ResolvedOptions {
  if (!options) throw invalid("the options are missing");
  const { lease, trace, id, log } = options;
  if (!isCount(id) || id === 0) throw invalid(`id ${describe(id)} is not a positive integer`);
  const initial = initialConfiguration(options);
  const witness = flagOf(options, "witness");
  const storedSnapshots = flagOf(options, "storedSnapshots");
  const toleratesLostState = flagOf(options, "toleratesLostState");
  requirePort("log", log, LOG_READER_METHODS);
  if (trace !== undefined) requirePort("trace", trace, ["record"]);
  const random = checkedRandom(options.random);
  // The spread comes last because V8 is slow to build a literal with properties after a spread.
  const resolved = {
    id,
    log,
    random,
    witness,
    storedSnapshots,
    toleratesLostState,
    initial,
    lease: lease === undefined ? undefined : checkedLease(lease),
    trace,
    ...DEFAULTS,
  };
  for (const name of NUMBERS) {
    const value = options[name];
    if (value === undefined) continue;
    const atLeast = name === "electionDelayTicks" ? 0 : 1;
    if (!Number.isSafeInteger(value) || value < atLeast)
      throw invalid(`${name} is ${describe(value)}: not an integer of at least ${atLeast}`);
    resolved[name] = value;
  }
  if (resolved.heartbeatTicks >= resolved.electionTimeoutTicks)
    throw invalid("heartbeatTicks must be less than electionTimeoutTicks");
  if (witness && storedSnapshots) throw invalid("a witness stores no snapshots");
  return resolved;
}

/**
 * Returns the members of a new group, or `NO_MEMBERS` for a node that joins one.
 *
 * @throws {RaftError} `RAFT_OPTIONS_INVALID`
 */
export function initialConfiguration(options: Pick<RaftOptions, "voters" | "learners" | "witnesses">): Configuration {
  const voters = idsOf("voters", options.voters);
  const learners = idsOf("learners", options.learners ?? []);
  const witnesses = idsOf("witnesses", options.witnesses ?? []);
  if (voters.length + learners.length + witnesses.length === 0) return NO_MEMBERS;
  if (configurationOf({ voters, learners }) === undefined) {
    if (learners.length === 0) throw invalid(`voters [${voters}] must be distinct positive integers`);
    throw invalid(`voters [${voters}] and learners [${learners}] must be disjoint sets of positive integers`);
  }
  const initial = configurationOf({ voters, learners, witnesses });
  if (initial === undefined) throw invalid(`witnesses [${witnesses}] must be at most half of the voters [${voters}]`);
  return initial;
}

/** @throws {RaftError} `RAFT_OPTIONS_INVALID` if the port lacks one of the methods. */
export function requirePort(name: string, port: unknown, methods: readonly string[]): void {
  const missing = missingMethod(port, methods);
  if (missing !== undefined) throw invalid(`${name} must be an object with the method ${missing}`);
}

function idsOf(name: string, list: Iterable<NodeId>): NodeId[] {
  if (typeof list !== "object" || !list?.[Symbol.iterator]) throw invalid(`${name} is ${describe(list)}: not an array`);
  const ids = [...list];
  for (const id of ids) if (typeof id !== "number") throw invalid(`${name} contains ${describe(id)}: not a number`);
  return ids;
}

function flagOf(options: RaftOptions, name: "witness" | "storedSnapshots" | "toleratesLostState"): boolean {
  const value = options[name] ?? false;
  if (typeof value !== "boolean") throw invalid(`${name} is ${describe(value)}: not a boolean`);
  return value;
}

/** With NaN, a node would campaign on every tick. With a fraction, the leader would drop its forwarded reads. */
function checkedRandom(random: Random): Random {
  requirePort("random", random, ["below"]);
  return {
    below(bound: number): number {
      const value = random.below(bound);
      if (typeof value === "number" && value >= 0) return Math.min(Math.floor(value), bound - 1);
      throw invalid(`random.below(${bound}) returned ${describe(value)}: not a number from 0`);
    },
  };
}

function checkedLease(lease: LeaseOptions): LeaseOptions {
  const durationMs = lease?.durationMs;
  if (typeof durationMs !== "number" || !(durationMs > 0)) throw invalid("lease.durationMs must be positive");
  requirePort("lease.clock", lease.clock, ["nowMs"]);
  return { clock: lease.clock, durationMs };
}

function invalid(what: string): RaftError {
  return new RaftError("RAFT_OPTIONS_INVALID", what);
}
