import type { NodeConfigValues } from "@chronik/broker/internal";
import type { Access } from "./access.ts";
import type { ListenerAddresses } from "./listener-addresses.ts";
import type { SettingsParser } from "./parse-settings.ts";

/**
 * Warns about valid security settings without a prefix that protect no listener. They are not errors, because they are
 * defaults for whichever listeners use them, and working Apache Kafka configurations commonly contain them.
 */
export function warnOfUnusedSecurity(
  values: NodeConfigValues,
  parser: SettingsParser,
  { clientListeners, raftSecurity }: ListenerAddresses,
  { clusterSecrets }: Access,
): void {
  const protocols = clientListeners.map(({ security }) => security.protocol);
  const hasPeerTls = raftSecurity.protocol === "SSL";
  if (values["ssl.client.auth"] !== "none" && !protocols.includes("SSL")) {
    const ignoring = clientListeners.filter(({ security }) => !security.settings.has("ssl.client.auth"));
    if (ignoring.some(({ security }) => security.protocol === "SASL_SSL")) {
      const advice = "as in Kafka, they require a certificate only with listener.name.<name>.ssl.client.auth";
      parser.warning("ssl.client.auth", `has no effect on SASL_SSL listeners: ${advice}`);
    } else if (!protocols.includes("SASL_SSL") && !hasPeerTls) {
      parser.warning("ssl.client.auth", "has no effect: no listener uses TLS");
    }
  }
  const hasMechanisms = values["sasl.enabled.mechanisms"].some((mechanism) => mechanism !== "GSSAPI");
  if (hasMechanisms && ![...protocols, raftSecurity.protocol].some((protocol) => protocol.startsWith("SASL_"))) {
    parser.warning("sasl.enabled.mechanisms", "has no effect: no listener uses SASL");
  }
  if (raftSecurity.protocol !== "PLAINTEXT" || clusterSecrets.length > 0) return;
  const unprotected =
    "does not protect replication: nodes use the controller listener, which is PLAINTEXT; make it SSL or " +
    "set chronik.cluster.secret";
  const interBroker = clientListeners.find(({ name }) => name === values["inter.broker.listener.name"]?.toUpperCase());
  if (interBroker !== undefined && interBroker.security.protocol !== "PLAINTEXT") {
    parser.warning("inter.broker.listener.name", unprotected);
  }
  if (/SSL|SASL/i.test(values["security.inter.broker.protocol"])) {
    parser.warning("security.inter.broker.protocol", unprotected);
  }
}
