/**
 * The handshake. The dialer sends its identity, the channel and the node that it expects; the acceptor welcomes it or
 * rejects it with a reason. This guards against misconfiguration (an address of another cluster, a duplicate node id),
 * not against attacks: anyone who can reach the port and knows the cluster id can claim to be a peer.
 */
import { naturalOf, violation } from "./checks.ts";
import { TransportError } from "./errors.ts";
import { beginFrame, FRAME_TYPE, type Frame, finishFrame } from "./frame.ts";
import { chronik } from "./generated/peer.js";
import type { RefusalReason } from "./refusal.ts";

/** The traffic that a connection carries. Each channel between two nodes has its own connections. */
export type Channel = "raft" | "replication";

export const CHANNELS: readonly Channel[] = ["raft", "replication"];

/** The identity that a node claims. */
export interface Identity {
  readonly clusterId: string;
  readonly nodeId: number;
  readonly incarnation: number;
}

export interface Hello extends Identity {
  readonly channel: Channel;
  /** The node that the dialer expects to reach. */
  readonly acceptorNodeId: number;
  /** The feature level of the dialer's application, or 0 if unspecified. */
  readonly featureLevel: number;
  /** The id of the dialer's storage, or empty if unspecified. */
  readonly directoryId: string;
  /** How many times that storage has been opened, or 0 if unspecified. */
  readonly directoryStarts: number;
}

/** "CHRN" in ASCII. */
const MAGIC = 0x4348524e;
const PROTOCOL_VERSION = 1;
/** Maximum size of a handshake frame. It bounds the memory that an unidentified connection can use. */
export const HANDSHAKE_BYTES_MAX = 1024;
/** The largest request that fits a handshake frame with any cluster id. */
export const FIRST_REQUEST_BYTES_MAX = 512;
export const CLUSTER_ID_LENGTH_MAX = 256;
export const DIRECTORY_ID_LENGTH_MAX = 64;

export function encodeHello(hello: Hello): Frame {
  const fields = { ...hello, magic: MAGIC, version: PROTOCOL_VERSION, channel: CHANNEL_CODES[hello.channel] };
  const writer = chronik.peer.v1.Hello.encode(fields, beginFrame());
  return finishFrame(FRAME_TYPE.hello, writer);
}

/** @throws {@link TransportError} `protocolViolation`, or `refused` if only the protocol version differs. */
export function decodeHello(header: Uint8Array): Hello {
  const fields = decode(() => chronik.peer.v1.Hello.decode(header));
  checkProtocol(fields);
  const channel = CHANNELS.find((name) => CHANNEL_CODES[name] === fields.channel);
  if (channel === undefined) throw violation(`a hello for channel ${fields.channel}`);
  const acceptorNodeId = naturalOf(fields.acceptorNodeId, "acceptor node id");
  return { ...identityOf(fields), channel, acceptorNodeId, ...applicationOf(fields) };
}

/** Encodes the first peer request of a connection. */
export function encodeRequest(clusterId: string, request: Uint8Array, { moreFollow = false } = {}): Frame {
  const fields = { magic: MAGIC, version: PROTOCOL_VERSION, clusterId, ...(moreFollow && { moreFollow }) };
  return finishFrame(FRAME_TYPE.request, chronik.peer.v1.PeerRequest.encode(fields, beginFrame()), [request]);
}

/** Encodes a subsequent peer request. */
export function encodeNextRequest(request: Uint8Array): Frame {
  return finishFrame(FRAME_TYPE.request, beginFrame(), [request]);
}

/**
 * Decodes the header of a first peer request.
 *
 * @throws {@link TransportError} like {@link decodeHello}.
 */
export function decodeRequest(header: Uint8Array): { readonly clusterId: string; readonly moreFollow: boolean } {
  const fields = decode(() => chronik.peer.v1.PeerRequest.decode(header));
  checkProtocol(fields);
  return { clusterId: fields.clusterId ?? "", moreFollow: fields.moreFollow ?? false };
}

/** Maximum frame size of a response. */
export const RESPONSE_BYTES_MAX = 1 << 20;

/**
 * Encodes the response to a peer request.
 *
 * @throws {@link TransportError} `frameTooLarge`, because the receiver would close the connection.
 */
