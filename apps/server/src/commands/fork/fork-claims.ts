/** Keeps a fork and its original apart in what they still share: tiered records, and the space of schema ids. */
import { hostname } from "node:os";
import { holdForFork, randomStart } from "@chronik/backup";
import { withStore } from "@chronik/backup/node";
import { type MetadataImage, storedImage } from "@chronik/broker/internal";
import { nodeRandom } from "@chronik/broker/node";
import { nodeClock } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";
import { FORK_ID_LENGTH, readForkId, writeForkId } from "../../data-dir/fork-id.ts";
import { readForkSchemaId, writeForkSchemaId } from "../../data-dir/fork-schema-ids.ts";

const RANDOM_IDS =
  "Warning: the copy's new schema ids continue at a random number, so it is unlikely but not impossible that another " +
  "copy or a restore issues them too.";

/**
 * Gives the directories a fork id and schema ids, and holds the tiered records that they borrow. Returns the lines to
 * print.
 *
 * @param rename Changes the cluster id of the directories. It is called once they have their fork id, so that an
 * interrupted command leaves no directory that can start without one.
 */
export async function claimForFork(
  dataDirs: readonly string[],
  clusterId: string,
  rename: () => void,
): Promise<Set<string>> {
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
  assignForkIds(dataDirs, clusterId);
  rename();
  lines.push(...assignSchemaIds(images, clusterId));
  for (const [dataDir, image] of images) {
    const holder = { clusterId, id: readForkId(dataDir, clusterId), host: hostname() };
    lines.push(...(await withStore(null, (store, run) => run(holdForFork(store, image, holder, nodeClock.nowMs())))));
  }
  return new Set(lines);
}

/** A directory keeps the id that it has, because it may name a hold. */
export function assignForkIds(dataDirs: readonly string[], clusterId: string): void {
  const known = dataDirs.map((dataDir) => readForkId(dataDir, clusterId));
  const id = known.find((each) => each !== undefined) ?? nodeRandom.uuid().slice(0, FORK_ID_LENGTH);
  for (const [index, dataDir] of dataDirs.entries())
    if (known[index] === undefined) writeForkId(dataDir, clusterId, id);
}

/**
 * The range is random, because a data directory does not know the URL of its backup, where one could be reserved. If
 * the directories of a cluster are forked separately, the highest of their ranges applies.
 *
 * @param images By data directory.
 */
export function assignSchemaIds(
  images: ReadonlyMap<string, Pick<MetadataImage, "highestSchemaId">>,
  clusterId: string,
): string[] {
  const used = [...images.values()].filter(({ highestSchemaId }) => highestSchemaId !== undefined);
  if (used.length === 0) return [];
  const highestId = Math.max(...used.map(({ highestSchemaId }) => highestSchemaId!));
  const [earlier] = [...images.keys()].flatMap((dataDir) => readForkSchemaId(dataDir, clusterId) ?? []);
  const start = earlier ?? randomStart({ clusterId, highestId, random: nodeRandom });
  for (const dataDir of images.keys()) writeForkSchemaId(dataDir, clusterId, start);
  return [RANDOM_IDS];
}
