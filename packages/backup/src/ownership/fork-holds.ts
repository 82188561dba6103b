import type { MetadataImage } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { Bucket } from "../bucket/bucket.ts";
import { backupAt } from "../bucket/catalog.ts";
import type { Holder } from "../bucket/holds.ts";
import type { ObjectStore } from "../ports.ts";
import { COMMAND_RETRY_MS } from "../settings.ts";
import { describeRisk, protect } from "./protection.ts";
import { unrecordedSources } from "./sources.ts";

/**
 * Holds what a fork borrows, because it may not be started for days. Returns a line for the operator about each backup.
 *
 * @param store Only opens other stores.
 * @param image The metadata of one of the copied nodes.
 */
export function* holdForFork(store: ObjectStore, image: MetadataImage, holder: Holder, nowMs: number): Task<string[]> {
  const lines: string[] = [];
  const bucket = new Bucket(store, "").withRetries({ limitMs: COMMAND_RETRY_MS });
  const ids = holder.id === undefined ? [] : [holder.id];
  for (const [location, note] of unrecordedSources(image, holder.clusterId)) {
    const { risk } = yield* protect(backupAt(bucket, location), note, holder.host, nowMs, ids);
    lines.push(
      risk === null
        ? `The copy holds its tiered records in ${location}. If you discard it, run chronik backup release ` +
            `${holder.clusterId} against the cluster that writes that backup.`
        : `Warning: ${describeRisk(location, risk)}. The nodes try again when they start.`,
    );
  }
  return lines;
}
