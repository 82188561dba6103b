import type { ConfigDefinition } from "./config-definition.ts";
import { CONNECTION_CONFIGS } from "./connection-configs.ts";
import { SASL_CONFIGS } from "./sasl-configs.ts";
import { TLS_CONFIGS } from "./tls-configs.ts";

/** Configurations that can be set per listener. */
const LISTENER_CONFIGS: Readonly<Record<string, ConfigDefinition<unknown>>> = {
  "max.connections": CONNECTION_CONFIGS["max.connections"],
  "max.connection.creation.rate": CONNECTION_CONFIGS["max.connection.creation.rate"],
  ...TLS_CONFIGS,
  ...SASL_CONFIGS,
};

/** Returns whether the name is a per-listener configuration, with or without a prefix. */
export function isListenerConfig(name: string): boolean {
  return Object.hasOwn(LISTENER_CONFIGS, name) || prefixedConfig(name) !== undefined;
}

/**
 * Returns the definition for `listener.name.<name>.<config>`, `listener.name.<name>.<mechanism>.<config>` or
 * `<mechanism>.<config>`, and undefined for other names, including unprefixed ones. Listener names may contain dots.
 */
export function prefixedConfig(name: string): ConfigDefinition<unknown> | undefined {
  const isOfListener = name.startsWith(LISTENER_PREFIX);
  let rest = isOfListener ? name.slice(LISTENER_PREFIX.length) : name;
  while (rest.includes(".")) {
    rest = rest.slice(rest.indexOf(".") + 1);
    if (!Object.hasOwn(LISTENER_CONFIGS, rest)) continue;
    return isOfListener || rest.startsWith("sasl.") ? LISTENER_CONFIGS[rest] : undefined;
  }
  return undefined;
}

export const LISTENER_PREFIX = "listener.name.";

/**
 * Returns whether the configuration can be updated at runtime: a listener's certificates, as in Kafka, and its PLAIN
 * users.
 */
export function isDynamicListenerConfig(name: string): boolean {
  if (!name.startsWith(LISTENER_PREFIX) || prefixedConfig(name) === undefined) return false;
  return DYNAMIC.some((one) => name.endsWith(`.${one}`));
}

const DYNAMIC: readonly (keyof typeof TLS_CONFIGS | keyof typeof SASL_CONFIGS)[] = [
  "sasl.jaas.config",
  "ssl.key.password",
  "ssl.keystore.certificate.chain",
  "ssl.keystore.key",
  "ssl.keystore.location",
  "ssl.keystore.password",
  "ssl.keystore.type",
  "ssl.truststore.certificates",
  "ssl.truststore.location",
  "ssl.truststore.password",
  "ssl.truststore.type",
];

/** Selects the listener settings from a node's dynamic configurations. */
export function listenerSettings(configs: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  return new Map([...configs].filter(([name]) => isDynamicListenerConfig(name)));
}
