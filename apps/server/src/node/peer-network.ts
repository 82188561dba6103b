import type { BrokerNode, Logger } from "@chronik/broker";
import { connectionIncarnation, FEATURE_LEVEL } from "@chronik/broker/internal";
import { isWildcard } from "@chronik/common";
import { type ListenerGuard, openPeerSecurity, revocableSockets } from "@chronik/security";
import { type LogRecord, type Sockets, TcpPeerNetwork, TransportError } from "@chronik/transport-tcp";
import type { Buffers } from "@chronik/wal";
import type { NetworkThreads } from "../adapters/network/network-threads.ts";
import { ThreadSockets } from "../adapters/peers/thread-sockets.ts";
import { listenError } from "../adapters/tcp-servers.ts";
import { authenticatesPeers, needsPeerAuthentication } from "../config/client-protection.ts";
import type { NodeConfig } from "../config/node-config.ts";
import type { PrivateNetwork } from "./machine.ts";

/** Allowance for the header of a peer message that carries a batch. */
const FRAME_MARGIN_BYTES = 1024 * 1024;
const FRAME_BYTES_MIN = 64 * 1024 * 1024;

export interface PeerNetworkOptions {
  readonly config: NodeConfig;
  /** The assigned port, if the configured one is 0. */
  readonly raftPort: number;
  readonly clusterId: string;
  readonly directoryId: string;
  /** As in `BrokerOptions`. */
  readonly incarnation: string;
  readonly logger: Logger;
  /** Returns the receiver of messages. Called only once the network is listening. */
  readonly broker: () => BrokerNode;
  /** Called when a connection to a peer has opened or closed. */
  readonly onConnection?: () => void;
  /** The broker's pool. Default: no memory is reused. */
  readonly buffers?: Buffers | undefined;
  readonly privateNetwork?: PrivateNetwork | undefined;
}

interface StartOptions extends PeerNetworkOptions {
  readonly buffers: Buffers;
  readonly guards: readonly ListenerGuard[];
  readonly isAlone: () => boolean;
  readonly threads: Pick<NetworkThreads, "servesPeers" | "verified">;
}

/**
 * Creates the peer network for the given lifetime. Does not listen or connect yet.
 *
 * @throws ServerError if the security settings are invalid.
 */
export async function startPeerNetwork(lifetime: AsyncDisposableStack, options: StartOptions): Promise<TcpPeerNetwork> {
  const sockets = await openSockets(lifetime, options);
  return lifetime.adopt(createPeerNetwork(options, sockets), (network) => network.close());
}

/** Returns undefined for plaintext on the event loop. */
async function openSockets(lifetime: AsyncDisposableStack, options: StartOptions): Promise<Sockets | undefined> {
  const { config, guards, clusterId, logger, isAlone, privateNetwork, buffers, threads } = options;
  if (privateNetwork !== undefined)
    return privateNetwork.sockets(
      authenticatesPeers(config) || needsPeerAuthentication(config, config.raftListener.host),
    );
  const security = await openPeerSecurity({ config, guards, clusterId, logger, isAlone });
  lifetime.defer(() => security.close?.());
  // Without TLS, the threads would save the event loop too little to justify their latency.
  if (security.sockets === undefined) return undefined;
  if (!threads.servesPeers) return revocableSockets(security.sockets, security);
  const freeBufferBytes = config.memory.freeBufferBytes / 2;
  const sockets = new ThreadSockets({ security, buffers, verified: threads.verified, freeBufferBytes, logger });
  lifetime.defer(() => sockets.close());
  return revocableSockets(sockets, security);
}

export function createPeerNetwork(
  options: PeerNetworkOptions,
  sockets = options.privateNetwork?.sockets(false),
): TcpPeerNetwork {
  const { config, raftPort, clusterId, directoryId, incarnation, logger, broker, privateNetwork } = options;
  const { host } = config.raftListener;
  const peers = new Map([...config.voters].filter(([nodeId]) => nodeId !== config.nodeId));
  return new TcpPeerNetwork({
    clusterId: privateNetwork === undefined ? clusterId : `${clusterId} ${privateNetwork.id}`,
    ...(sockets && { sockets }),
    nodeId: config.nodeId,
    incarnation: connectionIncarnation(incarnation),
    directoryId,
    featureLevel: FEATURE_LEVEL,
    // Without a host, Node.js binds IPv4 and, if available, IPv6.
    listen: { host: isWildcard(host) ? "" : host, port: raftPort },
    peers,
    zeroCopy: true,
    buffers: options.buffers,
    // A batch came in one request, so it is no larger than the largest request.
    limits: { frameBytesMax: Math.max(FRAME_BYTES_MIN, config.broker.requestBytesMax + FRAME_MARGIN_BYTES) },
    logger: ({ level, message, attributes }: LogRecord) => logger[level](message, attributes),
    handlers: {
      onRaftMessage: (message, clusterInstanceId) => broker().onRaftMessage(message, clusterInstanceId),
      onReplicationMessage: (node, message, release) => broker().onReplicationMessage(node, message, release),
      onReplicationWritable: (node) => broker().onReplicationWritable(node),
      onConnection: (event) => {
        broker().onPeerConnection(event);
        options.onConnection?.();
      },
      onRefused: (event) => broker().onPeerRefused(event),
      onPeerRequest: (request, respond) => broker().onPeerRequest(request, respond),
    },
  });
}

/**
 * Opens the Raft listener.
 *
 * @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound.
 */
export async function listenForPeers(network: TcpPeerNetwork, config: NodeConfig): Promise<void> {
  try {
    await network.listen();
  } catch (error) {
    const cause = error instanceof TransportError ? error.cause : error;
    throw listenError(cause, config.raftListener, RAFT_LISTENER);
  }
}

export const RAFT_LISTENER = {
  what: "raft listener",
  setting: "the controller listener in listeners (--raft-port)",
} as const;

/** Returns one message per unreachable peer, with its id, address and error. */
export function unreachablePeers(network: TcpPeerNetwork): string[] {
  const peers = network.status();
  // A joining node that has not found any peer yet.
  if (peers.length === 0) {
    const notFound =
      "no node at controller.quorum.bootstrap.servers (--join) has accepted this node; check that one is running " +
      "there, and that it has the same cluster.id";
    return [network.distrust ?? notFound];
  }
  return peers.flatMap(({ reachable, error }) => (reachable || error === null ? [] : [error.message]));
}
