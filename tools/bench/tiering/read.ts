/** Throughput of a cold read of a tiered topic, against parallel downloads through the same proxy. */
import { formatMegabytes, formatNumber } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import { downloadObjects, listObjects, PARALLEL_DOWNLOADS, type StoredObject, totalBytes } from "./bucket.ts";
import type { CaseContext } from "./case.ts";
import { readTopic } from "./fetch-loop.ts";
import { startCaseStore, stopNode } from "./store.ts";
import { bytesOf, writeTieredTopic } from "./topics.ts";

/** Several times the cache. A restart would empty it too, but would add the compilation of the code to each read. */
const DEFAULT_MEGABYTES = 600;

export async function read(context: CaseContext): Promise<void> {
  const { options, signal, report } = context;
  await using store = await startCaseStore(context);
  for (const partitions of [1, 16]) {
    const prefix = `read-${partitions}`;
    const node = await store.startNode(prefix);
    const megabytes = options.megabytes ?? DEFAULT_MEGABYTES;
    const topic = await writeTieredTopic(node, { name: "cold", partitions, megabytes }, signal);
    const objects = largest(await listObjects(store, prefix), bytesOf(topic));
    const curl = () => rateOf(totalBytes(objects), () => downloadObjects(store, objects));
    const fetch = async () => {
      const before = await store.proxy.counts();
      const rate = await rateOf(bytesOf(topic), () => readTopic(node.address(1), topic, signal));
      const downloaded = (await store.proxy.counts()).downloadedBytes - before.downloadedBytes;
      if (downloaded < bytesOf(topic)) throw new Error("the node's cache served records; raise --megabytes");
      return rate;
    };
    const readers = [
      { name: "curl", turn: curl },
      { name: "fetch", turn: fetch },
    ];
    const [direct, tiered] = await takeTurns(readers, { rounds: options.rounds, unit: "MB/s" }, ({ turn }) => turn());
    const downloads = `the largest ${objects.length} of the objects, ${PARALLEL_DOWNLOADS} at a time`;
    const subject = partitions === 1 ? "one partition" : `${partitions} partitions`;
    const rates = `${formatNumber(tiered!)} MB/s; curl ${formatNumber(direct!)} MB/s`;
    report({
      measure: `cold read of ${subject}, against parallel downloads`,
      value: tiered! / direct!,
      unit: "×",
      target: { atLeast: 0.7 },
      figures: `${formatMegabytes(bytesOf(topic))} at ${rates} for ${downloads}`,
    });
    await stopNode(node);
  }
}

/** Returns the fewest objects that are together as large as the topic. The bucket may have a record more than once. */
function largest(objects: readonly StoredObject[], topicBytes: number): StoredObject[] {
  const chosen: StoredObject[] = [];
  let bytes = 0;
  for (const object of objects.toSorted((a, b) => b.sizeBytes - a.sizeBytes)) {
    chosen.push(object);
    bytes += object.sizeBytes;
    if (bytes >= topicBytes) return chosen;
  }
  throw new Error(`the bucket has only ${bytes} bytes for a tiered topic of ${topicBytes} bytes`);
}

/** Returns MB/s. */
async function rateOf(bytes: number, transfer: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await transfer();
  return bytes / 1e3 / (performance.now() - startMs);
}
