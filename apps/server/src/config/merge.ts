import {
  closeSecurityNearMiss,
  foreignNodeConfig,
  isClientSecurityConfig,
  isNodeConfigName,
  NODE_CONFIG_SYNONYMS,
  NODE_CONFIGS,
  type NodeConfigName,
  prefixedConfig,
  safetyNearMiss,
  securityNearMiss,
} from "@chronik/broker/internal";
import { type Setting, visible } from "@chronik/common";
import { nearestName } from "@chronik/diagnostics";
import { hasKnownPrefix } from "@chronik/security";
import type { DeclaredListeners } from "./declared-listeners.ts";
import { isSharedName, variableOf } from "./environment.ts";

/** The effective settings after applying precedence. */
export interface MergedSettings {
  readonly settings: ReadonlyMap<NodeConfigName, Setting>;
  /** Settings with a listener or SASL mechanism prefix, by full name. */
  readonly prefixed: ReadonlyMap<string, Setting>;
  /** Kafka settings that Chronik only reports in DescribeConfigs, by name. */
  readonly kept: ReadonlyMap<string, Setting>;
  /** One sentence each. */
  readonly problems: readonly string[];
  /** Settings that have no effect, one sentence each. */
  readonly warnings: readonly string[];
}

/** Merges layers of settings. Later layers take precedence, as do later settings within a layer. */
export function mergeSettings(layers: readonly (readonly Setting[])[], listeners: DeclaredListeners): MergedSettings {
  const merged = new Merged(listeners);
  for (const layer of layers) {
    // As in Kafka, log.dirs overrides log.dir regardless of their order.
    const hasLogDirs = layer.some(({ name }) => name === "log.dirs");
    for (const setting of layer) if (!hasLogDirs || setting.name !== "log.dir") merged.add(setting);
  }
  merged.reportUnknown();
  return merged;
}

/** Returns the problem if the unknown name was probably meant to keep records. */
function safetyProblem({ name, isVariable }: Setting): string | undefined {
  const meant = safetyNearMiss(name, { isVariable: isVariable === true });
  if (meant === undefined) return undefined;
  const likely = isVariable ? `${variableOf(meant)} (${meant})` : meant;
  return `unknown configuration ${visible(name)}, without which records could be lost; did you mean ${likely}?`;
}

/**
 * Returns the problem if the unknown name is in Chronik's namespace, which no plugin or other broker uses. Variables are
 * exempt: Kubernetes sets `KAFKA_CHRONIK_*` for a service named kafka-chronik, and other programs may do the same.
 */
function ownNameProblem({ name, isVariable }: Setting): string | undefined {
  if (isVariable || !name.startsWith("chronik.")) return undefined;
  const nearest = nearestName(name, Object.keys(NODE_CONFIGS));
  const advice = nearest === undefined ? "correct the name or remove it" : `did you mean ${nearest}?`;
  return `unknown configuration ${visible(name)}; ${advice}`;
}

/** The security settings of Kafka clients that brokers do not have. */
const CLIENT_NAMES: readonly string[] = ["security.protocol", "sasl.mechanism", "sasl.oauthbearer.header.urlencode"];

class Merged implements MergedSettings {
  readonly settings = new Map<NodeConfigName, Setting>();
  readonly prefixed = new Map<string, Setting>();
  readonly kept = new Map<string, Setting>();
  readonly problems: string[] = [];
  readonly warnings: string[] = [];
  readonly #listeners: DeclaredListeners;
  readonly #unknown: Setting[] = [];
  readonly #unknownVariables: string[] = [];

  constructor(listeners: DeclaredListeners) {
    this.#listeners = listeners;
  }

  add(setting: Setting): void {
    const name = NODE_CONFIG_SYNONYMS.get(setting.name) ?? setting.name;
    if (isNodeConfigName(name)) this.settings.set(name, setting);
    else if (prefixedConfig(name) !== undefined && hasKnownPrefix(name)) this.prefixed.set(name, setting);
    else if (foreignNodeConfig(name, setting.value) === undefined) this.#unknown.push(setting);
    else this.#addForeign(setting);
  }

