import { type PropertiesFile, readPropertiesFile, ServerError, type Setting, type Settings } from "@chronik/common";
import { declaredListeners } from "./declared-listeners.ts";
import { isSharedName, readEnvironment, unprefixedVariables } from "./environment.ts";
import { containerSettings, withDefaultPort } from "./images/container-settings.ts";
import { imageSettings } from "./images/image-settings.ts";
import type { Container } from "./images/volumes.ts";
import { mergeSettings } from "./merge.ts";
import { type NodeConfig, resolveNodeConfig } from "./node-config.ts";
import { listenersWith, type PortFlags } from "./port-flags.ts";

/** The sources of a node's configuration, from lowest to highest precedence. */
export interface ConfigSources {
  /** A `server.properties` file. */
  readonly file: string | undefined;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** `name=value`, each from one `--override`. */
  readonly overrides: readonly string[];
  /** Flags that each map to one setting. */
  readonly flags: readonly Setting[];
  readonly ports?: PortFlags;
  /** Base directory for relative paths. */
  readonly workingDir: string;
  /** The mounts that `chronik.image.defaults` inspects. Default: those of this process. */
  readonly container?: Container;
}

/** Which of {@link ConfigSources} a setting came from. `--override` counts as `flag`. */
export type SettingSource = "file" | "variable" | "flag";

export interface LoadedConfig {
  readonly config: NodeConfig;
  readonly warnings: readonly string[];
  /** The source of each explicit setting's effective value, by name. */
  readonly setIn: ReadonlyMap<string, SettingSource>;
}

/** A configuration and its problems, one sentence each. `config` is undefined if they prevent resolving it. */
export type ReadConfig = Omit<LoadedConfig, "config"> & {
  readonly config: NodeConfig | undefined;
  readonly problems: readonly string[];
};

/**
 * Reads and validates the configuration.
 *
 * @throws ServerError with one line per problem.
 */
export function loadConfig(sources: ConfigSources): LoadedConfig {
  const { config, problems, ...more } = readConfig(sources);
  if (config === undefined || problems.length > 0) throw new ServerError("INVALID_CONFIGURATION", problems.join("\n"));
  return { config, ...more };
}

/** Like {@link loadConfig}, but returns the problems together with the warnings instead of throwing. */
export function readConfig(sources: ConfigSources): ReadConfig {
  const ownFile = sources.file === undefined ? NOTHING : readPropertiesFile(sources.file, sources.workingDir);
  const escapeWarnings: string[] = [];
  const environment = readEnvironment(sources.environment, (warning) => escapeWarnings.push(warning));
  const overrides = parseOverrides(sources.overrides);
  const given = { file: ownFile, variables: environment, flags: [...overrides.settings, ...sources.flags] };
  const container = containerSettings(given, sources);
  const { file } = container;
  const below = [...file.settings, ...environment, ...container.derived, ...overrides.settings];
  const ports = listenersWith(sources.ports ?? {}, below);
  const flags = [...sources.flags, ...ports.settings];
  const listeners = declaredListeners([...below, ...flags]);
  const remaining = environment.filter((setting) => !container.replaced.includes(setting));
  const variables = remaining.map((setting): Setting => {
    return isSharedName(setting.name, listeners) ? { ...setting, isShared: true } : setting;
  });
  const image = imageSettings({ ...sources, explicit: [...below, ...flags], listeners });
  const layers = [image.settings, file.settings, variables, container.derived, overrides.settings, flags];
  const merged = mergeSettings(layers, listeners);
  const raftPort = ports.problems.length === 0 && sources.ports?.raftPort ? Number(sources.ports.raftPort) : undefined;
  const resolved = resolveNodeConfig(merged, sources.workingDir, raftPort);
  const sourceOf = (setting: Setting): SettingSource => {
    if (file.settings.includes(setting)) return "file";
    if (container.derived.includes(setting)) return setting.isVariable ? "variable" : "file";
    return variables.includes(setting) || image.settings.includes(setting) ? "variable" : "flag";
  };
  const explicit = [...merged.settings, ...merged.prefixed, ...merged.kept];
  return {
    config: resolved.config && withDefaultPort(resolved.config, container),
    problems: [
      ...file.problems,
      ...container.problems,
      ...overrides.problems,
      ...ports.problems,
      ...unprefixedVariables(sources.environment, merged.settings),
      ...image.problems,
      ...merged.problems,
      ...resolved.problems,
    ],
    warnings: [
      ...file.warnings,
      ...escapeWarnings,
      ...container.warnings,
      ...image.warnings,
      ...merged.warnings,
      ...resolved.warnings,
    ],
    setIn: new Map(explicit.map(([name, setting]) => [name, sourceOf(setting)])),
  };
}

const NOTHING: PropertiesFile = { settings: [], problems: [], warnings: [] };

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
