import type { Random } from "@chronik/raft-core";
import { INT32_MAX } from "./checks.ts";
import { TransportError } from "./errors.ts";
import { PREAMBLE_BYTES } from "./frame.ts";
import { CLUSTER_ID_LENGTH_MAX, DIRECTORY_ID_LENGTH_MAX, HANDSHAKE_BYTES_MAX, type Identity } from "./handshake.ts";
import { nodeSockets } from "./node-sockets.ts";
import type { PeerAddress } from "./peer-address.ts";
import type { Logger, PeerNetworkHandlers, Sockets, Timers } from "./ports.ts";
import { SocketSet } from "./socket-set.ts";

/** The limits and timeouts of the network. All are inclusive. */
export interface PeerNetworkLimits {
  /**
   * Maximum size in bytes of a sent or received frame: one message with its payload. Keep it at least 64 KiB above the
   * largest record batch that the broker accepts. Default 64 MiB.
   */
  readonly frameBytesMax: number;
  /** Maximum bytes per socket write. A write always includes at least one frame. Default 4 MiB. */
  readonly writeBytesMax: number;
  /** Maximum number of Raft messages queued per peer. Beyond it, the oldest are dropped. Default 4096. */
  readonly raftQueueMessagesMax: number;
  /** Maximum bytes of queued Raft frames per peer. The newest message is always kept. Default 32 MiB. */
  readonly raftQueueBytesMax: number;
  /** Number of queued replication messages per peer at which `send` returns false. Default 16384. */
  readonly replicationQueueMessagesMax: number;
  /**
   * Bytes of replication messages per peer, including those buffered in the socket, at which `send` returns false. One
   * message may exceed the limit. `onReplicationWritable` fires at half of it. Default 32 MiB.
   */
  readonly replicationQueueBytesMax: number;
  /** Timeout for the handshake, on both the dialing and the accepting side. Default 2000. */
  readonly handshakeTimeoutMs: number;
  /** Maximum number of pending incoming handshakes. Beyond it, the oldest is closed. Default 128. */
  readonly handshakesMax: number;
  /** Interval between pings on an idle connection. Default 500. */
  readonly pingIntervalMs: number;
  /**
   * A connection that receives nothing for this long is closed, up to one interval late. Rounded up to whole ping
   * intervals, at least two. Default 2000.
   */
  readonly pingTimeoutMs: number;
  /** Delay before the first reconnection attempt. It doubles with every failure, with up to 50% jitter. Default 50. */
  readonly redialMsMin: number;
  /** Maximum delay between reconnection attempts. Default 1000. */
  readonly redialMsMax: number;
  /** How long `close` waits for queued messages to reach the peers. Default 500. */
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
  /** 1 to 256 characters. Peers with a different cluster id are rejected. */
  readonly clusterId: string;
  /** This node, in `[0, 2^31)`. */
  readonly nodeId: number;
  /**
   * A number in `[0, 2^53)` that is unique to this process among all runs of the node. It is compared only for
   * equality, so it needs no monotonic clock. Default: drawn from `random`.
   */
  readonly incarnation?: number;
  /**
   * The message formats that this node's application understands, as a number in `[0, 2^31)` that grows with its
   * releases. Peers receive it in {@link ConnectionEvent.featureLevel}; the network does not interpret it. Default 0
   * (unspecified).
   */
  readonly featureLevel?: number;
  /**
   * Identifies this node's storage, so that peers can detect a replaced disk. They receive it in
   * {@link ConnectionEvent.directoryId}. At most 64 characters. Default: unspecified.
   */
  readonly directoryId?: string;
  /** Port 0 lets the system choose; `listen()` returns which. An empty host is all interfaces, with IPv4 and IPv6. */
  readonly listen: PeerAddress;
  /** The other nodes. An entry for this node itself is ignored. Changed by `setPeers`. Default: none. */
  readonly peers?: ReadonlyMap<number, PeerAddress>;
  /** Events without a handler are dropped. */
  readonly handlers: Partial<PeerNetworkHandlers>;
  readonly limits?: Partial<PeerNetworkLimits>;
  /** Default: nothing is logged. */
  readonly logger?: Logger;
  /** Default: the system's timers. */
  readonly timers?: Timers;
  /** Pass the result of `secureSockets` for TLS. Default: unauthenticated TCP by `node:net`. */
  readonly sockets?: Sockets | undefined;
  /** Source of the reconnection jitter. Default: `Math.random`. */
  readonly random?: Random;
}

/** State shared by all parts of the network. */
export interface Context {
  readonly identity: Identity;
  readonly featureLevel: number;
  readonly directoryId: string;
  /** The cluster instance id that is sent with every Raft message. */
  clusterInstanceId: number;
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

/** Two incarnations of a node collide with a probability of 1 in 2^52. */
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
  check(directoryId.length <= DIRECTORY_ID_LENGTH_MAX, "directoryId must have at most 64 characters");
  for (const [name, value] of Object.entries(limits)) {
    check(Number.isSafeInteger(value) && value > 0, `${name} must be a positive integer`);
  }
  check(limits.frameBytesMax >= HANDSHAKE_BYTES_MAX, `frameBytesMax must be at least ${HANDSHAKE_BYTES_MAX}`);
  check(limits.frameBytesMax <= 0xffff_ffff - PREAMBLE_BYTES, "frameBytesMax must be below 2^32 − 8");
  check(limits.redialMsMin <= limits.redialMsMax, "redialMsMin must not be above redialMsMax");
  const tcp = options.sockets ?? nodeSockets;
  if (tcp === nodeSockets) checkNoTlsIntended(options);
  return {
    identity: { clusterId, nodeId, incarnation },
    featureLevel,
    directoryId,
    clusterInstanceId: 0,
    directoryStarts: 0,
    registeredIncarnations: new Map(),
    limits,
    silentTicksMax: Math.max(2, Math.ceil(limits.pingTimeoutMs / limits.pingIntervalMs)),
    handlers: options.handlers,
    log: options.logger ?? (() => {}),
    timers: options.timers ?? systemTimers,
    random,
    tcp,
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
export function checkClusterInstanceId(id: number): void {
  check(Number.isSafeInteger(id) && id >= 0, "the cluster instance id must be an integer in [0, 2^53)");
}

/** Properties that a caller may mistake for the option that enables TLS. */
const MISTAKEN_TLS_OPTIONS = ["socket", "secureSockets", "credentials", "certificates", "keys", "tls", "ssl", "secret"];

/** Ignoring one of these properties would leave the port unauthenticated. Other unknown properties are allowed. */
function checkNoTlsIntended(options: TcpPeerNetworkOptions): void {
  for (const name of MISTAKEN_TLS_OPTIONS) {
    check(
      Reflect.get(options, name) === undefined,
      `${name} is not an option of TcpPeerNetwork; to enable TLS, pass sockets: secureSockets({ credentials })`,
    );
  }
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
