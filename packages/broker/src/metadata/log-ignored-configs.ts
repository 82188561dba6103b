import { whyValueIgnored } from "../config/index.ts";
import type { Logger } from "../ports.ts";
import type { ImageDelta } from "./delta.ts";
import type { MetadataImage } from "./image.ts";
import { PersistentMap } from "./persistent-map.ts";

type Configs = ReadonlyMap<string, string>;

/** A topic or group whose configurations may have changed. */
type Change = readonly [owner: string, configs: Configs, before: Configs | undefined];

/** Warns about newly set topic and group configurations that have no effect although a client could notice. */
export function logIgnoredConfigs(
  logger: Logger,
  { before, after }: { readonly before: MetadataImage; readonly after: MetadataImage },
  { topicsCreated, configsChanged }: ImageDelta,
): void {
  const topics = [...topicsCreated, ...configsChanged].map(
    ({ topicId, name, configs }): Change => [name, configs, before.topics.get(topicId)?.configs],
  );
  warn(logger, "topic", topics);
  const groups = PersistentMap.changesBetween(before.groupConfigs, after.groupConfigs).flatMap((group): Change[] =>
    group.after ? [[group.after.groupId, group.after.configs, group.before?.configs]] : [],
  );
  warn(logger, "group", groups);
}

/** Logs one line per configuration name, because a restart reports all topics and groups at once. */
function warn(logger: Logger, kind: "topic" | "group", changes: readonly Change[]): void {
  const lines = new Map<string, { owner: string; value: string; reason: string; others: number }>();
  for (const [owner, configs, before] of changes) {
    for (const [name, value] of configs) {
      const reason = before?.get(name) === value ? undefined : whyValueIgnored(name, value);
      if (reason === undefined) continue;
      const line = lines.get(name);
      if (line === undefined) lines.set(name, { owner, value, reason, others: 0 });
      else line.others++;
    }
  }
  for (const [name, { owner, value, reason, others }] of lines) {
    logger.warn(`a ${kind} configuration has no effect`, {
      [kind]: owner,
      name,
      value,
      reason,
      ...(others > 0 && { others }),
    });
  }
}
