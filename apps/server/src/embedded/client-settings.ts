import type { KeyAndCertificate } from "./certificate.ts";
import type { ClientSettings, KafkaJsSasl, SecurityOptions } from "./types.ts";

export type SaslUser = Required<Omit<SecurityOptions, "protocol">>;

/** The option `security` with its defaults and generated secrets. Restarted nodes and forks use the same ones. */
export interface Security {
  readonly protocol: SecurityOptions["protocol"];
  readonly tls: KeyAndCertificate | null;
  readonly user: SaslUser | null;
}

/** Returns new objects on every call, because KafkaJS stores the credentials in a closure on its `sasl` object. */
export function clientSettingsOf(brokers: readonly string[], security: Security | null): ClientSettings {
  const { tls, user } = security ?? {};
  return {
    kafkajs: {
      brokers: [...brokers],
      ...(tls && { ssl: { ca: [tls.certificate] } }),
      ...(user && { sasl: { ...user, mechanism: lowercase(user.mechanism) } as KafkaJsSasl }),
    },
    librdkafka: {
      "bootstrap.servers": brokers.join(","),
      ...(security && { "security.protocol": lowercase(security.protocol) }),
      ...(tls && { "ssl.ca.pem": tls.certificate }),
      ...(user && { "sasl.mechanism": user.mechanism, "sasl.username": user.username, "sasl.password": user.password }),
    },
  };
}

function lowercase<Text extends string>(text: Text): Lowercase<Text> {
  return text.toLowerCase() as Lowercase<Text>;
}
