import {
  type ConfigDefinition,
  type DescribedConfig,
  describeNodeConfigs,
  isNodeConfigName,
  NODE_CONFIGS,
  prefixedConfig,
} from "@chronik/broker/internal";
import type { LoadedConfig, SettingSource } from "../../config/load.ts";
import { unitOf } from "../../config/unit.ts";

/** One setting of a node, as `chronik config list --json` prints it. */
export interface ListedSetting {
  readonly name: string;
  /** Null if unset or secret. */
  readonly value: string | null;
  readonly default: string | null;
  readonly unit: string | null;
  /** `derived` means that the value follows from another setting that was set. */
  readonly source: "default" | SettingSource | "derived";
  readonly isChanged: boolean;
  readonly isSecret: boolean;
  /** False for settings that are stored and reported but have no effect. */
  readonly hasEffect: boolean;
  readonly doc: string;
}

/** Lists all startup settings of a node, sorted by name. */
export function listSettings({ config, setIn }: Pick<LoadedConfig, "config" | "setIn">): ListedSetting[] {
  const { nodeConfigs } = config.broker;
  return describeNodeConfigs(nodeConfigs)
    .filter(({ name }) => isNodeConfigName(name) || setIn.has(name))
    .map((described) => {
      const { name, sensitive } = described;
      // The described value does not include derived values.
      const value = sensitive ? null : (nodeConfigs.get(name)?.value ?? null);
      return listed({ ...described, value }, setIn.get(name));
    });
}

function listed({ name, value, sensitive, documentation }: DescribedConfig, set?: SettingSource): ListedSetting {
  const definition = definitionOf(name);
  const standard = definition?.default ?? null;
  // A setting without a static default has one that depends on the node, such as its data directory.
  const byDefault = set === undefined && standard === null ? value : standard;
  const isChanged = sensitive ? set !== undefined : !isSame(definition, value, byDefault);
  return {
    name,
    value,
    default: byDefault,
    unit: unitOf(name),
    source: set ?? (isChanged ? "derived" : "default"),
    isChanged,
    isSecret: sensitive,
    hasEffect: definition !== undefined && definition.kept !== true,
    doc: documentation,
  };
}

function definitionOf(name: string): ConfigDefinition<unknown> | undefined {
  return isNodeConfigName(name) ? NODE_CONFIGS[name] : prefixedConfig(name);
}

/** Compares parsed values, so `TRUE` equals `true` and an empty string equals null. */
function isSame(
  definition: ConfigDefinition<unknown> | undefined,
  value: string | null,
  other: string | null,
): boolean {
  if (!value || !other || definition === undefined) return (value || null) === (other || null);
  const one = definition.parse(value);
  const two = definition.parse(other);
  return one.ok && two.ok && JSON.stringify(one.value) === JSON.stringify(two.value);
}
