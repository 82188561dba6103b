import { defaultSourceLimits } from "@chronik/wal";
import type { ObservedNode } from "./observed.ts";
import { demand } from "./violation.ts";

export interface Bounds {
  /** Limit of the partition journal's queue, and the largest append, which is admitted if the queue is empty. */
  readonly journalPendingBytesMax: number;
  readonly requestBytesMax: number;
}

/** The largest replication message. A follower admits it whole if the queue is empty. */
const REPLICATION_BYTES_MAX = defaultSourceLimits.messageBytesMax;
/** Allowance for entries that bypass the limit: truncations, creations and the journal's own markers. */
const ESSENTIAL_BYTES = 64 * 1024;
/** The limit of `PendingProposals`. */
const PROPOSALS_MAX = 4096;

/** Checks that queues stay within their limits. */
export class BoundInvariants {
  readonly #journalBytesMax: number;

  constructor({ journalPendingBytesMax, requestBytesMax }: Bounds) {
    const appendBytesMax = Math.max(requestBytesMax, REPLICATION_BYTES_MAX);
    this.#journalBytesMax = Math.max(journalPendingBytesMax, appendBytesMax) + ESSENTIAL_BYTES;
  }

  afterStep(node: number, { wal, metadata }: Pick<ObservedNode, "wal" | "metadata">): void {
    const { journalPendingBytes } = wal.stats();
    demand(
      journalPendingBytes <= this.#journalBytesMax,
      "the journal queue exceeds its limit",
      () => `node ${node}: ${journalPendingBytes} bytes pending, limit ${this.#journalBytesMax}`,
    );
    demand(
      metadata.pendingProposalCount <= PROPOSALS_MAX,
      "pending proposals exceed their limit",
      () => `node ${node}: ${metadata.pendingProposalCount}`,
    );
  }
}
