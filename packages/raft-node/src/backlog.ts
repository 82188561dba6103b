import type { BasicStatus, LogReader, Message } from "@chronik/raft-core";

const BYTES_MAX = 64 * 1024 * 1024;
const ENTRIES_MAX = 200_000;

/*
 * The log is in memory until a snapshot covers it, and a majority commits without waiting for a slow state machine or
 * for a slow leader's disk. A node that is too far behind its own log therefore takes no more entries. A follower then
 * falls behind the leader, which sends the entries again or sends a snapshot. A leader slows down the group.
 */

/** Whether too many committed entries are not yet applied, or not yet on this node's disk. */
export function hasBacklog({ applied, durableIndex, commit }: BasicStatus, log: LogReader): boolean {
  const from = Math.max(log.firstIndex(), Math.min(applied, durableIndex) + 1);
  const count = commit + 1 - from;
  // The log also returns too few if it has not even been given the entries, because its earlier writes are pending.
  return count > ENTRIES_MAX || log.entries({ from, to: commit + 1, bytesMax: BYTES_MAX }).length < count;
}

/** Whether a message would make the log longer. Raft and the submitter repeat one that is dropped. */
export function addsEntries(message: Message): boolean {
  return message.kind === "proposeRequest" || (message.kind === "appendRequest" && message.entries.length > 0);
}
