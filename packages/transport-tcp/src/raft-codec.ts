/**
 * Raft messages on the wire: the header of `proto/raft.proto`, then the data of entries, proposals or a snapshot.
 *
 * Each member of the header's oneof has the name and fields of a message kind, so encoding is generic for almost every
 * kind; decoding validates field by field. A new kind in raft-core needs a member in the .proto file and an entry in
 * `BODIES`, and the compiler enforces both.
 */
import type { Entry, EntryKind, Message } from "@chronik/raft-core";
import { expectNoPayload, naturalOf, piecesOf, positiveOf, retainable, violation } from "./checks.ts";
import { beginFrame, FRAME_TYPE, type Frame, finishFrame } from "./frame.ts";
import { chronik } from "./generated/peer.js";

type Kind = Message["kind"];
type Header = chronik.peer.v1.RaftMessage.$Properties;
type HeaderBody<K extends Kind> = NonNullable<Header[K]>;
/** The fields of a kind, without the common envelope. */
type Body<K extends Kind> = Omit<Extract<Message, { kind: K }>, "kind" | "from" | "to" | "term">;

/**
 * Encodes a message. The frame shares the message's bytes, which must not change until it is written. Never throws.
 */
export function encodeRaftMessage(message: Message, clusterInstanceId = 0): Frame {
  const { from, to, term } = message;
  const header: Header = { from, to, term, [message.kind]: headerBodyOf(message) };
  if (clusterInstanceId !== 0) header.clusterInstanceId = clusterInstanceId;
  return finishFrame(FRAME_TYPE.raft, chronik.peer.v1.RaftMessage.encode(header, beginFrame()), payloadOf(message));
}

/**
 * @returns A message that may retain `payload`, and the sender's cluster instance id.
 * @throws {@link TransportError} `protocolViolation` if the message is invalid. Nothing else is thrown.
 */
export function decodeRaftMessage(
  headerBytes: Uint8Array,
  payload: Uint8Array,
): { message: Message; clusterInstanceId: number } {
  const header = decodeHeader(headerBytes);
  const from = naturalOf(header.from, "from");
  const to = naturalOf(header.to, "to");
  const term = naturalOf(header.term, "term");
  const kind = header.kind;
  if (kind === undefined) throw violation("a Raft message of an unknown kind");
  if (!KINDS_WITH_PAYLOAD.has(kind)) expectNoPayload(payload);
  const decodeBody = BODIES[kind] as (body: object, payload: Uint8Array) => object;
  const message = { kind, from, to, term, ...decodeBody(header[kind]!, payload) } as Message;
  return { message, clusterInstanceId: naturalOf(header.clusterInstanceId, "clusterInstanceId") };
}

const KINDS_WITH_PAYLOAD: ReadonlySet<Kind> = new Set(["appendRequest", "proposeRequest", "installSnapshotRequest"]);

const BODIES: { readonly [K in Kind]: (body: HeaderBody<K>, payload: Uint8Array) => Body<K> } = {
  preVoteRequest: lastLogOf,
  preVoteResponse: grantOf,
  voteRequest: (body) => ({ ...lastLogOf(body), transfer: body.transfer === true }),
  voteResponse: grantOf,
  appendRequest: decodeAppendRequest,
  appendResponse: (body) => ({
    accepted: body.accepted === true,
    matchIndex: naturalOf(body.matchIndex, "match index"),
    hintIndex: naturalOf(body.hintIndex, "hint index"),
    hintTerm: naturalOf(body.hintTerm, "hint term"),
  }),
  heartbeatRequest: (body) => ({
    leaderCommit: naturalOf(body.leaderCommit, "leader commit"),
    round: naturalOf(body.round, "round"),
  }),
  heartbeatResponse: (body) => ({ round: naturalOf(body.round, "round") }),
  proposeRequest: (body, payload) => ({
    data: piecesOf(
      payload,
      (body.dataSizes ?? []).map((size) => naturalOf(size, "data size")),
    ),
  }),
  installSnapshotRequest: (body, payload) => ({
    ...snapshotOf(body),
    configuration: new Uint8Array(body.configuration ?? []),
    totalBytes: naturalOf(body.totalBytes, "total bytes"),
    offset: naturalOf(body.offset, "offset"),
    data: retainable(payload),
    ...(body.dataOmitted === true ? { dataOmitted: true } : {}),
  }),
  installSnapshotResponse: (body) => ({ ...snapshotOf(body), offset: naturalOf(body.offset, "offset") }),
  timeoutNowRequest: () => ({}),
  readIndexRequest: (body) => ({ readId: naturalOf(body.readId, "read id") }),
  readIndexResponse: (body) => ({
    readId: naturalOf(body.readId, "read id"),
    readIndex: naturalOf(body.readIndex, "read index"),
  }),
};

