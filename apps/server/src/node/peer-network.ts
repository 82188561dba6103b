import { connectionIncarnation, FEATURE_LEVEL, type Logger } from "@chronik/broker";
import { type LogRecord, TcpPeerNetwork, TransportError } from "@chronik/transport-tcp";
import { listenError } from "../adapters/tcp-servers.ts";
import { isWildcard } from "../config/endpoint.ts";
import type { NodeConfig } from "../config/node-config.ts";
import type { Gate } from "../security/gate.ts";
import { openPeerSecurity, type PeerSecurity } from "../security/peers/peer-security.ts";
import type { Broker } from "./broker.ts";
import type { Lifetime } from "./lifetime.ts";
import type { Wires } from "./machine.ts";

/** Beside a batch, a message between nodes has its header. */
const FRAME_MARGIN_BYTES = 1024 * 1024;
const FRAME_BYTES_MIN = 64 * 1024 * 1024;

export interface PeerNetworkOptions {
  readonly config: NodeConfig;
  /** In place of 0. */
  readonly raftPort: number;
  readonly clusterId: string;
  readonly directoryId: string;
  /** As in `BrokerOptions`. */
  readonly incarnation: string;
  readonly logger: Logger;
  /** Whom messages are for; asked only once the network is listening. */
  readonly broker: () => Broker;
  readonly wires?: Wires | undefined;
}

/** The network to the other nodes, for as long as they belong together. Opens nothing yet. @throws ServerError that says what to change. */
export async function startPeerNetwork(
  lifetime: Lifetime,
  options: PeerNetworkOptions & { readonly gates: readonly Gate[] },
): Promise<TcpPeerNetwork> {
  const { config, gates, clusterId, logger, wires } = options;
  const { sockets } = await lifetime.start(
    () => (wires === undefined ? openPeerSecurity({ config, gates, clusterId, logger }) : { sockets: wires.sockets }),
    (security: PeerSecurity) => security.close?.(),
  );
  return lifetime.start(
    () => createPeerNetwork(options, sockets),
    (network) => network.close(),
  );
}

export function createPeerNetwork(options: PeerNetworkOptions, sockets = options.wires?.sockets): TcpPeerNetwork {
  const { config, raftPort, clusterId, directoryId, incarnation, logger, broker, wires } = options;
  const { host } = config.raftListener;
  const peers = new Map([...config.voters].filter(([nodeId]) => nodeId !== config.nodeId));
  return new TcpPeerNetwork({
    clusterId: wires === undefined ? clusterId : `${clusterId} ${wires.id}`,
    ...(sockets && { sockets }),
    nodeId: config.nodeId,
    incarnation: connectionIncarnation(incarnation),
    directoryId,
    featureLevel: FEATURE_LEVEL,
    // No host: IPv4 and, where the machine has it, IPv6.
    listen: { host: isWildcard(host) ? "" : host, port: raftPort },
    peers,
    // A batch came in one request, so it is no larger than the largest request.
    limits: { frameBytesMax: Math.max(FRAME_BYTES_MIN, config.broker.requestBytesMax + FRAME_MARGIN_BYTES) },
    logger: ({ level, message, attributes }: LogRecord) => logger[level](message, attributes),
    handlers: {
      onRaftMessage: (message, birth) => broker().onRaftMessage(message, birth),
      onReplicationMessage: (node, message) => broker().onReplicationMessage(node, message),
      onReplicationWritable: (node) => broker().onReplicationWritable(node),
      onConnection: (event) => broker().onPeerConnection(event),
      onQuestion: (question, answer) => broker().onQuestion(question, answer),
    },
  });
}

/**
 * Opens the raft listener; returns its port.
 *
 * @throws ServerError (ADDRESS_NOT_USABLE) that says what to do.
 */
export async function listenForPeers(network: TcpPeerNetwork, config: NodeConfig): Promise<number> {
  try {
    return (await network.listen()).port;
  } catch (error) {
    const cause = error instanceof TransportError ? error.cause : error;
    throw listenError(cause, config.raftListener, RAFT_LISTENER);
  }
}

export const RAFT_LISTENER = {
  what: "raft listener",
  setting: "the controller listener in listeners (--raft-port)",
} as const;

/** Why each peer that cannot be reached cannot be, in words that name it and its address. */
export function unreachablePeers(network: TcpPeerNetwork): string[] {
  const peers = network.status();
  // It is to join, and has not found anybody.
  if (peers.length === 0) {
    return [network.distrust ?? "no cluster answers at controller.quorum.bootstrap.servers (--join)"];
  }
  return peers.flatMap(({ reachable, error }) => (reachable || error === null ? [] : [error.message]));
}
