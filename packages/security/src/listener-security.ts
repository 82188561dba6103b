import { isListenerConfig, LISTENER_PREFIX } from "@chronik/broker/internal";
import type { SecurityProtocol, Setting } from "@chronik/common";

/** How a listener authenticates its clients and whether it encrypts. */
export interface ListenerSecurity {
  readonly protocol: SecurityProtocol;
  /**
   * The effective `ssl.*`, `sasl.*`, `<mechanism>.sasl.*`, `connections.max.reauth.ms` and similar settings of this
   * listener, with the `listener.name.<name>.` prefix removed. Prefixed settings override plain ones. Contains only
   * explicit settings, including secrets.
   */
  readonly settings: ReadonlyMap<string, string>;
}

/** @param settings All explicit settings of the node, by name. */
export function listenerSecurity(
  listener: string,
  protocol: SecurityProtocol,
  settings: ReadonlyMap<string, Pick<Setting, "value">>,
): ListenerSecurity {
  const own = ownPrefix(listener);
  const plain = new Map<string, string>();
  const prefixed = new Map<string, string>();
  for (const [name, { value }] of settings) {
    if (name.startsWith(own)) prefixed.set(name.slice(own.length), value.trim());
    else if (!name.startsWith(LISTENER_PREFIX) && isListenerConfig(name) && !isForSsl(name, protocol))
      plain.set(name, value.trim());
  }
  return { protocol, settings: new Map([...plain, ...prefixed]) };
}

/** As in Kafka, a SASL_SSL listener requests client certificates only if its own prefixed setting says so. */
function isForSsl(name: string, protocol: SecurityProtocol): boolean {
  return name === "ssl.client.auth" && protocol === "SASL_SSL";
}

/** Returns the settings that have this listener's prefix, with the prefix removed. */
export function ownSettings(listener: string, settings: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const own = ownPrefix(listener);
  return new Map(
    [...settings].flatMap(([name, value]) => (name.startsWith(own) ? [[name.slice(own.length), value]] : [])),
  );
}

/** As in Kafka, the prefix has the listener name in lowercase, regardless of its case in `listeners`. */
export function ownPrefix(listener: string): string {
  return `${LISTENER_PREFIX}${listener.toLowerCase()}.`;
}
