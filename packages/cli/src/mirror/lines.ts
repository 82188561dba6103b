/** Text that the mirror's commands share. `Output` escapes each line. */
import type { MirrorDescription } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes, formatDuration } from "@chronik/diagnostics";

export type MirrorSettings = MirrorDescription["settings"];

/** A longer list of topics is cut or summarized. */
export const LISTED_TOPICS_MAX = 20;
const TITLE_WIDTH = 16;

export function field(title: string, text: string): string {
  return `${title}:`.padEnd(TITLE_WIDTH) + text;
}

/** Lists messages under a heading, or nothing if there are none. A message can have several lines. */
export function section(heading: string, messages: readonly string[]): string[] {
  const items = messages.flatMap((text) => text.split("\n").map((line, at) => `  ${at === 0 ? "-" : " "} ${line}`));
  return items.length === 0 ? [] : ["", heading, ...items];
}

export function listNames(names: readonly string[]): string {
  const more = names.length - LISTED_TOPICS_MAX;
  return names.slice(0, LISTED_TOPICS_MAX).join(", ") + (more > 0 ? ` and ${more} more` : "");
}

export function countTopics(topics: readonly { readonly partitionCount: number }[]): string {
  const partitionCount = topics.reduce((sum, topic) => sum + topic.partitionCount, 0);
  return `${counted(topics.length, "topic")} with ${counted(partitionCount, "partition")}`;
}

/** A mirror has at least one pattern, so an empty list means that the cluster withholds the patterns. */
const HIDDEN = "(shown only with Alter on the cluster)";

const SETTINGS: Readonly<Record<string, (settings: MirrorSettings) => string>> = {
  included: ({ topics }) => topics.join(", ") || HIDDEN,
  excluded: ({ topics, excludedTopics }) => (topics.length === 0 ? HIDDEN : excludedTopics.join(", ") || "none"),
  skipped: ({ skippedParts }) => skippedParts.join(", ") || "none",
  rate: ({ bytesPerSecond }) => (bytesPerSecond === 0 ? "unlimited" : `${formatBytes(bytesPerSecond)}/s per node`),
  retention: ({ keepsRecords }) => (keepsRecords ? "this cluster's own" : "follows the source"),
};

/** Describes the source and the settings. A setting that differs from `previous` also shows its earlier value. */
export function settingLines(settings: MirrorSettings, previous: MirrorSettings | null = null): string[] {
  const lines = Object.entries(SETTINGS).map(([title, format]) => {
    const [now, before] = [format(settings), format(previous ?? settings)];
    return field(title, now === before ? now : `${now} (replaces: ${before})`);
  });
  return [field("source", `cluster ${settings.sourceClusterId}`), ...lines];
}

export function formatOffsets(count: number): string {
  return count < 0 ? "unknown" : String(count);
}

export function formatAge(ms: number): string {
  return ms < 0 ? "unknown" : formatDuration(ms);
}

export function groupOffsetsLine({ skippedParts }: MirrorSettings, offsetsAgeMs: number): string {
  const age = offsetsAgeMs < 0 ? "age unknown" : `as of ${formatDuration(offsetsAgeMs)} ago`;
  return field("group offsets", skippedParts.includes("groups") ? "not copied" : age);
}

/** Returns an object for `--json`, without the members that only the protocol needs, and with null for −1. */
export function toJson(value: object): object {
  const replace = (name: string, member: unknown): unknown => {
    if (["throttleTimeMs", "errorCode", "errorMessage", "isStarted"].includes(name)) return undefined;
    return member === -1 ? null : member;
  };
  return JSON.parse(JSON.stringify(value, replace));
}
