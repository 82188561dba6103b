import { isListenerConfig, LISTENER_PREFIX } from "@chronik/broker";
import type { Setting } from "./setting.ts";

export type SecurityProtocol = "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";

/** How a listener knows its clients, and whether it encrypts. */
export interface ListenerSecurity {
  readonly protocol: SecurityProtocol;
  /**
   * `ssl.*`, `sasl.*`, `<mechanism>.sasl.*`, `connections.max.reauth.ms` and the like, as they hold on this listener: names without `listener.name.<name>.`,
   * which counts more than the plain name. Only what somebody has set; there are secrets among the values.
   */
  readonly settings: ReadonlyMap<string, string>;
}

/** @param settings All that was set for the node, by name. */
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

/** As in Kafka: where clients sign in, only a listener's own setting asks them for a certificate, too. */
function isForSsl(name: string, protocol: SecurityProtocol): boolean {
  return name === "ssl.client.auth" && protocol === "SASL_SSL";
}

/** What `settings` has for one listener alone, without its name. */
export function ownSettings(listener: string, settings: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const own = ownPrefix(listener);
  return new Map(
    [...settings].flatMap(([name, value]) => (name.startsWith(own) ? [[name.slice(own.length), value]] : [])),
  );
}

/** As in Kafka, listeners are written in small letters there, whatever they are called in `listeners`. */
export function ownPrefix(listener: string): string {
  return `${LISTENER_PREFIX}${listener.toLowerCase()}.`;
}
