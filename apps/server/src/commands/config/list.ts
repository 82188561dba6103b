import { statSync } from "node:fs";
import { NODE_CONFIG_SYNONYMS } from "@chronik/broker/internal";
import { type Columns, type Output, printTable } from "@chronik/cli";
import { UsageError, visible } from "@chronik/common";
import { nearestName } from "@chronik/diagnostics";
import { loadConfig } from "../../config/load.ts";
import { configSourcesOf, type StartFlags } from "../flags.ts";
import { type ListedSetting, listSettings } from "./listed-settings.ts";

export interface ListFlags extends StartFlags {
  readonly changed?: true;
  readonly json?: true;
}

const COLUMNS: Columns<ListedSetting> = {
  NAME: ({ name }) => name,
  VALUE: ({ value, source, isSecret }) => (isSecret && source !== "default" ? "(hidden)" : shownValue(value)),
  DEFAULT: (setting) => shownValue(setting.default),
  UNIT: ({ unit }) => unit ?? "-",
  SOURCE: ({ source, hasEffect }) => (hasEffect ? source : `${source}, no effect`),
};

/**
 * `chronik config list`.
 *
 * @param words An optional file, followed by parts of setting names.
 */
export function listConfig(words: readonly string[], flags: ListFlags, output: Output): number {
  const [first, ...others] = words;
  const hasFile = first !== undefined && flags.config === undefined && isFile(first);
  const config = hasFile ? first : flags.config;
  const all = listSettings(loadConfig(configSourcesOf({ ...flags, ...(config !== undefined && { config }) })));
  const named = withNames(all, hasFile ? others : words);
  const shown = flags.changed ? named.filter(({ isChanged }) => isChanged) : named;
  printTable(output, flags, shown, COLUMNS);
  return 0;
}

/** Treats anything that looks like a path as a file, so that a misspelled file name is reported. */
function isFile(word: string): boolean {
  return /\/|\.properties$/.test(word) || statSync(word, { throwIfNoEntry: false })?.isFile() === true;
}

/** @throws UsageError if a word matches no setting. */
function withNames(settings: readonly ListedSetting[], words: readonly string[]): readonly ListedSetting[] {
  if (words.length === 0) return settings;
  const parts = words.map((word) => NODE_CONFIG_SYNONYMS.get(word) ?? word.toLowerCase());
  for (const part of parts) {
    if (settings.some(({ name }) => name.includes(part))) continue;
    const names = settings.map(({ name }) => name);
    const nearest = nearestName(part, names);
    const advice = nearest === undefined ? "" : `; did you mean ${nearest}?`;
    throw new UsageError(`${visible(part)} matches no setting, and there is no such file${advice}`);
  }
  return settings.filter(({ name }) => parts.some((part) => name.includes(part)));
}

function shownValue(value: string | null): string {
  return value ? visible(value) : "-";
}
