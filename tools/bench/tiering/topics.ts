/** Creates, fills and tiers topics, using only the CLI and the Kafka protocol. */

import { setTimeout as sleep } from "node:timers/promises";
import { listOffsets } from "@chronik/kafka-protocol";
import { clientOf } from "../../../packages/chaos-cli/src/brokers.ts";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { runClientCommand } from "../../servers/chronik.ts";
import { exchange } from "../cluster/exchange.ts";
import { prebuiltRequest, RECORD_BYTES } from "../cluster/kafka/prebuilt.ts";

const BATCH_RECORDS = 250;
const LATEST = -1;
const EARLIEST_LOCAL = -4;
const RESPONSE_MS_MAX = 30_000;
const TIERING_MS_MAX = 600_000;
const POLL_MS = 250;

export const TIERED = "remote.storage.enable=true";

export interface Topic {
  readonly name: string;
  /** The end offset of each partition. All partitions start at offset 0. */
  readonly ends: readonly number[];
}

export interface TopicSize {
  readonly name: string;
  readonly partitions: number;
  /** Rounded up to the same number of whole batches in each partition. */
  readonly megabytes: number;
}

export function recordCountOf({ ends }: Topic): number {
  return ends.reduce((sum, end) => sum + end, 0);
}

/** Returns the size of the records' values. Their framing adds about 1%. */
export function bytesOf(topic: Topic): number {
  return recordCountOf(topic) * RECORD_BYTES;
}

/** Creates a topic with unlimited retention. Each config is name=value. */
export async function createTopic(
  node: Cluster,
  name: string,
  partitions: number,
  configs: readonly string[],
): Promise<void> {
  const flags = ["retention.ms=-1", ...configs].map((config) => `--config ${config}`);
  await runClientCommand(node, `topics create ${name} --partitions ${partitions} ${flags.join(" ")}`);
  await node.waitForSync(name);
}

/** Creates a topic and fills it. */
export async function writeTopic(
  node: Cluster,
  size: TopicSize,
  configs: readonly string[],
  signal: AbortSignal,
): Promise<Topic> {
  const { name, megabytes } = size;
  await createTopic(node, name, size.partitions, configs);
  const partitions = Array.from({ length: size.partitions }, (_, index) => index);
  const batchBytes = BATCH_RECORDS * RECORD_BYTES;
  const batches = Math.ceil((megabytes * 1e6) / partitions.length / batchBytes);
  const request = prebuiltRequest(name, { partitions, batchBytes });
  await exchange(node.address(1), { next: () => request }, (count) => count < batches && !signal.aborted);
  signal.throwIfAborted();
  const topic = { name, ends: partitions.map(() => batches * BATCH_RECORDS) };
  await requireWritten(node, topic);
  return topic;
}

/** Creates a topic whose records are only in the bucket. */
export async function writeTieredTopic(node: Cluster, size: TopicSize, signal: AbortSignal): Promise<Topic> {
  const topic = await writeTopic(node, size, [TIERED], signal);
  // If records expired locally during the writes, the sizes of the objects could depend on the machine's speed.
  await runClientCommand(node, `configs set --topic ${topic.name} local.retention.ms=1000`, signal);
  await runClientCommand(node, "backup now", signal);
  await waitUntilTiered(node, topic, signal);
  return topic;
}

/** @throws Error unless the partitions end at the expected offsets. */
export async function requireWritten(node: Cluster, topic: Topic): Promise<void> {
  const ends = await offsetsOf(node, topic, LATEST);
  const at = topic.ends.findIndex((end, partition) => ends[partition] !== end);
  if (at !== -1) throw new Error(`${topic.name}-${at} ends at offset ${ends[at]} instead of ${topic.ends[at]}`);
}

/** Waits until the node's disk has no records of the topic. */
export async function waitUntilTiered(node: Cluster, topic: Topic, signal: AbortSignal): Promise<void> {
  await waitFor(
    { what: `the records of ${topic.name} to leave the disk`, timeoutMs: TIERING_MS_MAX, signal },
    async () => {
      await sleep(POLL_MS);
      const starts = await offsetsOf(node, topic, EARLIEST_LOCAL);
      return topic.ends.every((end, partition) => starts[partition] === end) ? true : undefined;
    },
  );
}

async function offsetsOf(node: Cluster, { name, ends }: Topic, timestamp: number): Promise<number[]> {
  const partitions = ends.map((_, partitionIndex) => ({ partitionIndex, timestamp }));
  const request = { replicaId: -1, isolationLevel: 0, topics: [{ name, partitions }] };
  using client = clientOf(node.address(1));
  const { topics } = await client.requestAny(listOffsets, request, { timeoutMs: RESPONSE_MS_MAX });
  const offsets: number[] = [];
  for (const { partitionIndex, errorCode, offset } of topics[0]!.partitions) {
    if (errorCode !== 0) throw new Error(`error ${errorCode} for the offsets of ${name}-${partitionIndex}`);
    offsets[partitionIndex] = offset;
  }
  return offsets;
}
