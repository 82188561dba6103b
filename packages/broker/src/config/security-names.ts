/**
 * Recognizes unknown configuration names that were probably meant as security settings. Ignoring such a name would
 * leave a node less protected than its operator believes, so callers report an error instead of a warning.
 */

import { editDistance, nearestName } from "@chronik/diagnostics";
import { ACCESS_CONFIGS } from "./access-configs.ts";
import { ACL_CONFIGS } from "./acl-configs.ts";
import type { ConfigDefinition } from "./config-definition.ts";
import { CONNECTION_CONFIGS } from "./connection-configs.ts";
import { IDENTITY_CONFIGS } from "./identity-configs.ts";
import { isNodeConfigName, NODE_CONFIGS } from "./node-configs.ts";
import { SASL_CONFIGS } from "./sasl-configs.ts";
import { TLS_CONFIGS } from "./tls-configs.ts";

export interface SecurityNearMiss {
  /** The setting that was probably meant, without a listener or mechanism prefix, if one is close enough. */
  readonly meant: string | undefined;
}

const SECURITY_NAMES: readonly string[] = [
  "listeners",
  "listener.security.protocol.map",
  "controller.listener.names",
  "chronik.admin.host",
  "chronik.admin.port",
  "chronik.schema.registry.ssl",
  ...[ACCESS_CONFIGS, ACL_CONFIGS, CONNECTION_CONFIGS, IDENTITY_CONFIGS, SASL_CONFIGS, TLS_CONFIGS]
    .flatMap((table) => Object.entries<ConfigDefinition<unknown>>(table))
    .flatMap(([name, { kept }]) => (kept ? [] : [name])),
];

/** Every name in these namespaces concerns security. */
const NAMESPACE =
  /^(ssl|m?tls|sasl|security|authorizer|acls?|super|delegation\.token|chronik\.(admin|cluster|bootstrap(?!\.servers)|ssl|tls|sasl))\./;

/** Variants that are too far from the real name for an edit distance, and that no client uses. */
const VARIANTS: readonly (readonly [pattern: RegExp, meant: string])[] = [
  // Bitnami's image has KAFKA_TLS_CLIENT_AUTH and KAFKA_TLS_<LISTENER>_CLIENT_AUTH.
  [/^(ssl|m?tls)\.(.+\.)?client\.?auth(entication)?(\.(enabled?|required|mode))?$/, "ssl.client.auth"],
  [/^authori[sz]er(\.class|\.name|$)/, "authorizer.class.name"],
  [/^allow\.every/, "allow.everyone.if.no.acl.found"],
  [/^listeners?\.security\.proto|^(listeners?\.|security\.)protocols?\.map/, "listener.security.protocol.map"],
  [/^chronik\.(cluster\.)?secret/, "chronik.cluster.secret"],
  [/^chronik\.(admin\.)?(token|password|secret)/, "chronik.admin.token"],
  [/^chronik\.founding\.users\.file/, "chronik.bootstrap.users.file"],
  [/^chronik\.founding\.users/, "chronik.bootstrap.users"],
  [/^chronik\.admin\.(tls|https)/, "chronik.admin.ssl"],
  [/^chronik\.schema\.registry\.(ssl|tls|https)/, "chronik.schema.registry.ssl"],
];

/** Returns whether the setting, given without a prefix, protects the node or its clients. */
export function isSecurityConfig(name: string): boolean {
  return SECURITY_NAMES.includes(name);
}

/**
 * Checks an unknown name from a source that only the node reads: its file, a flag or a dynamic change. Settings of
 * plugins, such as `cruise.control.metrics.reporter.ssl.keystore.location`, are not near misses.
 */
export function securityNearMiss(name: string): SecurityNearMiss | undefined {
  const close = closeSecurityNearMiss(name);
  if (close !== undefined) return close;
  const words = wordsOf(name);
  const nearest = nearestName(words.join("."), Object.keys(NODE_CONFIGS));
  if (nearest !== undefined && isSecurityConfig(nearest)) return { meant: nearest };
  if (NAMESPACE.test(words.join("."))) return { meant: nearest };
  const withoutChronik = closeName(["chronik", ...words]);
  if (withoutChronik?.startsWith("chronik.")) return { meant: withoutChronik };
  const afterMechanism = /^(?:plain|scram|oauth).*?\.(sasl\..+)$/.exec(words.join("."))?.[1];
  if (afterMechanism !== undefined) return { meant: closeName(afterMechanism.split(".")) };
  // A listener name without `listener.name.` in front of it. Plugins configure clients, not listeners.
  const afterFirstWord = closeName(words.slice(1));
  const isBrokerOnly = afterFirstWord !== undefined && !isClientSecurityConfig(afterFirstWord);
  return isBrokerOnly && afterFirstWord !== "listeners" ? { meant: afterFirstWord } : undefined;
}

/**
 * Checks an unknown name from an environment variable. Other programs have `KAFKA_SSL_*` and `KAFKA_SASL_*` variables
 * of their own, so only a name that is almost identical to a security setting counts.
 */
export function closeSecurityNearMiss(name: string): SecurityNearMiss | undefined {
  const words = wordsOf(name);
  const meant = closeName(words);
  if (meant !== undefined) return { meant };
  if (editDistance(words[0] ?? "", "listener") > 2) return undefined;
  const suffixes = words.map((_, start) => words.slice(start));
  for (const suffix of suffixes.slice(1)) {
    const close = closeName(suffix);
    if (close !== undefined) return { meant: close };
    // Kafka allows a listener prefix on other settings too, such as num.network.threads.
    if (isNodeConfigName(suffix.join("."))) return undefined;
  }
  const afterListenerName = suffixes.slice(3);
  return afterListenerName.some((suffix) => NAMESPACE.test(suffix.join("."))) ? { meant: undefined } : undefined;
}

/** Returns whether Kafka clients have a TLS or SASL setting with the same name. */
export function isClientSecurityConfig(name: string): boolean {
  return /^(ssl|sasl)\./.test(name) && !/^(ssl\.(client|principal|allow)|sasl\.(enabled|server))\./.test(name);
}

/** Also accepts the spelling of an environment variable, which is sometimes copied into a file. */
export function wordsOf(name: string): string[] {
  const words = name.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const start = words[0] !== "kafka" ? 0 : words[1] === "cfg" ? 2 : 1;
  return words.slice(start);
}

/** Finds the security setting that differs only in separators, in the order of its letters, or by one or two edits. */
function closeName(words: readonly string[]): string | undefined {
  const letters = words.join("");
  const sorted = (text: string) => [...text].sort().join("");
  let closest: string | undefined;
  let least = letters.length < 12 ? 2 : 3;
  for (const name of SECURITY_NAMES) {
    const candidate = name.replaceAll(".", "");
    if (Math.abs(candidate.length - letters.length) >= least) continue;
    const distance = sorted(candidate) === sorted(letters) ? 0 : editDistance(letters, candidate);
    if (distance < least) [closest, least] = [name, distance];
  }
  return closest ?? VARIANTS.find(([pattern]) => pattern.test(words.join(".")))?.[1];
}
