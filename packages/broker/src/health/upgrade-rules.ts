import { formatDuration } from "@chronik/diagnostics";
import { command, createFinding, type Finding } from "../finding.ts";
import type { MetadataImage } from "../metadata/index.ts";
import { FEATURE_LEVEL, isHeld, pendingUpgrade } from "../metadata/index.ts";

/** Notes an upgrade that has not been finalized, and when it will be. */
export function* checkUpgrade(image: MetadataImage): Iterable<Finding> {
  if (image.nodes.size === 0 || image.featureLevel >= FEATURE_LEVEL) return;
  const pending = pendingUpgrade(image);
  const message =
    `the upgrade from feature level ${image.featureLevel} to ${pending?.level ?? FEATURE_LEVEL} is not finalized: it ` +
    "can be rolled back, and the protections of the new level are not active yet";
  const note = (advice: string) => {
    const commands = pending === null ? [] : [command("features", "finalize")];
    return createFinding("unfinalizedUpgrade", { message, advice, commands });
  };
  if (isHeld(image)) return yield note("the level is held until you finalize the upgrade");
  if (pending === null) {
    const when = "when a new feature is used or feature.level.finalize.delay.ms has passed";
    return yield note(`once every node is up and upgraded, it is finalized ${when}`);
  }
  const leftMs = pending.delayMs - pending.elapsedMs;
  if (leftMs <= 0) return yield note("it is finalized as soon as every node is up and in sync");
  const when = `after the cluster has run for another ${formatDuration(leftMs)}, or when a new feature is used`;
  yield note(`it is finalized ${when}; to finalize it now`);
}
