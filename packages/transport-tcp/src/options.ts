import type { Random } from "@chronik/raft-core";
import { INT32_MAX } from "./checks.ts";
import { TransportError } from "./errors.ts";
import { PREAMBLE_BYTES } from "./frame.ts";
import { CLUSTER_ID_LENGTH_MAX, DIRECTORY_ID_LENGTH_MAX, HANDSHAKE_BYTES_MAX, type Identity } from "./handshake.ts";
import { nodeSockets } from "./node-sockets.ts";
import type { PeerAddress } from "./peer-address.ts";
import type { Logger, PeerNetworkHandlers, Sockets, Timers } from "./ports.ts";
import { SocketSet } from "./socket-set.ts";

/** Every bound and every delay of the network. All are inclusive. */
export interface PeerNetworkLimits {
  /**
   * The largest frame sent or accepted, in bytes: one message with its payload. Must be above the largest record batch
   * that the broker takes, by 64 KiB to be safe. Default 64 MiB.
   */
  readonly frameBytesMax: number;
  /** Most bytes given to a socket with one write; at least one frame whatever its size. Default 4 MiB. */
  readonly writeBytesMax: number;
  /** Raft messages kept per peer while it is down or slow; beyond, the oldest are dropped. Default 4096. */
  readonly raftQueueMessagesMax: number;
  /** Their bytes, frames included; the newest message is kept whatever its size. Default 32 MiB. */
  readonly raftQueueBytesMax: number;
  /** Replication messages that wait per peer; at this number `send` returns false. Default 16384. */
  readonly replicationQueueMessagesMax: number;
  /**
   * Their bytes, including what the socket has not yet passed to the kernel; at this number `send` returns false, so one
   * message may go beyond. `onReplicationWritable` follows at half of it. Default 32 MiB.
   */
  readonly replicationQueueBytesMax: number;
  /** From dialling to the peer's answer, and for a stranger to say who it is. Default 2000. */
  readonly handshakeTimeoutMs: number;
  /** Connections that have not said who they are; beyond, the oldest is closed. Default 128. */
  readonly handshakesMax: number;
  /** How often a connection with nothing to say says that it lives. Default 500. */
  readonly pingIntervalMs: number;
  /**
   * A connection that brought nothing for so long is closed, up to one interval late. Rounded up to whole intervals, at
   * least two. Default 2000.
   */
  readonly pingTimeoutMs: number;
  /** Wait before the first attempt to dial again; doubles with every failure, and half of it is random. Default 50. */
  readonly redialMsMin: number;
  /** Where the doubling ends. Default 1000. */
  readonly redialMsMax: number;
  /** How long `close` waits for what is queued to reach the peers. Default 500. */
  readonly closeTimeoutMs: number;
}

export const DEFAULT_LIMITS: PeerNetworkLimits = {
  frameBytesMax: 64 << 20,
  writeBytesMax: 4 << 20,
  raftQueueMessagesMax: 4096,
  raftQueueBytesMax: 32 << 20,
  replicationQueueMessagesMax: 16_384,
  replicationQueueBytesMax: 32 << 20,
  handshakeTimeoutMs: 2000,
  handshakesMax: 128,
  pingIntervalMs: 500,
  pingTimeoutMs: 2000,
  redialMsMin: 50,
  redialMsMax: 1000,
  closeTimeoutMs: 500,
};

export interface TcpPeerNetworkOptions {
  /** Peers with another one are refused. 1 to 256 characters. */
  readonly clusterId: string;
  /** This node, in `[0, 2^31)`. */
  readonly nodeId: number;
  /**
   * A number in `[0, 2^53)` that differs between any two process lives of this node. Compared for equality only, so no clock has to go forward for
   * it. Default: one that is drawn from `random`.
   */
  readonly incarnation?: number;
  /**
   * What this node's application can read of what the others' may send, as a number that grows with its releases. Peers are told it in
   * {@link ConnectionEvent.featureLevel}; the network itself does not look at it. In `[0, 2^31)`. Default 0: nothing is said.
   */
  readonly featureLevel?: number;
  /**
   * Names this node's storage, so that one that comes back with another can be told from what it was. Peers are told it in
   * {@link ConnectionEvent.directoryId}. At most 64 characters. Default: nothing is said.
   */
  readonly directoryId?: string;
  /** Port 0 lets the system choose; `listen()` returns which. An empty host is all interfaces, with IPv4 and IPv6. */
  readonly listen: PeerAddress;
  /** The other nodes. An entry for this node itself is ignored. Changed by `setPeers`. Default: none. */
  readonly peers?: ReadonlyMap<number, PeerAddress>;
  /** What has none is dropped. */
  readonly handlers: Partial<PeerNetworkHandlers>;
  readonly limits?: Partial<PeerNetworkLimits>;
  /** Default: nothing is logged. */
  readonly logger?: Logger;
  /** Default: the system's timers. */
  readonly timers?: Timers;
  /** Default: TCP by `node:net`. */
  readonly sockets?: Sockets;
  /** For the jitter of redialling. Default: `Math.random`. */
  readonly random?: Random;
}

