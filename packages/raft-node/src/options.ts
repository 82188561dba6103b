import type { Meter } from "@opentelemetry/api";
import { positive, show } from "./checks.ts";
import type { StateMachine } from "./machine.ts";
import type { Metadata, NodeId } from "./members.ts";

/** The options that a node and a test cluster have in common. */
export interface TuningOptions {
  /**
   * A follower campaigns after one to two times this long without a leader. Choose a value that is longer than a write
   * to your disk, than sending your largest command to all other nodes, and than any pause of your event loop. The node
   * checks its timeouts ten times per election timeout. From 50 to 600,000. Default 1,000.
   */
  readonly electionTimeoutMs?: number | undefined;
  /** How long a call without a `signal` or its own `timeoutMs` waits. Default 10,000. */
  readonly timeoutMs?: number | undefined;
  /** Growth of the log between snapshots. The log since the last snapshot is also kept in memory. Default 64 MiB. */
  readonly snapshotIntervalBytes?: number | undefined;
  /** Also takes a snapshot after this many commands. Default 250,000. */
  readonly snapshotIntervalCommands?: number | undefined;
  /**
   * Maximum size of this node's submitted commands that are not yet applied. Beyond it, `submit` rejects with
   * `overloaded`. Default 64 MiB.
   */
  readonly pendingBytesMax?: number | undefined;
}

export type Tuning = { readonly [Name in keyof TuningOptions]-?: number };

/** The checked options of a node. */
export interface NodeSettings extends Tuning {
  readonly id: NodeId;
  readonly address: string;
  readonly machine: StateMachine;
  /** The version of the state machine, as of the start. */
  readonly version: number;
  /** The initial voters by ascending id, or none if this node waits to be added. */
  readonly bootstrap: readonly { readonly id: NodeId; readonly address: string }[];
  /** The addresses through which this node joins a group. */
  readonly seeds: readonly string[];
  readonly isReadReplica: boolean;
  readonly metadata: Metadata;
  /** Throws if this node must not connect to the address. */
  readonly checkAddress: (address: string, name: string) => void;
  /** Number of entries that are kept before a snapshot, for followers that lag slightly. */
  readonly keepEntries: number;
  readonly meter?: Meter | undefined;
}

const MIB = 1024 * 1024;
const METADATA_BYTES_MAX = 4096;

const DEFAULTS: Tuning = {
  electionTimeoutMs: 1000,
  timeoutMs: 10_000,
  snapshotIntervalBytes: 64 * MIB,
  snapshotIntervalCommands: 250_000,
  pendingBytesMax: 64 * MIB,
};

export const TUNING_KEYS = Object.keys(DEFAULTS) as readonly (keyof Tuning)[];

/** @throws RangeError */
export function tuningOf(options: TuningOptions, defaults: Partial<Tuning> = {}): Tuning {
  const tuning = { ...DEFAULTS, ...defaults };
  const electionTimeoutMs = options.electionTimeoutMs ?? tuning.electionTimeoutMs;
  if (typeof electionTimeoutMs !== "number" || !(electionTimeoutMs >= 50 && electionTimeoutMs <= 600_000)) {
    throw new RangeError(`electionTimeoutMs must be a number from 50 to 600,000, not ${show(electionTimeoutMs)}`);
  }
  for (const name of TUNING_KEYS) tuning[name] = positive(options[name] ?? tuning[name], name);
  return tuning;
}

/** @throws TypeError */
export function checkMachine(machine: StateMachine): StateMachine {
  for (const method of ["apply", "snapshot", "restore"] as const) {
    if (typeof machine === "object" && typeof machine?.[method] === "function") continue;
    const found = typeof machine === "object" && machine !== null ? `it has no ${method}` : `it is ${show(machine)}`;
    throw new TypeError(`machine must be an object with the methods apply, snapshot and restore, but ${found}`);
  }
  for (const method of ["digest", "storedPosition", "storedResult"] as const) {
    if (machine[method] === undefined || typeof machine[method] === "function") continue;
    throw new TypeError(`the ${method} of the machine must be a method, not ${show(machine[method])}`);
  }
  return machine;
}

/** Returns a copy. @throws TypeError or RangeError */
export function metadataOf(metadata: Metadata = {}): Metadata {
  const isPlain = typeof metadata === "object" && Object.prototype.toString.call(metadata) === "[object Object]";
  const isValue = (value: unknown): boolean => ["string", "boolean"].includes(typeof value) || Number.isFinite(value);
  if (!isPlain || !Object.values(metadata).every(isValue)) {
    throw new TypeError(`metadata must be an object of strings, numbers and booleans, not ${show(metadata)}`);
  }
  const text = JSON.stringify({ ...metadata });
  if (Buffer.byteLength(text) <= METADATA_BYTES_MAX) return JSON.parse(text) as Metadata;
  throw new RangeError(`metadata has ${Buffer.byteLength(text)} bytes as JSON, and the limit is ${METADATA_BYTES_MAX}`);
}

/** @throws RangeError */
export function versionOf({ version = 1 }: StateMachine): number {
  if (Number.isInteger(version) && version >= 1 && version < 2 ** 32) return version;
  throw new RangeError(`the version of the machine must be an integer from 1 to 2^32 - 1, not ${show(version)}`);
}
