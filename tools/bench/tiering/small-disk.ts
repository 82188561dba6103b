/** The disk space that a node needs to restore a large tiered topic and to serve all of it. */
import { lstatSync, readdirSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { formatInteger, formatMegabytes, formatNumber } from "../shared/output.ts";
import type { CaseContext } from "./case.ts";
import { readTopic } from "./fetch-loop.ts";
import { restoreNode, retireNode } from "./restored-node.ts";
import { startCaseStore } from "./store.ts";
import { bytesOf, recordCountOf, writeTieredTopic } from "./topics.ts";

const NAME = "small-disk";
const DEFAULT_MEGABYTES = 5000;
const DISK_MEGABYTES_MAX = 1000;
const PARTITIONS = 4;
/** Two copies in the original's backup, one in its log or in the restored cluster's backup, and a margin. */
const SPACE_FACTOR = 3.5;
const SAMPLE_MS = 100;
/** The unit of `Stats.blocks`. */
const BLOCK_BYTES = 512;

export async function smallDisk(context: CaseContext): Promise<void> {
  const { options, directory, signal, report } = context;
  const megabytes = options.megabytes ?? DEFAULT_MEGABYTES;
  requireFreeSpace(directory, (SPACE_FACTOR * megabytes + DISK_MEGABYTES_MAX) * 1e6);
  await using store = await startCaseStore(context);
  const original = await store.startNode(NAME);
  const topic = await writeTieredTopic(original, { name: "archive", partitions: PARTITIONS, megabytes }, signal);
  const backup = await retireNode(store, original, NAME);

  const dataDir = join(directory, "restored");
  let largestBytes = 0;
  const sample = () => {
    largestBytes = Math.max(largestBytes, allocatedBytes(dataDir));
  };
  using _sampling = setInterval(sample, SAMPLE_MS);
  const startMs = performance.now();
  const node = await restoreNode(store, backup, dataDir);
  const records = await readTopic(node.address(1), topic, signal);
  if (records !== recordCountOf(topic)) throw new Error(`read ${records} records instead of ${recordCountOf(topic)}`);
  sample();
  const seconds = formatNumber((performance.now() - startMs) / 1000);
  report({
    measure: `largest data directory while ${formatMegabytes(bytesOf(topic))} are restored and read`,
    value: Math.ceil(largestBytes / 1e6),
    unit: " MB",
    target: { atMost: DISK_MEGABYTES_MAX },
    figures: `all ${formatInteger(records)} records in order, after ${seconds} s`,
  });
}

function requireFreeSpace(directory: string, neededBytes: number): void {
  const { bavail, bsize } = statfsSync(directory);
  if (bavail * bsize >= neededBytes) return;
  const sizes = `${formatMegabytes(bavail * bsize)} free, but ${formatMegabytes(neededBytes)} are needed`;
  throw new Error(`${directory} has ${sizes}; set TMPDIR to a larger file system, or reduce --megabytes`);
}

function allocatedBytes(path: string): number {
  try {
    const stats = lstatSync(path);
    const names = stats.isDirectory() ? readdirSync(path) : [];
    return names.reduce((sum, name) => sum + allocatedBytes(join(path, name)), stats.blocks * BLOCK_BYTES);
  } catch (error) {
    // The node deletes and renames files during the scan.
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return 0;
    throw error;
  }
}