/** What every part of the network shares. */
export interface Context {
  readonly identity: Identity;
  readonly featureLevel: number;
  readonly directoryId: string;
  /** What Raft messages say of the sender's group from now on. */
  birth: number;
  directoryStarts: number;
  /** See `TcpPeerNetwork.setRegisteredIncarnations`. */
  registeredIncarnations: ReadonlyMap<number, number>;
  readonly limits: PeerNetworkLimits;
  readonly silentTicksMax: number;
  readonly handlers: Partial<PeerNetworkHandlers>;
  readonly log: Logger;
  readonly timers: Timers;
  readonly random: Random;
  readonly tcp: Sockets;
  /** All streams of this node. */
  readonly sockets: SocketSet;
}

/** Two process lives of a node draw the same one by a chance of 1 in 2^52. */
const DRAWN_INCARNATIONS = 2 ** 52;

/** @throws {@link TransportError} `invalidOptions`. */
export function contextOf(options: TcpPeerNetworkOptions): Context {
  const { clusterId, nodeId, featureLevel = 0, directoryId = "", random = systemRandom } = options;
  const { incarnation = random.below(DRAWN_INCARNATIONS) } = options;
  const limits = { ...DEFAULT_LIMITS, ...options.limits };
  check(clusterId.length > 0 && clusterId.length <= CLUSTER_ID_LENGTH_MAX, "clusterId must have 1 to 256 characters");
  check(isNodeId(nodeId), "nodeId must be an integer in [0, 2^31)");
  check(Number.isSafeInteger(incarnation) && incarnation >= 0, "incarnation must be an integer in [0, 2^53)");
  const isLevel = Number.isInteger(featureLevel) && featureLevel >= 0 && featureLevel <= INT32_MAX;
  check(isLevel, "featureLevel must be an integer in [0, 2^31)");
  check(directoryId.length <= DIRECTORY_ID_LENGTH_MAX, "directoryId must have 64 characters at most");
  for (const [name, value] of Object.entries(limits)) {
    check(Number.isSafeInteger(value) && value > 0, `${name} must be a positive integer`);
  }
  check(limits.frameBytesMax >= HANDSHAKE_BYTES_MAX, `frameBytesMax must be at least ${HANDSHAKE_BYTES_MAX}`);
  check(limits.frameBytesMax <= 0xffff_ffff - PREAMBLE_BYTES, "frameBytesMax must be below 2^32 − 8");
  check(limits.redialMsMin <= limits.redialMsMax, "redialMsMin must not be above redialMsMax");
  return {
    identity: { clusterId, nodeId, incarnation },
    featureLevel,
    directoryId,
    birth: 0,
    directoryStarts: 0,
    registeredIncarnations: new Map(),
    limits,
    silentTicksMax: Math.max(2, Math.ceil(limits.pingTimeoutMs / limits.pingIntervalMs)),
    handlers: options.handlers,
    log: options.logger ?? (() => {}),
    timers: options.timers ?? systemTimers,
    random,
    tcp: options.sockets ?? nodeSockets,
    sockets: new SocketSet(),
  };
}

/** @throws {@link TransportError} `invalidOptions`. */
export function checkPeers(peers: ReadonlyMap<number, PeerAddress>): void {
  for (const [node, { host, port }] of peers) {
    check(isNodeId(node), `peer ${node} must be an integer in [0, 2^31)`);
    check(host.length > 0, `peer ${node} has no host`);
    check(Number.isInteger(port) && port > 0 && port < 65_536, `peer ${node} has no valid port: ${port}`);
  }
}

/** @throws {@link TransportError} `invalidOptions`. */
export function checkStarts(starts: number): void {
  check(Number.isSafeInteger(starts) && starts >= 0, "starts must be an integer in [0, 2^53)");
}

/** @throws {@link TransportError} `invalidOptions`. */
export function checkBirth(birth: number): void {
  check(Number.isSafeInteger(birth) && birth >= 0, "birth must be an integer in [0, 2^53)");
}

function isNodeId(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value <= INT32_MAX;
}

function check(condition: boolean, message: string): void {
  if (!condition) throw new TransportError("invalidOptions", message);
}

const systemTimers: Timers = {
  set(callback, delayMs) {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
  defer: (callback) => setImmediate(callback),
};

const systemRandom: Random = {
  below: (bound) => Math.floor(Math.random() * bound),
};
