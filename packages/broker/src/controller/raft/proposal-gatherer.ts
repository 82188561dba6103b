import type { NodeId, ProposeResult } from "@chronik/raft-core";
import type { ProposalSink } from "../../metadata/index.ts";
import { NO_NODE } from "../../metadata/index.ts";
import type { Timers } from "../../ports.ts";

/** A batch of this size is sent immediately. It is well below the limits of a message and of a Raft log write. */
const BYTES_MAX = 1024 * 1024;

/** The part of Raft that proposals need. */
export interface Proposing {
  basicStatus(): { readonly leader: NodeId };
  propose(data: readonly Uint8Array[]): ProposeResult | { readonly ok: false };
}

/**
 * Batches the proposals of one event loop turn. A returning node may change the ISR of a thousand partitions; batched,
 * that takes one message to the leader, one write and one message to each follower.
 *
 * A batch that Raft rejects is dropped, as it could be in transit, and its proposers retry.
 */
export class ProposalGatherer implements ProposalSink {
  /** Called with each proposal that is accepted for sending. */
  onProposed: (bytes: Uint8Array) => void = () => {};
  readonly #timers: Timers;
  #raft: Proposing | null = null;
  #gathered: Uint8Array[] = [];
  #gatheredBytes = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Connects Raft late, because Raft needs the metadata log, which needs this. Until then proposers see no leader. */
  connect(raft: Proposing): void {
    this.#raft = raft;
  }

  propose(bytes: Uint8Array): ReturnType<ProposalSink["propose"]> {
    if ((this.#raft?.basicStatus().leader ?? NO_NODE) === NO_NODE) return { ok: false, reason: "noLeader" };
    this.onProposed(bytes);
    if (this.#gathered.length === 0) this.#timers.defer(() => this.#flush());
    this.#gathered.push(bytes);
    this.#gatheredBytes += bytes.length;
    if (this.#gatheredBytes >= BYTES_MAX) this.#flush();
    return { ok: true };
  }

  #flush(): void {
    if (this.#gathered.length === 0) return;
    const data = this.#gathered;
    this.#gathered = [];
    this.#gatheredBytes = 0;
    this.#raft?.propose(data);
  }
}
