/** Checks that every setting with a listener prefix reaches a listener, and a SASL mechanism, that uses it. */

import { isListenerConfig, LISTENER_PREFIX, prefixedConfig } from "@chronik/broker/internal";
import type { Setting } from "@chronik/common";
import { nearestName } from "@chronik/diagnostics";
import { type ListenerSecurity, ownPrefix } from "./listener-security.ts";

export interface NamedListener {
  readonly name: string;
  readonly role: "client" | "controller" | "admin" | "registry";
  readonly security: ListenerSecurity;
}

/** Why a setting has no effect on a listener. */
export interface Misplacement {
  readonly reason: string;
  /** True if ignoring the setting cannot leave the listener less protected than the setting asks for. */
  readonly isHarmless: boolean;
}

const MECHANISMS: readonly string[] = ["plain", "scram-sha-256", "scram-sha-512", "oauthbearer", "gssapi"];

/** Returns whether the name starts with a listener prefix or with the prefix of a SASL mechanism. */
export function hasKnownPrefix(name: string): boolean {
  return name.startsWith(LISTENER_PREFIX) || MECHANISMS.includes(name.split(".")[0]!);
}

/**
 * Returns one sentence for each prefixed setting that has no effect.
 *
 * @param variableOf Returns the environment variable for a setting name.
 */
export function checkPrefixedSettings(
  settings: ReadonlyMap<string, Setting>,
  listeners: readonly NamedListener[],
  variableOf: (name: string) => string,
): { readonly problems: readonly string[]; readonly warnings: readonly string[] } {
  const problems: string[] = [];
  const warnings: string[] = [];
  for (const { name, value, origin, isVariable } of settings.values()) {
    const spell = isVariable && variableOf;
    const found = name.startsWith(LISTENER_PREFIX) ? misplacementOf(name, listeners, spell) : misplacedForAll(name);
    if (found === undefined) continue;
    const definition = prefixedConfig(name)!;
    const isHarmless = found.isHarmless || definition.kept || value.trim() === "";
    (isHarmless ? warnings : problems).push(`${origin}: ${name} has no effect: ${found.reason}`);
  }
  return { problems, warnings };
}

/**
 * Returns why a setting whose name starts with `listener.name.` has no effect, or undefined if it has one.
 *
 * @param spell Converts a suggested prefix to the notation in which the operator wrote the setting.
 */
export function misplacementOf(
  setting: string,
  listeners: readonly NamedListener[],
  spell = (prefix: string): string => prefix,
): Misplacement | undefined {
  // Listener names can contain dots, so more than one prefix can match. The longest gives the best explanation.
  const outcomes = listeners
    .filter(({ name }) => setting.startsWith(ownPrefix(name)))
    .sort((a, b) => b.name.length - a.name.length)
    .map((listener) => misplacedOn(listener, setting.slice(ownPrefix(listener.name).length)));
  if (outcomes.length > 0) return outcomes.includes(undefined) ? undefined : outcomes[0];
  const choices = [...new Set(listeners.map(({ name }) => `${spell(ownPrefix(name))}*`))].join(", ");
  const admin = setting.startsWith(ownPrefix("admin")) ? "set chronik.admin.ssl=true, or " : "";
  const registry = setting.startsWith(ownPrefix("registry")) ? "set chronik.schema.registry.ssl=true, or " : "";
  return dangerous(`the node has no such listener; ${admin}${registry}use one of the prefixes ${choices}`);
}

/** @param name Without the listener prefix. */
function misplacedOn({ name: listener, role, security }: NamedListener, name: string): Misplacement | undefined {
  const { mechanism, config } = splitMechanism(name);
  const wrongMechanism = mechanism === undefined ? undefined : misplacedBehind(mechanism, config);
  if (wrongMechanism !== undefined) return wrongMechanism;
  if (config.startsWith("max.")) {
    return role === "client" ? undefined : harmless("connection limits apply only to client listeners");
  }
  const isTls = config.startsWith("ssl.");
  if (isTls ? !security.protocol.endsWith("SSL") : !security.protocol.startsWith("SASL_")) {
    const advice =
      role === "admin" || role === "registry"
        ? "remove it"
        : "change listener.security.protocol.map, or remove the setting";
    const reason = `listener ${listener} is ${security.protocol} and does not use ${isTls ? "TLS" : "SASL"}; ${advice}`;
    return { reason, isHarmless: security.settings.get(name) === "none" };
  }
  if (role === "admin" && config === "ssl.client.auth" && security.settings.get(name) !== "none") {
    return dangerous("the admin listener does not verify client certificates; protect it with chronik.admin.token");
  }
  if (isTls) return undefined;
  const enabled = (security.settings.get("sasl.enabled.mechanisms") ?? "").toLowerCase().split(/\s*,\s*/);
  if (mechanism !== undefined && !enabled.includes(mechanism)) {
    return harmless(`${mechanism.toUpperCase()} is not in sasl.enabled.mechanisms of listener ${listener}`);
  }
  if (mechanism === undefined && config === "sasl.jaas.config") {
    const reason = `it needs a mechanism prefix, as in ${ownPrefix(listener)}plain.${config}`;
    return { reason, isHarmless: !enabled.includes("plain") };
  }
  return undefined;
}

/** @param name Has a mechanism prefix but no listener prefix, and so applies to all SASL listeners. */
function misplacedForAll(name: string): Misplacement | undefined {
  const { mechanism, config } = splitMechanism(name);
  return misplacedBehind(mechanism!, config);
}

function misplacedBehind(mechanism: string, config: string): Misplacement | undefined {
  if (config === "") return dangerous("the listener name or the setting name is incomplete");
  if (!MECHANISMS.includes(mechanism)) {
    const meant = nearestName(mechanism, MECHANISMS);
    const advice = meant === undefined ? `use one of ${MECHANISMS.join(", ")}` : `did you mean ${meant}?`;
    return dangerous(`${mechanism} is not the lowercase name of a SASL mechanism; ${advice}`);
  }
  if (config.startsWith("sasl.oauthbearer.")) {
    return mechanism === "oauthbearer" ? undefined : dangerous("it applies only to the mechanism oauthbearer");
  }
  if (/^(sasl\.(jaas|login|server\.callback)\.|connections\.max\.reauth\.ms$)/.test(config)) return undefined;
  return dangerous(`${config} cannot be set per mechanism; remove "${mechanism}." from the name`);
}

/** Splits `plain.sasl.jaas.config` into `plain` and `sasl.jaas.config`. `config` is empty if no setting matches. */
function splitMechanism(name: string): { readonly mechanism: string | undefined; readonly config: string } {
  const words = name.split(".");
  const isPlainConfig = (config: string) => isListenerConfig(config) && prefixedConfig(config) === undefined;
  const start = words.findIndex((_, at) => isPlainConfig(words.slice(at).join(".")));
  if (start === -1) return { mechanism: name, config: "" };
  return { mechanism: words.slice(0, start).join(".") || undefined, config: words.slice(start).join(".") };
}

function dangerous(reason: string): Misplacement {
  return { reason, isHarmless: false };
}

function harmless(reason: string): Misplacement {
  return { reason, isHarmless: true };
}