/** Returns the value for the oneof member. Protobuf ignores fields that it does not know. */
function headerBodyOf(message: Message): object {
  if (message.kind === "proposeRequest") return { dataSizes: message.data.map((data) => data.byteLength) };
  if (message.kind !== "appendRequest") return message;
  const { prevLogIndex, prevLogTerm, leaderCommit, entries } = message;
  return { prevLogIndex, prevLogTerm, leaderCommit, entries: entries.map(encodeEntry) };
}

function payloadOf(message: Message): readonly Uint8Array[] {
  if (message.kind === "appendRequest") return message.entries.map((entry) => entry.data);
  if (message.kind === "proposeRequest") return message.data;
  if (message.kind === "installSnapshotRequest") return [message.data];
  return [];
}

function decodeHeader(header: Uint8Array): ReturnType<typeof chronik.peer.v1.RaftMessage.decode> {
  try {
    return chronik.peer.v1.RaftMessage.decode(header);
  } catch (error) {
    throw violation("the header is not a protobuf message", error);
  }
}

const ENTRY_KINDS = {
  command: chronik.peer.v1.EntryKind.ENTRY_KIND_COMMAND,
  noop: chronik.peer.v1.EntryKind.ENTRY_KIND_NOOP,
  configuration: chronik.peer.v1.EntryKind.ENTRY_KIND_CONFIGURATION,
  omitted: chronik.peer.v1.EntryKind.ENTRY_KIND_OMITTED,
} as const satisfies Record<EntryKind, number>;

const ENTRY_KIND_OF = new Map<number, EntryKind>(
  Object.entries(ENTRY_KINDS).map(([kind, code]) => [code, kind as EntryKind]),
);

function encodeEntry(entry: Entry): chronik.peer.v1.EntryHeader.$Properties {
  return { index: entry.index, term: entry.term, kind: ENTRY_KINDS[entry.kind], dataSize: entry.data.byteLength };
}

function decodeAppendRequest(body: HeaderBody<"appendRequest">, payload: Uint8Array): Body<"appendRequest"> {
  const headers = body.entries ?? [];
  const data = piecesOf(
    payload,
    headers.map((header) => naturalOf(header.dataSize, "data size")),
  );
  const prevLogIndex = naturalOf(body.prevLogIndex, "previous log index");
  return {
    prevLogIndex,
    prevLogTerm: naturalOf(body.prevLogTerm, "previous log term"),
    leaderCommit: naturalOf(body.leaderCommit, "leader commit"),
    entries: headers.map((header, at) => {
      const index = positiveOf(header.index, "entry index");
      if (index !== prevLogIndex + 1 + at) throw violation(`entry ${index} does not follow the one before it`);
      const kind = ENTRY_KIND_OF.get(header.kind ?? 0);
      if (kind === undefined) throw violation(`an entry of kind ${header.kind}`);
      return { index, term: positiveOf(header.term, "entry term"), kind, data: data[at]! };
    }),
  };
}

function lastLogOf(body: HeaderBody<"voteRequest">): { lastLogIndex: number; lastLogTerm: number } {
  return {
    lastLogIndex: naturalOf(body.lastLogIndex, "last log index"),
    lastLogTerm: naturalOf(body.lastLogTerm, "last log term"),
  };
}

function grantOf(body: HeaderBody<"voteResponse">): { granted: boolean } {
  return { granted: body.granted === true };
}

function snapshotOf(body: HeaderBody<"installSnapshotResponse">): { snapshotIndex: number; snapshotTerm: number } {
  return {
    snapshotIndex: naturalOf(body.snapshotIndex, "snapshot index"),
    snapshotTerm: naturalOf(body.snapshotTerm, "snapshot term"),
  };
}
