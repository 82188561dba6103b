import type { BrokerNode, Metric } from "@chronik/broker";
import type { NetworkParts } from "./network-metrics.ts";
import type { RegistryMetricsSource } from "./registry-metrics.ts";

interface AuthenticatingParts extends Pick<NetworkParts, "listeners"> {
  readonly broker: Pick<BrokerNode, "stats"> | undefined;
  readonly registry?: Pick<RegistryMetricsSource, "failedAuthentications"> | undefined;
}

/** Counts failed logins. Every listener has a series from the start, so that `rate` includes the first failure. */
export function authenticationMetrics(
  parts: () => AuthenticatingParts,
  invalidTokens: () => number,
): readonly Metric[] {
  return [
    {
      name: "kafka_server_socket_server_metrics_failed_authentication_total",
      type: "counter",
      help: "Failed TLS handshakes and SASL authentications, including wrong passwords in the console",
      labels: ["listener"],
      *samples() {
        const { listeners, broker } = parts();
        for (const [listener, handshakes] of listeners?.failedHandshakes() ?? []) {
          yield { labels: { listener }, value: handshakes + (broker?.stats.failedAuthentications.get(listener) ?? 0) };
        }
      },
    },
    {
      name: "chronik_http_failed_authentications_total",
      type: "counter",
      help: "Requests with a wrong token on the admin port, or with wrong credentials in the schema registry",
      labels: ["listener"],
      *samples() {
        yield { labels: { listener: "admin" }, value: invalidTokens() };
        const { registry } = parts();
        if (registry) yield { labels: { listener: "schema-registry" }, value: registry.failedAuthentications };
      },
    },
  ];
}
