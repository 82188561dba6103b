import type { Metric, Sample } from "@chronik/broker";
import type { ListenerGuard } from "@chronik/security";
import type { TcpPeerNetwork } from "@chronik/transport-tcp";

type Peer = ReturnType<TcpPeerNetwork["status"]>[number];

export interface NetworkParts {
  readonly network: TcpPeerNetwork | undefined;
  /** The client listeners. Their connections are counted by listener name. */
  readonly listeners:
    | {
        readonly guards: readonly ListenerGuard[];
        connectionCounts(): ReadonlyMap<string, number>;
        failedHandshakes(): ReadonlyMap<string, number>;
      }
    | undefined;
}

/** Metrics for client and peer connections. */
export function networkMetrics(parts: () => NetworkParts): readonly Metric[] {
  const peers = () => parts().network?.status() ?? [];
  const replicated = (way: "in" | "out", help: string, read: (peer: Peer) => number): Metric => ({
    name: `kafka_server_brokertopicmetrics_replicationbytes${way}_total`,
    type: "counter",
    help,
    labels: ["peer"],
    *samples(): Iterable<Sample> {
      for (const peer of peers()) yield { labels: { peer: peer.node }, value: read(peer) };
    },
  });
  return [
    {
      name: "kafka_server_socket_server_metrics_connection_count",
      type: "gauge",
      help: "Number of client connections",
      labels: ["listener"],
      *samples(): Iterable<Sample> {
        for (const [listener, value] of parts().listeners?.connectionCounts() ?? [])
          yield { labels: { listener }, value };
      },
    },
    {
      name: "chronik_certificate_expiry_timestamp_seconds",
      type: "gauge",
      help: "Unix time at which the TLS certificate of a client listener expires",
      labels: ["listener"],
      *samples(): Iterable<Sample> {
        for (const { listener, tls } of parts().listeners?.guards ?? []) {
          if (tls) yield { labels: { listener: listener.name }, value: Date.parse(tls.certificate.validTo) / 1000 };
        }
      },
    },
    replicated("in", "Replication bytes received from other nodes", (peer) => peer.channels.replication.bytesReceived),
    replicated("out", "Replication bytes sent to other nodes", (peer) => peer.channels.replication.bytesSent),
    {
      name: "chronik_peer_reachable",
      type: "gauge",
      help: "1 if this node is connected to the peer, otherwise 0",
      labels: ["peer"],
      *samples(): Iterable<Sample> {
        for (const { node: peer, reachable } of peers()) yield { labels: { peer }, value: Number(reachable) };
      },
    },
  ];
}
