/**
 * Under the rule `marksByFlushMessages`, a topic had no marker for early acknowledgments (`../acknowledged-early.ts`).
 * Any value of `flush.messages` counted as one, because Kafka's default, the maximum long, did not yet mean 1.
 */
import type { MetadataImage, TopicImage } from "../image.ts";
import { followsOldRule } from "./old-rules.ts";

const FLUSH_MESSAGES = "flush.messages";

type Level = Pick<MetadataImage, "featureLevel">;
type Configs = TopicImage["configs"];

export function isMarkedByFlushMessages(image: Level, configs: Configs): boolean {
  return followsOldRule(image, "marksByFlushMessages") && configs.has(FLUSH_MESSAGES);
}

/** Sets `flush.messages` to 1 instead of deleting it, so that the topic stays marked. */
export function keepFlushMessages(image: Level, before: Configs, configs: Map<string, string>): void {
  if (isMarkedByFlushMessages(image, before) && !configs.has(FLUSH_MESSAGES)) configs.set(FLUSH_MESSAGES, "1");
}
