/** Bytes that a node downloads per byte that KafkaJS consumers receive, when they replay tiered topics. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { within } from "../../../packages/chaos-cli/src/wait-for.ts";
import { RECORD_BYTES } from "../cluster/kafka/prebuilt.ts";
import { formatMegabytes, formatNumber } from "../shared/output.ts";
import type { CaseContext } from "./case.ts";
import { restartNode, startCaseStore } from "./store.ts";
import { bytesOf, recordCountOf, type Topic, writeTieredTopic } from "./topics.ts";

const PARTITIONS = 64;
/** Twice the default cache. */
const DEFAULT_MEGABYTES = 256;
const SLOW_RECORDS_PER_S = 5000;
/** A replay fails if it takes this much longer than three times what the slow consumer needs for its processing. */
const GRACE_MS = 60_000;

interface Replay {
  /** Includes records that were delivered twice. */
  readonly bytes: number;
  /** Measured from when the consumer joined its group. */
  readonly megabytesPerS: number;
}

interface ReplayOptions {
  /** Default: unlimited. */
  readonly recordsPerS?: number;
  readonly onBatch?: () => void;
}

export async function downloads(context: CaseContext): Promise<void> {
  const { options, signal, report } = context;
  await using store = await startCaseStore(context);
  const node = await store.startNode("downloads");
  const size = { partitions: PARTITIONS, megabytes: options.megabytes ?? DEFAULT_MEGABYTES };
  const slowTopic = await writeTieredTopic(node, { name: "slow", ...size }, signal);
  const fastTopic = await writeTieredTopic(node, { name: "fast", ...size }, signal);
  const slow = (onBatch = () => {}) => replay(node, slowTopic, { recordsPerS: SLOW_RECORDS_PER_S, onBatch }, signal);
  const fast = () => replay(node, fastTopic, {}, signal);

  const measure = async (consumers: string, run: () => Promise<Replay[]>) => {
    await restartNode(node, [slowTopic, fastTopic]);
    const before = await store.proxy.counts();
    const replays = await run();
    const after = await store.proxy.counts();
    const downloaded = after.downloadedBytes - before.downloadedBytes;
    const consumed = replays.reduce((sum, { bytes }) => sum + bytes, 0);
    const requests = after.requests - before.requests;
    const rates = replays.map(({ megabytesPerS }) => formatNumber(megabytesPerS)).join(" and ");
    const download = `${formatMegabytes(downloaded)} in ${requests} requests`;
    report({
      measure: `bytes downloaded per byte consumed, ${consumers}`,
      value: downloaded / consumed,
      unit: "",
      target: { atMost: 1.3 },
      figures: `${download} for ${formatMegabytes(consumed)}, at ${rates} MB/s`,
    });
  };

  await measure("slow consumer", async () => [await slow()]);
  await measure("fast consumer", async () => [await fast()]);
  await measure("slow and fast consumer", async () => {
    // The fast consumer starts when the slow one is already using the cache.
    let slowReplay!: Promise<Replay>;
    await new Promise<unknown>((resolve, reject) => {
      slowReplay = slow(() => resolve(undefined));
      slowReplay.catch(reject);
    });
    const replays = [slowReplay, fast()];
    // If one fails, the other must not outlive the node.
    await Promise.allSettled(replays);
    return Promise.all(replays);
  });
}

/** Reads the whole topic with a new group and the default consumer settings. */
async function replay(node: Cluster, topic: Topic, options: ReplayOptions, signal: AbortSignal): Promise<Replay> {
  const kafka = new Kafka({ brokers: node.bootstrapServers, logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: randomUUID() });
  const unfinished = new Set(topic.ends.keys());
  let bytes = 0;
  let joinedMs: number | undefined;
  consumer.on(consumer.events.GROUP_JOIN, () => {
    joinedMs ??= performance.now();
  });
  const consume = new Promise<void>((resolve, reject) => {
    consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || reject(payload.error));
    const start = async () => {
      await consumer.subscribe({ topic: topic.name, fromBeginning: true });
      await consumer.run({
        eachBatch: async ({ batch }) => {
          options.onBatch?.();
          bytes += batch.messages.length * RECORD_BYTES;
          if (options.recordsPerS !== undefined) await sleep((1000 * batch.messages.length) / options.recordsPerS);
          if (Number(batch.lastOffset()) + 1 === topic.ends[batch.partition]) unfinished.delete(batch.partition);
          if (unfinished.size === 0) resolve();
        },
      });
    };
    consumer.connect().then(start).catch(reject);
  });
  try {
    const timeoutMs = GRACE_MS + Math.ceil((3000 * recordCountOf(topic)) / SLOW_RECORDS_PER_S);
    await within({ what: "its end", timeoutMs, signal }, consume);
    if (bytes < bytesOf(topic)) throw new Error("records were skipped");
    return { bytes, megabytesPerS: bytes / 1e3 / (performance.now() - joinedMs!) };
  } catch (cause) {
    const progress = `${formatMegabytes(bytes)} of ${formatMegabytes(bytesOf(topic))}`;
    throw new Error(`the replay of the topic ${topic.name} failed after ${progress}: ${(cause as Error).message}`, {
      cause,
    });
  } finally {
    await consumer.disconnect();
  }
}
