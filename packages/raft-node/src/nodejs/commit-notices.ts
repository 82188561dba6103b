import type { Message } from "@chronik/raft-core";

/** Maximum time for which a notice is held back. */
export const NOTICE_DELAY_MS = 5;
/** How long after its last proposal a follower is assumed to have callers that wait for a commit. */
export const PROPOSER_MS = 1000;

/**
 * Saves the empty append with which a leader announces each commit, and its response. Under load, they are half of all
 * messages, although the next append carries the commit index too. A notice is therefore held back briefly, and dropped
 * if another append follows. Raft tolerates delayed and lost messages, so this can only affect latency.
 *
 * No call waits for the delay. A follower that forwards commands gets its notices immediately. For a read, the notice
 * precedes the leader's response, because the messages to a peer keep their order.
 */
export class CommitNotices {
  readonly #transmit: (message: Message) => void;
  /** By recipient. */
  readonly #held = new Map<number, Message>();
  /** The time of each follower's last proposal, until it has expired. */
  readonly #proposedAtMs = new Map<number, number>();
  #timer: NodeJS.Timeout | undefined;

  constructor(transmit: (message: Message) => void) {
    this.#transmit = transmit;
  }

  onReceived({ kind, from }: Message): void {
    if (kind === "proposeRequest") this.#proposedAtMs.set(from, performance.now());
  }

  /** Transmits any message, now or after the delay. */
  send(message: Message): void {
    const isAppend = message.kind === "appendRequest";
    if (isAppend && message.entries.length === 0 && !this.#isProposer(message.to)) {
      this.#held.set(message.to, message);
      this.#timer ??= setTimeout(() => this.flush(), NOTICE_DELAY_MS);
      return;
    }
    const held = this.#held.get(message.to);
    this.#held.delete(message.to);
    if (held !== undefined && !isAppend) this.#transmit(held);
    this.#transmit(message);
  }

  /** Transmits the notices that are held back. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const message of this.#held.values()) this.#transmit(message);
    this.#held.clear();
  }

  #isProposer(node: number): boolean {
    const proposedAtMs = this.#proposedAtMs.get(node);
    if (proposedAtMs === undefined) return false;
    if (performance.now() - proposedAtMs < PROPOSER_MS) return true;
    this.#proposedAtMs.delete(node);
    return false;
  }
}