export function encodeResponse(response: Uint8Array, { moreWelcome = false } = {}): Frame {
  const header = moreWelcome ? chronik.peer.v1.PeerResponse.encode({ moreWelcome }, beginFrame()) : beginFrame();
  const frame = finishFrame(FRAME_TYPE.response, header, [response]);
  if (frame.byteCount <= RESPONSE_BYTES_MAX) return frame;
  const { byteLength } = response;
  const bytesMax = RESPONSE_BYTES_MAX - (frame.byteCount - byteLength);
  throw new TransportError(
    "frameTooLarge",
    `the response has ${byteLength} bytes, and the limit is ${bytesMax}; split it`,
  );
}

/**
 * Decodes a response header and returns whether another request may follow.
 *
 * @throws {@link TransportError} `protocolViolation`.
 */
export function decodeResponse(header: Uint8Array): boolean {
  return decode(() => chronik.peer.v1.PeerResponse.decode(header)).moreWelcome ?? false;
}

export function encodeWelcome(identity: Identity): Frame {
  const fields = { magic: MAGIC, version: PROTOCOL_VERSION, ...identity };
  return finishFrame(FRAME_TYPE.welcome, chronik.peer.v1.Welcome.encode(fields, beginFrame()));
}

/** @throws {@link TransportError} `protocolViolation`, or `refused` if only the protocol version differs. */
export function decodeWelcome(header: Uint8Array): Identity {
  const fields = decode(() => chronik.peer.v1.Welcome.decode(header));
  checkProtocol(fields);
  return identityOf(fields);
}

export function encodeRefusal(reason: RefusalReason): Frame {
  const fields = { reason: REASON_CODES[reason], version: PROTOCOL_VERSION };
  return finishFrame(FRAME_TYPE.refusal, chronik.peer.v1.Refusal.encode(fields, beginFrame()));
}

/** @throws {@link TransportError} `protocolViolation`. */
export function decodeRefusal(header: Uint8Array): RefusalReason {
  const { reason } = decode(() => chronik.peer.v1.Refusal.decode(header));
  const name = (Object.keys(REASON_CODES) as RefusalReason[]).find((key) => REASON_CODES[key] === reason);
  if (name === undefined) throw violation(`unknown rejection reason ${reason}`);
  return name;
}

const CHANNEL_CODES = {
  raft: chronik.peer.v1.Channel.CHANNEL_RAFT,
  replication: chronik.peer.v1.Channel.CHANNEL_REPLICATION,
} as const satisfies Record<Channel, number>;

const REASON_CODES = {
  unsupportedVersion: chronik.peer.v1.RefusalReason.REFUSAL_REASON_UNSUPPORTED_VERSION,
  wrongCluster: chronik.peer.v1.RefusalReason.REFUSAL_REASON_WRONG_CLUSTER,
  wrongNode: chronik.peer.v1.RefusalReason.REFUSAL_REASON_WRONG_NODE,
  unknownNode: chronik.peer.v1.RefusalReason.REFUSAL_REASON_UNKNOWN_NODE,
  superseded: chronik.peer.v1.RefusalReason.REFUSAL_REASON_SUPERSEDED,
  unencrypted: chronik.peer.v1.RefusalReason.REFUSAL_REASON_UNENCRYPTED,
  untrusted: chronik.peer.v1.RefusalReason.REFUSAL_REASON_UNTRUSTED,
} as const satisfies Record<RefusalReason, number>;

function decode<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw violation("the handshake is not a protobuf message", error);
  }
}

function checkProtocol(fields: { magic?: number | null; version?: number | null }): void {
  if (fields.magic !== MAGIC) throw violation("the other side does not speak this protocol");
  if (fields.version === PROTOCOL_VERSION) return;
  const message = `version ${fields.version} of the peer protocol; this node speaks ${PROTOCOL_VERSION}`;
  throw new TransportError("refused", message, { refusal: "unsupportedVersion" });
}

function applicationOf(fields: {
  featureLevel?: number | null;
  directoryId?: string | null;
  directoryStarts?: number | null;
}) {
  const directoryStarts = naturalOf(fields.directoryStarts ?? 0, "start count");
  return { featureLevel: fields.featureLevel ?? 0, directoryId: fields.directoryId ?? "", directoryStarts };
}

function identityOf(fields: {
  clusterId?: string | null;
  nodeId?: number | null;
  incarnation?: number | null;
}): Identity {
  const clusterId = fields.clusterId ?? "";
  if (clusterId === "" || clusterId.length > CLUSTER_ID_LENGTH_MAX) throw violation("an invalid cluster id");
  const incarnation = naturalOf(fields.incarnation, "incarnation");
  return { clusterId, nodeId: naturalOf(fields.nodeId, "node id"), incarnation };
}
