/**
 * Checks the messages that a caller sends. Protobuf would silently convert a wrong value (1.5 to 1, NaN to 0, "false"
 * to true), or the receiver would close the connection and lose the messages that follow.
 *
 * These run for every message, and allocate nothing unless they throw.
 */
import type { Entry, EntryKind, Message } from "@chronik/raft-core";
import type { ReplicationMessage } from "@chronik/wal";
import { checkBoolean, checkBytes, checkInteger, checkNodeId, checkObject, mismatch } from "./arguments.ts";
import { INT32_MAX } from "./checks.ts";
import { REASONS } from "./replication-codec.ts";

/** @throws {@link TransportError} `invalidOptions`. */
export function checkRaftMessage(message: Message, self: number): void {
  checkObject(message, "the message");
  if (message.from !== self) throw mismatch("message.from", `this node's id, ${self}`, message.from);
  checkInteger(message.to, "message.to");
  checkInteger(message.term, "message.term");
  switch (message.kind) {
    case "appendRequest":
      checkInteger(message.prevLogIndex, "message.prevLogIndex");
      checkInteger(message.prevLogTerm, "message.prevLogTerm");
      checkInteger(message.leaderCommit, "message.leaderCommit");
      return checkEntries(message.entries, message.prevLogIndex);
    case "appendResponse":
      checkBoolean(message.accepted, "message.accepted");
      checkInteger(message.matchIndex, "message.matchIndex");
      checkInteger(message.hintIndex, "message.hintIndex");
      return checkInteger(message.hintTerm, "message.hintTerm");
    case "heartbeatRequest":
      checkInteger(message.leaderCommit, "message.leaderCommit");
      return checkInteger(message.round, "message.round");
    case "heartbeatResponse":
      return checkInteger(message.round, "message.round");
    case "preVoteRequest":
    case "voteRequest":
      if (message.kind === "voteRequest") checkBoolean(message.transfer ?? false, "message.transfer");
      checkInteger(message.lastLogIndex, "message.lastLogIndex");
      return checkInteger(message.lastLogTerm, "message.lastLogTerm");
    case "preVoteResponse":
    case "voteResponse":
      return checkBoolean(message.granted, "message.granted");
    case "proposeRequest":
      if (!Array.isArray(message.data)) throw mismatch("message.data", "an array", message.data);
      for (let at = 0; at < message.data.length; at++) checkBytes(message.data[at], "an element of message.data");
      return;
    case "installSnapshotRequest":
    case "installSnapshotResponse":
      checkInteger(message.snapshotIndex, "message.snapshotIndex");
      checkInteger(message.snapshotTerm, "message.snapshotTerm");
      checkInteger(message.offset, "message.offset");
      if (message.kind === "installSnapshotResponse") return;
      checkInteger(message.totalBytes, "message.totalBytes");
      checkBoolean(message.dataOmitted ?? false, "message.dataOmitted");
      checkBytes(message.configuration, "message.configuration");
      return checkBytes(message.data, "message.data");
    case "timeoutNowRequest":
      return;
    case "readIndexRequest":
      return checkInteger(message.readId, "message.readId");
    case "readIndexResponse":
      checkInteger(message.readId, "message.readId");
      return checkInteger(message.readIndex, "message.readIndex");
    default:
      throw unknownKind(message, "Raft");
  }
}

const ENTRY_KINDS: Readonly<Record<EntryKind, true>> = {
  command: true,
  noop: true,
  configuration: true,
  omitted: true,
};

function checkEntries(entries: readonly Entry[], prevLogIndex: number): void {
  if (!Array.isArray(entries)) throw mismatch("message.entries", "an array", entries);
  for (let at = 0; at < entries.length; at++) {
    const entry: Entry = entries[at]!;
    checkObject(entry, "an entry");
    const index = prevLogIndex + 1 + at;
    if (entry.index !== index) throw mismatch("entry.index", `${index}, to follow prevLogIndex`, entry.index);
    checkInteger(entry.term, "entry.term", 1);
    if (ENTRY_KINDS[entry.kind] !== true) throw mismatch("entry.kind", oneOf(ENTRY_KINDS), entry.kind);
    checkBytes(entry.data, "entry.data");
  }
}

const TOPIC_ID = /^[0-9a-f]{32}$/i;
/** Consecutive messages are often about the same topic. */
let checkedTopicId = "0".repeat(32);

/** @throws {@link TransportError} `invalidOptions`. */
export function checkReplicationMessage(node: number, message: ReplicationMessage): void {
  checkNodeId(node, "node");
  checkObject(message, "the message");
  const { topicId } = message;
  if (topicId !== checkedTopicId) {
    if (typeof topicId !== "string" || !TOPIC_ID.test(topicId)) {
      throw mismatch("message.topicId", "32 hexadecimal digits", topicId);
    }
    checkedTopicId = topicId;
  }
  checkInteger(message.partition, "message.partition", 0, INT32_MAX);
  checkInteger(message.leaderEpoch, "message.leaderEpoch", -1, INT32_MAX);
  checkInteger(message.session, "message.session");
  switch (message.kind) {
    case "batches":
      checkInteger(message.baseOffset, "message.baseOffset");
      checkInteger(message.highWatermark, "message.highWatermark");
      checkInteger(message.logStartOffset, "message.logStartOffset");
      return checkBytes(message.payload, "message.payload");
    case "acknowledge":
      checkInteger(message.durableEndOffset, "message.durableEndOffset");
      return checkInteger(message.logStartOffset, "message.logStartOffset");
    case "subscribe":
      checkInteger(message.logEndOffset, "message.logEndOffset");
      checkInteger(message.lastEpoch, "message.lastEpoch", -1, INT32_MAX);
      return checkInteger(message.durableEndOffset, "message.durableEndOffset");
    case "unsubscribe":
      return;
    case "diverged":
      checkInteger(message.epoch, "message.epoch", -1, INT32_MAX);
      checkInteger(message.endOffset, "message.endOffset");
      return checkInteger(message.logStartOffset, "message.logStartOffset");
    case "refused":
      if (!Object.hasOwn(REASONS, message.reason)) throw mismatch("message.reason", oneOf(REASONS), message.reason);
      return;
    default:
      throw unknownKind(message, "replication");
  }
}

/** The parameter type makes the compiler require a case for every kind. */
function unknownKind(message: never, channel: string): Error {
  return mismatch("message.kind", `the kind of a ${channel} message`, (message as { kind: unknown }).kind);
}

function oneOf(table: object): string {
  return `one of ${Object.keys(table).join(", ")}`;
}
