import type { Random } from "@chronik/raft-core";
import type { Buffers } from "@chronik/wal";
import {
  checkBoolean,
  checkFunction,
  checkInteger,
  checkMethods,
  checkNodeId,
  checkObject,
  checkSpelling,
  invalid,
  mismatch,
} from "./arguments.ts";
import { INT32_MAX } from "./checks.ts";
import { PREAMBLE_BYTES } from "./frame.ts";
import { CLUSTER_ID_LENGTH_MAX, DIRECTORY_ID_LENGTH_MAX, HANDSHAKE_BYTES_MAX, type Identity } from "./handshake.ts";
import { nodeSockets } from "./node-sockets.ts";
import type { PeerAddress } from "./peer-address.ts";
import type { Logger, PeerNetworkHandlers, Sockets, Timers } from "./ports.ts";
import { checkNoTlsIntended } from "./secure/tls-intent.ts";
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

/** The limits of a network whose `limits` option does not override them. */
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

/**
 * The options of a `TcpPeerNetwork`. Only `sockets` enables TLS. If the network would use plain TCP, it rejects a
 * property that suggests otherwise: `socket`, `secureSockets`, `credentials`, `certificates`, `keys`, `tls`, `ssl` or
 * `secret`, or a similar name with a truthy value, such as `TLS` or `clusterSecret`. It also rejects the result or the
 * options of `secureSockets` under another name. It ignores other unknown properties.
 */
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
  /** Overrides of {@link DEFAULT_LIMITS}. */
  readonly limits?: Partial<PeerNetworkLimits>;
  /** Default: nothing is logged. */
  readonly logger?: Logger;
  /** Default: the system's timers. */
  readonly timers?: Timers;
  /** Pass the result of `secureSockets` for TLS. Default: unauthenticated TCP by `node:net`. */
  readonly sockets?: Sockets | undefined;
  /** Source of the reconnection jitter. Default: `Math.random`. */
  readonly random?: Random;
  /**
   * Queues the caller's buffers instead of copies of them. The caller must then never modify a buffer that it has
   * passed to `send`, `ask` or `respond`. That holds for a `MessageLoop`, the replication of `@chronik/wal` and a
   * `BrokerNode`, which do not modify what they have sent before the network has written it. Default false.
   */
  readonly zeroCopy?: boolean;
  /** Reusable memory for received replication messages; see `onReplicationMessage`. Default: none is reused. */
  readonly buffers?: Buffers | undefined;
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
  readonly zeroCopy: boolean;
  readonly buffers: Buffers | undefined;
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
  checkObject(options, "the options");
  const { clusterId, nodeId, featureLevel = 0, directoryId = "", random = systemRandom, zeroCopy = false } = options;
  checkText(clusterId, "clusterId", 1, CLUSTER_ID_LENGTH_MAX);
  checkNodeId(nodeId, "nodeId");
  checkInteger(featureLevel, "featureLevel", 0, INT32_MAX);
  checkText(directoryId, "directoryId", 0, DIRECTORY_ID_LENGTH_MAX);
  checkBoolean(zeroCopy, "zeroCopy");
  if (options.buffers !== undefined) checkMethods(options.buffers, "buffers", ["owner"]);
  checkHandlers(options.handlers);
  checkMethods(random, "random", ["below"]);
  const { incarnation = random.below(DRAWN_INCARNATIONS) } = options;
  checkInteger(incarnation, "incarnation");
  const limits = limitsOf(options.limits ?? {});
  const timers = options.timers ?? systemTimers;
  checkMethods(timers, "timers", ["set", "defer"]);
  const tcp = options.sockets ?? nodeSockets;
  checkMethods(tcp, "sockets", ["connect", "listen"]);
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
    zeroCopy,
    buffers: options.buffers,
    log: logOf(options.logger ?? (() => {}), timers),
    timers,
    random,
    tcp,
    sockets: new SocketSet(),
  };
}

function checkText(value: string, name: string, lengthMin: number, lengthMax: number): void {
  if (typeof value === "string" && value.length >= lengthMin && value.length <= lengthMax) return;
  throw mismatch(name, `a string of ${lengthMin} to ${lengthMax} characters`, value);
}

const HANDLERS: readonly (keyof PeerNetworkHandlers)[] = [
  "onRaftMessage",
  "onReplicationMessage",
  "onReplicationWritable",
  "onConnection",
  "onRefused",
  "onPeerRequest",
];

function checkHandlers(handlers: Partial<PeerNetworkHandlers>): void {
  checkObject(handlers, "handlers");
  // The object may be the application itself, with fields such as `connection` or `refused`.
  const named = Object.keys(handlers).filter(
    (key) => /^on/i.test(key) && typeof Reflect.get(handlers, key) === "function",
  );
  checkSpelling(handlers, "handlers", HANDLERS, named);
  for (const name of HANDLERS) if (handlers[name] != null) checkFunction(handlers[name], `handlers.${name}`);
  const other = named.find((name) => /^on[A-Z]/.test(name));
  if (other !== undefined && !HANDLERS.some((name) => name in handlers)) {
    throw invalid(`handlers has the unknown property ${other}; the handlers are ${HANDLERS.slice(0, -1).join(", ")}`);
  }
}

function limitsOf(overrides: Partial<PeerNetworkLimits>): PeerNetworkLimits {
  checkObject(overrides, "limits");
  if (Symbol.iterator in overrides) throw mismatch("limits", "a plain object", overrides);
  const limits: Record<keyof PeerNetworkLimits, number> = { ...DEFAULT_LIMITS };
  checkSpelling(overrides, "limits", Object.keys(limits));
  for (const [name, value] of Object.entries(overrides)) {
    if (value === undefined || !Object.hasOwn(limits, name)) continue;
    checkInteger(value, `limits.${name}`, 1);
    limits[name as keyof PeerNetworkLimits] = value;
  }
  checkInteger(limits.frameBytesMax, "limits.frameBytesMax", HANDSHAKE_BYTES_MAX, 0xffff_ffff - PREAMBLE_BYTES);
  checkInteger(limits.redialMsMin, "limits.redialMsMin, which is limited by redialMsMax,", 1, limits.redialMsMax);
  return limits;
}

/** The network logs in the middle of state changes, so an error of the logger is thrown only after them. */
function logOf(logger: Logger, timers: Timers): Logger {
  checkFunction(logger, "logger");
  return (record) => {
    try {
      logger(record);
    } catch (error) {
      timers.defer(() => {
        throw error;
      });
    }
  };
}

const systemTimers: Timers = {
  set(callback, delayMs) {
    // Node.js fires a longer timer after 1 ms.
    const timer = setTimeout(callback, Math.min(delayMs, INT32_MAX));
    return () => clearTimeout(timer);
  },
  defer: (callback) => setImmediate(callback),
};

const systemRandom: Random = {
  below: (bound) => Math.floor(Math.random() * bound),
};
