/** The routes under `/config` and `/mode`. The subject null stands for the global setting. */
import { RegistryError } from "../errors.ts";
import { type Fields, withoutUndefined } from "../state/fields.ts";
import { type Config, readConfig, readMode } from "../state/model.ts";
import { configRecord, modeRecord } from "../state/records.ts";
import type { RegistryState } from "../state/registry-state.ts";
import { type Call, readSubject, requireValidSubject } from "./call.ts";
import { checkNewMetadata } from "./metadata-limits.ts";

export function requireWritable(state: RegistryState, subject: string | null): void {
  if (!state.effectiveMode(subject).startsWith("READONLY")) return;
  const resource = subject === null ? "The registry" : `Subject ${subject}`;
  throw new RegistryError("notPermitted", `${resource} is in read-only mode`);
}

export function getConfig(call: Call): Config {
  const { state, subject } = call;
  if (subject === null || call.flag("defaultToGlobal") || state.configs.has(subject))
    return state.effectiveConfig(subject);
  throw new RegistryError(
    "configNotFound",
    `Subject '${subject}' does not have subject-level compatibility configured`,
  );
}

/** Changes the settings in the request and keeps the others. Null or an empty string removes a setting. */
export function updateConfig({ store, subject, body }: Call): Promise<Fields> {
  const level = body.compatibility === undefined ? body.compatibilityLevel : body.compatibility;
  const changes = withoutUndefined({ ...body, compatibilityLevel: level });
  const known = readConfig(changes);
  const { alias } = known;
  const isKnown = (name: string): boolean => [null, ""].includes((changes as Fields)[name] as string) || name in known;
  if (Object.keys(changes).length > 0 && !Object.keys(changes).some(isKnown)) {
    throw new RegistryError("invalidCompatibility", 'The request has no known setting, such as "compatibility"');
  }
  return store.write((state) => {
    requireValidSubject(state, subject);
    if (alias) requireValidSubject(state, readSubject(alias));
    requireWritable(state, subject);
    const current = subject === null ? state.globalConfig : state.configs.get(subject);
    // Removing the global level gives the same level as deleting the global configuration.
    const restored = subject === null &&
      level === null && { compatibilityLevel: state.fallbackConfig?.compatibilityLevel };
    const config = readConfig({ ...current, ...changes, ...restored });
    checkNewMetadata(config);
    const { compatibilityLevel: compatibility, ...others } = config;
    const emptied = ["alias", "aliasForDeks", "compatibilityGroup"].filter((name) => body[name] === "");
    const result = { compatibility, ...others, ...Object.fromEntries(emptied.map((name) => [name, ""])) };
    return { records: [configRecord(subject, config)], result };
  });
}

export function deleteConfig({ store, subject }: Call): Promise<Config> {
  return store.write((state) => {
    requireSetting(state.configs, subject);
    requireWritable(state, subject);
    return { records: state.settingTombstones("CONFIG", subject), result: state.effectiveConfig(subject) };
  });
}

export function getMode(call: Call): Fields {
  const { state, subject } = call;
  if (subject === null || call.flag("defaultToGlobal")) return { mode: state.effectiveMode(subject) };
  if (state.modes.has(subject)) return { mode: state.modes.get(subject) };
  throw new RegistryError("modeNotFound", `Subject '${subject}' does not have subject-level mode configured`);
}

/** Sets the mode. Null removes it. */
export function updateMode(call: Call): Promise<Fields> {
  const { subject, body } = call;
  return call.store.write((state) => {
    requireValidSubject(state, subject);
    const result = { mode: body.mode };
    if (body.mode === null) return { records: state.settingTombstones("MODE", subject), result };
    const mode = readMode(body);
    if (mode === "IMPORT" && state.effectiveMode(subject) !== "IMPORT" && !call.flag("force")) {
      if (subject === null ? state.subjects(false).length > 0 : state.hasVersions(subject, false)) {
        throw new RegistryError("notPermitted", "Cannot import since found existing subjects; set force=true");
      }
    }
    // A read-only mode must not keep a full registry from deleting subjects.
    const isAllowedWhenFull = subject === null || state.hasVersions(subject, true);
    return { records: [modeRecord(subject, mode)], result, isAllowedWhenFull };
  });
}

/** With `recursive=true`, deleting the global mode also deletes the modes of all subjects. */
export async function deleteMode(call: Call): Promise<Fields> {
  const { subject } = call;
  const isRecursive = call.flag("recursive");
  const subjects = isRecursive && subject === null ? [...call.state.modes.keys()] : [subject];
  if (isRecursive && subject === null) await call.authorize("alterConfigs", subjects);
  return call.store.write((state) => {
    if (!isRecursive) requireSetting(state.modes, subject);
    const mode = subject === null ? state.effectiveMode(null) : state.modes.get(subject);
    return { records: subjects.flatMap((one) => state.settingTombstones("MODE", one)), result: { mode } };
  });
}

function requireSetting(settings: ReadonlyMap<string | null, unknown>, subject: string | null): void {
  if (subject !== null && !settings.has(subject)) {
    throw new RegistryError("subjectNotFound", `Subject '${subject}' not found.`);
  }
}
