/** What the node programs of both systems implement: `chronik-node.ts` and `hashicorp/`. */
import type { MemberOptions } from "../../raft-node/cluster.ts";

export const KEY_BYTES = 8;
export const SMALL_WRITES: Operation = { kind: "write", bytes: 128, keys: 10_000 };
/** The size of one record of the large state, including its key. */
export const RECORD_BYTES = 1000;

export interface OpenOptions extends MemberOptions {
  readonly automaticSnapshots: boolean;
}

export interface Status {
  readonly isLeader: boolean;
  readonly term: number;
  /** The index of the last command that the state machine has applied. */
  readonly appliedIndex: number;
  readonly records: number;
  /** The number of snapshots that the state machine has restored completely. */
  readonly restores: number;
  /** Where followers send their writes, if the library does not forward them. */
  readonly forwardingAddress?: string;
}

/** What each call of a load does. */
export interface Operation {
  readonly kind: "write" | "read";
  /** The size of a write, including its key. */
  readonly bytes: number;
  /** The number of keys, which the calls use in turn. */
  readonly keys: number;
}

export type Load = Operation & {
  /** On a follower, the leader's `forwardingAddress`, if it has one. */
  readonly forwardTo?: string | undefined;
} & (
    | { /** Clients that each wait for one call at a time. */ readonly clients: number }
    | { /** A fixed rate that does not wait for results. */ readonly perSecond: number }
  );

export interface LoadResult {
  readonly successes: number;
  readonly failures: number;
  readonly seconds: number;
  /** The longest time without a success. */
  readonly longestPauseMs: number;
}

export interface RecordRange {
  readonly first: number;
  readonly count: number;
}

export interface BenchNode {
  open(options: OpenOptions): Promise<void>;
  status(): Status;
  /** Submits one command from which every node generates `count` records, so that the state does not fill the log. */
  fill(range: RecordRange): Promise<void>;
  startLoad(load: Load): void;
  /** Waits for the calls in flight. */
  stopLoad(): Promise<LoadResult>;
  /** Returns the size of the snapshot in bytes. */
  snapshot(): Promise<number>;
  add(member: { readonly id: number; readonly address: string }): Promise<void>;
  collectGarbage(): void;
  /** Only Chronik: reads a key linearizably, and returns the size of its record, or 0. */
  read(key: string): Promise<number>;
  /** Only Chronik: closes the node and its state machine. */
  close(): Promise<void>;
}
