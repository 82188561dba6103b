import { isArrayOf, isBytes, isCount } from "./arguments.ts";
import { decodeConfiguration } from "./configuration.ts";
import { type Entry, NO_NODE, type NodeId } from "./entry.ts";
import type { Message } from "./message.ts";

/*
 * Validates messages from peers. A message that passes cannot break an invariant of this server, so no later code
 * throws because of a message's contents.
 */

/** Leaves room for further elections. A term beyond the safe integers could not be stored. */
const TERM_MAX = 2 ** 52;

/** Returns whether the message is addressed to `id` and comes from another node. */
export function isAddressedTo(message: Message, id: NodeId): boolean {
  return message.to === id && message.from !== id && message.from !== NO_NODE && isCount(message.from);
}

/** Returns whether the message is internally consistent. */
export function isWellFormed(message: Message): boolean {
  if (!isCount(message.term) || message.term > TERM_MAX) return false;
  switch (message.kind) {
    case "preVoteRequest":
    case "voteRequest":
      if (message.kind === "voteRequest" && typeof message.transfer !== "boolean") return false;
      return isCount(message.lastLogIndex) && isCount(message.lastLogTerm) && message.lastLogTerm <= message.term;
    case "appendRequest":
      return (
        isCount(message.prevLogIndex) &&
        isCount(message.prevLogTerm) &&
        isCount(message.leaderCommit) &&
        (message.prevLogIndex > 0 || message.prevLogTerm === 0) &&
        Array.isArray(message.entries) &&
        areConsecutive(message.entries, message)
      );
    case "appendResponse":
      return (
        typeof message.accepted === "boolean" &&
        isCount(message.matchIndex) &&
        isCount(message.hintIndex) &&
        isCount(message.hintTerm)
      );
    case "heartbeatRequest":
      return isCount(message.leaderCommit) && isCount(message.round);
    case "heartbeatResponse":
      return isCount(message.round);
    case "installSnapshotRequest":
      return (
        isCount(message.snapshotIndex) &&
        isCount(message.snapshotTerm) &&
        message.snapshotIndex > 0 &&
        message.snapshotTerm <= message.term &&
        isCount(message.totalBytes) &&
        isCount(message.offset) &&
        isBytes(message.data) &&
        message.offset + message.data.length <= message.totalBytes &&
        (message.dataOmitted !== true || message.totalBytes === 0) &&
        decodeConfiguration(message.configuration) !== undefined
      );
    case "installSnapshotResponse":
      return isCount(message.snapshotIndex) && isCount(message.snapshotTerm) && isCount(message.offset);
    case "readIndexRequest":
      return isCount(message.readId);
    case "readIndexResponse":
      return isCount(message.readId) && isCount(message.readIndex);
    case "preVoteResponse":
    case "voteResponse":
      return typeof message.granted === "boolean";
    case "proposeRequest":
      return isArrayOf(message.data, isBytes);
    case "timeoutNowRequest":
      return true;
    default:
      return false;
  }
}

/** Terms in a log never decrease, and a leader's log has no entry of a term later than its own. */
function areConsecutive(
  entries: readonly Entry[],
  after: { prevLogIndex: number; prevLogTerm: number; term: number },
): boolean {
  let index = after.prevLogIndex;
  let term = after.prevLogTerm;
  for (const entry of entries) {
    if (!isBytes(entry?.data)) return false;
    if (entry.index !== index + 1 || !(entry.term >= term) || !isCount(entry.term) || entry.term === 0) return false;
    if (!isEntryOfItsKind(entry)) return false;
    index = entry.index;
    term = entry.term;
  }
  return term <= after.term;
}

function isEntryOfItsKind({ kind, data }: Entry): boolean {
  if (kind === "configuration") return decodeConfiguration(data) !== undefined;
  return kind === "command" || kind === "noop" || (kind === "omitted" && data.length === 0);
}
