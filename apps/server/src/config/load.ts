import { ServerError } from "../error.ts";
import { declaredListeners } from "./declared-listeners.ts";
import { isSharedName, readEnvironment, unprefixedVariables } from "./environment.ts";
import { mergeSettings } from "./merge.ts";
import { type NodeConfig, resolveNodeConfig } from "./node-config.ts";
import { listenersWith, type PortFlags } from "./port-flags.ts";
import { readPropertiesFile } from "./properties-file.ts";
import type { Setting, Settings } from "./setting.ts";

/** Where a node's configuration is written down, from what counts least to what counts most. */
export interface ConfigSources {
  /** A `server.properties` file. */
  readonly file: string | undefined;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** `name=value`, each from one `--override`. */
  readonly overrides: readonly string[];
  /** Flags that stand for one configuration each. */
  readonly flags: readonly Setting[];
  readonly ports?: PortFlags;
  /** What relative paths start from. */
  readonly workingFolder: string;
}

/** Which of {@link ConfigSources} somebody wrote a setting in; `flag` for `--override`, too. */
export type SettingSource = "file" | "variable" | "flag";

export interface LoadedConfig {
  readonly config: NodeConfig;
  readonly warnings: readonly string[];
  /** Where the value comes from that counts, by the setting's name. What nobody has set is not there. */
  readonly setIn: ReadonlyMap<string, SettingSource>;
}

/** A configuration that may have problems, one sentence each. There is no `config` where they leave none. */
export type ReadConfig = Omit<LoadedConfig, "config"> & {
  readonly config: NodeConfig | undefined;
  readonly problems: readonly string[];
};

/**
 * Reads and checks everything.
 *
 * @throws ServerError whose message has one sentence a line, one for each thing that is wrong.
 */
export function loadConfig(sources: ConfigSources): LoadedConfig {
  const { config, problems, ...more } = readConfig(sources);
  if (config === undefined || problems.length > 0) throw new ServerError("INVALID_CONFIGURATION", problems.join("\n"));
  return { config, ...more };
}

/** The same for those who want to know of warnings, too, where there are problems. */
export function readConfig(sources: ConfigSources): ReadConfig {
  const file = sources.file === undefined ? NOTHING : readPropertiesFile(sources.file, sources.workingFolder);
  const environment = readEnvironment(sources.environment);
  const overrides = parseOverrides(sources.overrides);
  const below = [...file.settings, ...environment, ...overrides.settings];
  const ports = listenersWith(sources.ports ?? {}, below);
  const flags = [...sources.flags, ...ports.settings];
  const listeners = declaredListeners([...below, ...flags]);
  const variables = environment.map((setting): Setting => {
    return isSharedName(setting.name, listeners) ? { ...setting, isShared: true } : setting;
  });
  const merged = mergeSettings([file.settings, variables, overrides.settings, flags], listeners);
  const { kept, prefixed } = merged;
  const resolved = resolveNodeConfig(merged.settings, { workingFolder: sources.workingFolder, kept, prefixed });
  const sourceOf = (setting: Setting): SettingSource => {
    if (file.settings.includes(setting)) return "file";
    return variables.includes(setting) ? "variable" : "flag";
  };
  const set = [...merged.settings, ...prefixed, ...kept].map(([name, setting]) => [name, sourceOf(setting)] as const);
  return {
    config: resolved.config,
    problems: [
      ...file.problems,
      ...overrides.problems,
      ...ports.problems,
      ...unprefixedVariables(sources.environment, merged.settings),
      ...merged.problems,
      ...resolved.problems,
    ],
    warnings: [...merged.warnings, ...resolved.warnings],
    setIn: new Map(set),
  };
}

const NOTHING: Settings = { settings: [], problems: [] };

function parseOverrides(overrides: readonly string[]): Settings {
  const settings: Setting[] = [];
  const problems: string[] = [];
  for (const override of overrides) {
    const equals = override.indexOf("=");
    if (equals < 1) problems.push(`--override ${override}: must be name=value`);
    else {
      const name = override.slice(0, equals).trim();
      settings.push({ name, value: override.slice(equals + 1), origin: "--override" });
    }
  }
  return { settings, problems };
}
