/**
 * Recognizes unknown configuration names that were probably meant to set the retention, the cleanup, the replication or
 * the backup. The default that would apply instead can lose records, so callers report an error.
 */
import { editDistance } from "@chronik/diagnostics";
import { NODE_CONFIGS } from "./node-configs.ts";
import { wordsOf } from "./security-names.ts";
import { NODE_SYNONYMS } from "./topic-configs.ts";

const SAFETY_NAMES: readonly string[] = Object.keys(NODE_CONFIGS).filter((name) =>
  /retention\.(?!check)|cleanup\.policy|compaction\.lag|replication\.factor|min\.(isr|insync)|^remote\.(storage\.url|backup)/.test(
    name,
  ),
);

/** Names that are too far from the real one for an edit distance, and that only a broker would read. */
const VARIANTS: readonly (readonly [pattern: RegExp, meant: string])[] = [
  [/^(default\.)?logs?\.retention\.(.*\.)?(size|[kmgt]i?b|bytes?)$/, "log.retention.bytes"],
  [/^(default\.)?logs?\.retention(?!\.check)/, "log.retention.hours"],
  [/^logs?\.(clean(up|er)?|compaction)\.polic/, "log.cleanup.policy"],
  [/^offsets?\.retention(?!\.check)/, "offsets.retention.minutes"],
  [/^(default\.)?min(imum)?\.(in\.?sync|isr)/, "min.insync.replicas"],
  [/^(chronik\.)?(remote\.)?backup\.retention/, "remote.backup.retention.ms"],
  [/^(chronik\.)?remote\.(storage|backup)\.(ur[il]|bucket|location|path)$/, "remote.storage.url"],
];

/** Names that an application may use for its own topics, in a variable that the node also receives. */
const SHORT_VARIANTS: typeof VARIANTS = [
  [/^((default|topics?)\.)*retention/, "log.retention.hours"],
  [/^((default|topics?)\.)*(replication\.factor|replicas)$/, "default.replication.factor"],
  [/^(chronik\.)?backup\.(ur[il]|bucket|location|path|dir)$/, "remote.storage.url"],
];

/** Returns the setting that was probably meant, or undefined if the name resembles none of them. */
export function safetyNearMiss(name: string, { isVariable }: { readonly isVariable: boolean }): string | undefined {
  const words = wordsOf(name);
  const dotted = words.join(".");
  const distance = (known: string): number => editDistance(words.join(""), known.replaceAll(".", ""));
  const [close] = SAFETY_NAMES.filter((known) => distance(known) <= 2).sort((a, b) => distance(a) - distance(b));
  const variant = (variants: typeof VARIANTS) => variants.find(([pattern]) => pattern.test(dotted))?.[1];
  if (isVariable) return close ?? variant(VARIANTS);
  const ofTopic = Object.entries(NODE_SYNONYMS).find(([topicName]) => topicName === dotted)?.[1];
  return close ?? SAFETY_NAMES.find((known) => known === ofTopic) ?? variant(VARIANTS) ?? variant(SHORT_VARIANTS);
}