  /** Call after all layers have been added, because the verdict on a near miss depends on what else is set. */
  reportUnknown(): void {
    for (const setting of this.#unknown) {
      const problem = this.#securityProblem(setting) ?? safetyProblem(setting) ?? ownNameProblem(setting);
      if (problem === undefined) this.#warnOfUnknown(setting);
      else this.problems.push(`${setting.origin}: ${problem}`);
    }
    // One line for all of them: they belong to other programs, and there may be many.
    if (this.#unknownVariables.length === 0) return;
    const names = this.#unknownVariables.join(", ");
    this.warnings.push(`these variables are not node settings and have no effect: ${names}`);
  }

  #addForeign(setting: Setting): void {
    const { name, value, origin, isShared } = setting;
    const { kind, reason } = foreignNodeConfig(name, value)!;
    if (kind === "kept") this.kept.set(name, setting);
    else if (kind === "unsupported" && !isShared) {
      this.problems.push(`${origin}: ${name} is not supported: ${reason}; remove it`);
    } else this.warnings.push(`${origin}: ${name} has no effect: ${reason}`);
  }

  /** Returns the problem if the unknown name was probably meant to protect the node. */
  #securityProblem({ name, value, isVariable }: Setting): string | undefined {
    if (CLIENT_NAMES.includes(name)) return isVariable ? undefined : this.#clientSettingProblem(name, value);
    const nearMiss = isVariable ? closeSecurityNearMiss(name) : securityNearMiss(name);
    if (nearMiss === undefined) return undefined;
    const { meant } = nearMiss;
    const hasPrefix = /^\W*(kafka_(cfg_)?)?list\w*?[._]name/i.test(name) && !meant?.includes("listener");
    if (isVariable && !hasPrefix && meant !== undefined && this.#isForAnotherProgram(meant, value)) return undefined;
    const unknown = `unknown security configuration ${visible(name)}`;
    if (meant === undefined) return `${unknown}; correct the name or remove it`;
    if (hasPrefix && prefixedConfig(`listener.name.x.${meant}`) === undefined) {
      return `${unknown}; ${meant} cannot be set per listener`;
    }
    const likely = hasPrefix ? `listener.name.<name>.${meant}` : meant;
    return `${unknown}; did you mean ${isVariable ? `${variableOf(likely)} (${likely})` : likely}?`;
  }

  /** A variable that resembles the setting `meant` is harmless if the node does not need it or already has it. */
  #isForAnotherProgram(meant: string, value: string): boolean {
    // ssl.protocol only lowers the highest TLS version, and is one letter away from KAFKA_SASL_PROTOCOL.
    if (isSharedName(meant, this.#listeners) || meant === "ssl.protocol") return true;
    const actual = this.settings.get(meant as NodeConfigName);
    return actual !== undefined && (isClientSecurityConfig(meant) || actual.value.trim() === value.trim());
  }

  /** Client settings are common in `server.properties`. They are harmless if the listeners provide what they name. */
  #clientSettingProblem(name: string, value: string): string | undefined {
    const { clients, usesSasl } = this.#listeners;
    const wanted = value.trim().toUpperCase();
    if (wanted === "" || wanted === "PLAINTEXT") return undefined;
    if (name === "security.protocol" && !clients.some(({ protocol }) => protocol === wanted)) {
      return (
        `${name} is a client setting, and no listener uses ${visible(wanted)}; set listeners and ` +
        "listener.security.protocol.map, or remove it"
      );
    }
    if (name === "sasl.mechanism" && !usesSasl) {
      return (
        `${name} is a client setting, and no listener uses SASL; set listeners and ` +
        "sasl.enabled.mechanisms, or remove it"
      );
    }
    return undefined;
  }

  #warnOfUnknown({ name, origin, isVariable }: Setting): void {
    const nearest = nearestName(name, [...Object.keys(NODE_CONFIGS), ...NODE_CONFIG_SYNONYMS.keys()]);
    if (isVariable && nearest === undefined) {
      this.#unknownVariables.push(origin);
      return;
    }
    const likely = isVariable && nearest !== undefined ? `${variableOf(nearest)} (${nearest})` : nearest;
    const advice = likely === undefined ? "" : `; did you mean ${likely}?`;
    this.warnings.push(`${origin}: unknown configuration ${visible(name)} has no effect${advice}`);
  }
}
