import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { AUDIENCE, HOST, ISSUER, type Materials, USER } from "./materials.ts";

export type Mechanism = (typeof MECHANISMS)[number];
type Protocol = "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";

export const MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"] as const;
const MODULES = "org.apache.kafka.common.security";
const CONTROLLER = "CONTROLLER";

/** The security protocol of each listener. */
const LISTENERS = {
  OPEN: "PLAINTEXT",
  TLS: "SSL",
  CERTIFICATES: "SSL",
  CERTIFICATES_TLS12: "SSL",
  OTHER_HOST: "SSL",
  SASL: "SASL_PLAINTEXT",
  SASL_TLS: "SASL_SSL",
  ONLY_PLAIN: "SASL_PLAINTEXT",
} as const satisfies Record<string, Protocol>;

export type ListenerName = keyof typeof LISTENERS;

const NAMES = Object.keys(LISTENERS) as ListenerName[];
export const PORT_COUNT = NAMES.length + 1;

export interface ServerPlan {
  readonly directory: string;
  /** The first of {@link PORT_COUNT} free ports. */
  readonly basePort: number;
  readonly materials: Materials;
}

export function addressOf({ basePort }: Pick<ServerPlan, "basePort">, listener: ListenerName): string {
  return `${HOST}:${basePort + NAMES.indexOf(listener)}`;
}

/** Returns a `server.properties` that works for both Apache Kafka and Chronik. */
export function serverProperties(plan: ServerPlan): string {
  const controller = `${HOST}:${plan.basePort + NAMES.length}`;
  const lines = [
    "process.roles=broker,controller",
    "node.id=1",
    `log.dirs=${join(plan.directory, "data")}`,
    `listeners=${NAMES.map((name) => `${name}://${addressOf(plan, name)}`).join(",")},${CONTROLLER}://${controller}`,
    `listener.security.protocol.map=${NAMES.map((name) => `${name}:${LISTENERS[name]}`).join(",")},` +
      `${CONTROLLER}:PLAINTEXT`,
    `controller.listener.names=${CONTROLLER}`,
    `controller.quorum.voters=1@${controller}`,
    "inter.broker.listener.name=OPEN",
    "offsets.topic.replication.factor=1",
    "offsets.topic.num.partitions=1",
    "group.initial.rebalance.delay.ms=0",
    ...tlsSettings(plan.materials),
    ...saslSettings("SASL", MECHANISMS, plan.materials),
    ...saslSettings("SASL_TLS", MECHANISMS, plan.materials),
    ...saslSettings("ONLY_PLAIN", ["PLAIN"], plan.materials),
  ];
  return `${lines.join("\n")}\n`;
}

function tlsSettings({ server, otherHost, trusted }: Materials): string[] {
  return [
    "ssl.keystore.type=PEM",
    `ssl.keystore.location=${server.keyStore}`,
    "ssl.truststore.type=PEM",
    `ssl.truststore.location=${trusted}`,
    `${prefix("CERTIFICATES")}ssl.client.auth=required`,
    `${prefix("CERTIFICATES_TLS12")}ssl.client.auth=required`,
    `${prefix("CERTIFICATES_TLS12")}ssl.enabled.protocols=TLSv1.2`,
    `${prefix("CERTIFICATES_TLS12")}ssl.protocol=TLSv1.2`,
    `${prefix("OTHER_HOST")}ssl.keystore.type=PEM`,
    `${prefix("OTHER_HOST")}ssl.keystore.location=${otherHost.keyStore}`,
  ];
}

function saslSettings(listener: ListenerName, mechanisms: readonly Mechanism[], { jwks }: Materials): string[] {
  const own = prefix(listener);
  const settings: Record<Mechanism, readonly string[]> = {
    PLAIN: [`sasl.jaas.config=${MODULES}.plain.PlainLoginModule required user_${USER.name}="${USER.password}";`],
    "SCRAM-SHA-256": [`sasl.jaas.config=${MODULES}.scram.ScramLoginModule required;`],
    "SCRAM-SHA-512": [`sasl.jaas.config=${MODULES}.scram.ScramLoginModule required;`],
    OAUTHBEARER: [
      `sasl.jaas.config=${MODULES}.oauthbearer.OAuthBearerLoginModule required;`,
      `sasl.server.callback.handler.class=${MODULES}.oauthbearer.OAuthBearerValidatorCallbackHandler`,
    ],
  };
  const ofTokens = [
    `sasl.oauthbearer.jwks.endpoint.url=${pathToFileURL(jwks)}`,
    `sasl.oauthbearer.expected.audience=${AUDIENCE}`,
    `sasl.oauthbearer.expected.issuer=${ISSUER}`,
  ];
  return [
    `${own}sasl.enabled.mechanisms=${mechanisms.join(",")}`,
    ...mechanisms.flatMap((mechanism) =>
      settings[mechanism].map((setting) => `${own}${mechanism.toLowerCase()}.${setting}`),
    ),
    ...(mechanisms.includes("OAUTHBEARER") ? ofTokens.map((setting) => `${own}${setting}`) : []),
  ];
}

function prefix(listener: ListenerName): string {
  return `listener.name.${listener.toLowerCase()}.`;
}
