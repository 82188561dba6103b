import type { LogReader, Message, MessageLoop } from "@chronik/raft-core";
import { startHandOver } from "./hand-over.ts";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";

const BYTES_MAX = 64 * 1024 * 1024;
const ENTRIES_MAX = 200_000;

/** A leader whose backlog has not moved for this long hands over. */
const STALL_TICKS = 2 * ELECTION_TIMEOUT_TICKS;

/**
 * The log is in memory until a snapshot covers it, and a majority commits without waiting for a slow state machine or
 * for a slow leader's disk. A node that is too far behind its own log therefore takes no more entries. A follower then
 * falls behind the leader, which sends the entries again or sends a snapshot. A slow leader slows down the group, and
 * a stalled one has to give up its leadership.
 */
export class Backlog {
  isFull = false;
  #progress = 0;
  #stalledTicks = 0;

  /** @param commands The number of applied commands, which also advances within an entry. */
  tick(loop: MessageLoop, log: LogReader, commands: number): void {
    const { applied, durableIndex, commit, role } = loop.basicStatus();
    const from = Math.max(log.firstIndex(), Math.min(applied, durableIndex) + 1);
    const count = commit + 1 - from;
    // The log also returns too few if it has not even been given the entries, because its earlier writes are pending.
    this.isFull = count > ENTRIES_MAX || log.entries({ from, to: commit + 1, bytesMax: BYTES_MAX }).length < count;
    const progress = from + commands;
    this.#stalledTicks = this.isFull && role === "leader" && progress === this.#progress ? this.#stalledTicks + 1 : 0;
    this.#progress = progress;
    if (this.#stalledTicks < STALL_TICKS) return;
    this.#stalledTicks = 0;
    startHandOver(loop);
  }
}

/** Whether a message would make the log longer. Raft and the submitter repeat one that is dropped. */
export function addsEntries(message: Message): boolean {
  return message.kind === "proposeRequest" || (message.kind === "appendRequest" && message.entries.length > 0);
}
