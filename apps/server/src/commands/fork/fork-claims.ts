/** Keeps a fork and its original apart in what they still share: tiered records, and the space of schema ids. */
import { hostname } from "node:os";
import { holdForFork, randomStart } from "@chronik/backup";
import { withStore } from "@chronik/backup/node";
import { LEVELS, type MetadataImage, storedImage } from "@chronik/broker/internal";
import { nodeRandom } from "@chronik/broker/node";
import { nodeClock } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";
import { readForkSchemaId, writeForkSchemaId } from "../../data-dir/fork-schema-ids.ts";

const RANDOM_IDS =
  "Warning: the copy's new schema ids continue at a random number, so it is unlikely but not impossible that another " +
  "copy or a restore issues them too.";
const SAME_IDS = `Warning: below feature level ${LEVELS.recovery}, the copy repeats the original's new schema ids.`;

/** Holds the tiered records that the directories borrow, and gives them schema ids. Returns the lines to print. */
export async function claimForFork(dataDirs: readonly string[], clusterId: string): Promise<Set<string>> {
  const lines: string[] = [];
  const images = new Map<string, MetadataImage>();
  for (const dataDir of dataDirs) {
    try {
      images.set(dataDir, storedImage(nodeDisk, dataDir));
    } catch (error) {
      // The other nodes may have intact metadata, so this does not prevent the fork.
      const effect = "it gets no schema ids of its own, and tiered records are held only once it starts";
      lines.push(`Warning: cannot read the metadata in ${dataDir}, so ${effect}: ${(error as Error).message}`);
    }
  }
  lines.push(...assignSchemaIds(images, clusterId));
  const holder = { clusterId, host: hostname() };
  for (const image of images.values()) {
    lines.push(...(await withStore(null, (store, run) => run(holdForFork(store, image, holder, nodeClock.nowMs())))));
  }
  return new Set(lines);
}

/**
 * The range is random, because a data directory does not know the URL of its backup, where one could be reserved. If
 * the directories of a cluster are forked separately, the highest of their ranges applies.
 *
 * @param images By data directory.
 */
export function assignSchemaIds(
  images: ReadonlyMap<string, Pick<MetadataImage, "featureLevel" | "highestSchemaId">>,
  clusterId: string,
): string[] {
  const used = [...images.values()].filter(({ highestSchemaId }) => highestSchemaId !== undefined);
  if (used.length === 0) return [];
  if (used.every(({ featureLevel }) => featureLevel < LEVELS.recovery)) return [SAME_IDS];
  const highestId = Math.max(...used.map(({ highestSchemaId }) => highestSchemaId!));
  const [earlier] = [...images.keys()].flatMap((dataDir) => readForkSchemaId(dataDir, clusterId) ?? []);
  const start = earlier ?? randomStart({ clusterId, highestId, random: nodeRandom });
  for (const dataDir of images.keys()) writeForkSchemaId(dataDir, clusterId, start);
  return [RANDOM_IDS];
}
