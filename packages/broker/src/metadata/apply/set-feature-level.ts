import { withEarlyAcksRemembered } from "../acknowledged-early.ts";
import type { SetFeatureLevel } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { withAgreedSettings } from "./agree-on-settings.ts";
import { accept, type Outcome } from "./outcome.ts";

/** Idempotent, because two successive leaders may propose the same level. */
export function applySetFeatureLevel(image: MetadataImage, { level }: SetFeatureLevel): Outcome {
  if (level <= image.featureLevel) return accept(image);
  const topics = followsOldRule({ featureLevel: level }, "marksByFlushMessages")
    ? image.topics
    : withEarlyAcksRemembered(image);
  return accept(withAgreedSettings(image, { ...image, featureLevel: level, topics }));
}
