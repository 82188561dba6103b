import type { Message } from "./message.ts";

interface Withheld {
  /** The write that must be durable first. */
  readonly seq: number;
  readonly message: Message;
}

/**
 * Outgoing messages. Each is released immediately, or once the state that it promises is on stable storage.
 *
 * Raft tolerates message loss, so the outbox may drop messages: while the disk is stalled, at most `withheldMax` wait
 * and the oldest are dropped first. An acknowledgment replaces the previous one if both wait for the same write.
 */
export class Outbox {
  readonly #withheldMax: number;
  #ready: Message[] = [];
  #withheld: Withheld[] = [];

  constructor(withheldMax: number) {
    this.#withheldMax = withheldMax;
  }

  get hasMessages(): boolean {
    return this.#ready.length > 0;
  }

  send(message: Message): void {
    this.#ready.push(message);
  }

  /** Sends when write `seq` is durable. */
  withhold(seq: number, message: Message): void {
    const newest = this.#withheld.at(-1);
    if (newest !== undefined && newest.seq === seq && supersedes(message, newest.message)) this.#withheld.pop();
    this.#withheld.push({ seq, message });
    if (this.#withheld.length > this.#withheldMax) this.#withheld.shift();
  }

  /**
   * Called when the log is truncated from `index`. Drops withheld acknowledgments of those entries, because their write
   * may never have contained them.
   */
  retract(index: number): void {
    this.#withheld = this.#withheld.filter(
      ({ message }) => message.kind !== "appendResponse" || !message.accepted || message.matchIndex < index,
    );
  }

  durable(seq: number): void {
    if (this.#withheld.length === 0) return;
    const waiting: Withheld[] = [];
    for (const item of this.#withheld) {
      if (item.seq <= seq) this.#ready.push(item.message);
      else waiting.push(item);
    }
    this.#withheld = waiting;
  }

  take(): readonly Message[] {
    const messages = this.#ready;
    this.#ready = [];
    return messages;
  }
}

function supersedes(later: Message, earlier: Message): boolean {
  return (
    later.kind === "appendResponse" &&
    earlier.kind === "appendResponse" &&
    later.to === earlier.to &&
    later.term === earlier.term &&
    later.accepted &&
    earlier.accepted &&
    later.matchIndex >= earlier.matchIndex
  );
}
