/** What the node programs of both systems implement: `chronik-node.ts` and `hashicorp/`. */
import type { MemberOptions } from "../../raft-node/cluster.ts";

export const WRITE_BYTES = 128;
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
}

/** Either clients that each wait for one write at a time, or a fixed rate that does not wait for acknowledgments. */
export type Load = { readonly clients: number } | { readonly perSecond: number };

export interface LoadResult {
  readonly writes: number;
  readonly failures: number;
  readonly seconds: number;
  /** The longest time without an acknowledgment. */
  readonly longestPauseMs: number;
}

export interface BenchNode {
  open(options: OpenOptions): Promise<void>;
  status(): Status;
  /** Submits one command from which every node generates `count` records, so that the state does not fill the log. */
  fill(range: { readonly first: number; readonly count: number }): Promise<void>;
  startLoad(load: Load): void;
  /** Waits for the writes in flight. */
  stopLoad(): Promise<LoadResult>;
  /** Returns the size of the snapshot in bytes. */
  snapshot(): Promise<number>;
  add(member: { readonly id: number; readonly address: string }): Promise<void>;
  collectGarbage(): void;
}
