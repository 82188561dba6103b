import type { NodeConfigValues } from "@chronik/broker/internal";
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
}
