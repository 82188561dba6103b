/** The routes under `/config` and `/mode`. The subject null stands for the global setting. */
import { RegistryError } from "../errors.ts";
import { type Config, type Fields, readConfig, readMode } from "../state/model.ts";
import { configRecord, modeRecord } from "../state/records.ts";
import type { RegistryState } from "../state/registry-state.ts";
import { type Call, readSubject } from "./call.ts";

export function requireWritable(state: RegistryState, subject: string | null): void {
  if (!state.effectiveMode(subject).startsWith("READONLY")) return;
  const resource = subject === null ? "The registry" : `Subject ${subject}`;
  throw new RegistryError("notPermitted", `${resource} is in read-only mode`);
}

export function getConfig(call: Call): Config {
  const { state, subject } = call;
  if (subject === null || call.flag("defaultToGlobal")) return state.effectiveConfig(subject);
  const config = state.configs.get(subject);
  if (config) return { compatibilityLevel: state.effectiveConfig(subject).compatibilityLevel, ...config };
  throw new RegistryError(
    "configNotFound",
    `Subject '${subject}' does not have subject-level compatibility configured`,
  );
}

/** Changes the settings in the request and keeps the others. An empty alias removes the alias. */
export function updateConfig(call: Call): Promise<Fields> {
  const { subject, body } = call;
  const changes = readConfig({ ...body, compatibilityLevel: body.compatibility ?? body.compatibilityLevel });
  if (Object.keys(changes).length === 0) {
    throw new RegistryError("invalidCompatibility", 'The request has no known setting, such as "compatibility"');
  }
  if (changes.alias) readSubject(changes.alias);
  const { compatibilityLevel: compatibility, ...others } = changes;
  return call.store.write((state) => {
    requireWritable(state, subject);
    const record = configRecord(subject, { ...state.configs.get(subject), ...changes });
    return { records: [record], result: { compatibility, ...others } };
  });
}

export function deleteConfig({ store, subject }: Call): Promise<Config> {
  return store.write((state) => {
    requireSetting(state.configs, subject);
    requireWritable(state, subject);
    const { compatibilityLevel } = state.effectiveConfig(subject);
    const result = { compatibilityLevel, ...state.configs.get(subject) };
    return { records: state.settingTombstones("CONFIG", subject), result };
  });
}

export function getMode(call: Call): Fields {
  const { state, subject } = call;
  if (subject === null || call.flag("defaultToGlobal")) return { mode: state.effectiveMode(subject) };
  if (state.modes.has(subject)) return { mode: state.modes.get(subject) };
  throw new RegistryError("modeNotFound", `Subject '${subject}' does not have subject-level mode configured`);
}

export function updateMode(call: Call): Promise<Fields> {
  const { subject } = call;
  const mode = readMode(call.body);
  return call.store.write((state) => {
    if (mode === "IMPORT" && state.effectiveMode(subject) !== "IMPORT" && !call.flag("force")) {
      const existing = subject === null ? state.subjects(false) : state.versions(subject, false);
      if (existing.length > 0) {
        throw new RegistryError("notPermitted", "Cannot import since found existing subjects; set force=true");
      }
    }
    return { records: [modeRecord(subject, mode)], result: { mode } };
  });
}

export function deleteMode({ store, subject }: Call): Promise<Fields> {
  return store.write((state) => {
    requireSetting(state.modes, subject);
    const mode = state.modes.get(subject) ?? state.effectiveMode(subject);
    return { records: state.settingTombstones("MODE", subject), result: { mode } };
  });
}

function requireSetting(settings: ReadonlyMap<string | null, unknown>, subject: string | null): void {
  if (subject !== null && !settings.has(subject)) {
    throw new RegistryError("subjectNotFound", `Subject '${subject}' not found.`);
  }
}
