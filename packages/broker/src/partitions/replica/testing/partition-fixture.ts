import { encodeBatch } from "@chronik/kafka-protocol";
import type { CommandResult } from "../../../metadata/command.ts";
import { NO_LEADER, type PartitionImage } from "../../../metadata/image.ts";
import { MemoryPartitionLog } from "../../../testing/memory-partition-log.ts";
import { checkProducedBatch } from "../append/produced-batch.ts";
import type { LeaderBatch } from "../log/replica-state.ts";
import type { IsrChange, ReplicaFailure } from "../partition-host.ts";
import { PARTITION_CONFIG, testPartition } from "./test-partition.ts";

export const key = { topicId: "00000000000000000000000000000001", partition: 0 };
export const config = { ...PARTITION_CONFIG, minInsyncReplicas: 2 };
export const PRODUCER_IDLE_MS_MAX = 86_400_000;
const incarnations = new Map([
  [2, 22],
  [3, 33],
]);

export function image(fields: Partial<PartitionImage> = {}): PartitionImage {
  const isr = [1, 2, 3];
  return { partition: 0, replicas: [1, 2, 3], isr, leader: 1, leaderEpoch: 5, partitionEpoch: 0, ...fields };
}

/** Node 1's replica of a partition on nodes 1, 2 and 3. It leads by default. */
export function fixture(first: PartitionImage = image()) {
  const log = new MemoryPartitionLog();
  const proposals: { change: IsrChange; respond: (result: CommandResult) => void }[] = [];
  const failures: ReplicaFailure[] = [];
  const clock = { nowMs: 0 };
  const fullDisks = new Set<number>();
  const deferred: (() => void)[] = [];
  const partition = testPartition({
    topic: "topic",
    topicId: key.topicId,
    log,
    config,
    image: image({ leader: NO_LEADER, leaderEpoch: 4 }),
    host: {
      producerIdleMsMax: () => PRODUCER_IDLE_MS_MAX,
      monotonicMs: () => clock.nowMs,
      nowMs: () => clock.nowMs,
      defer: (callback) => deferred.push(callback),
      liveIncarnation: (node) => incarnations.get(node),
      canWrite: (node) => !fullDisks.has(node),
      connectedIncarnation: (node) => incarnations.get(node),
      proposeIsr: (change, respond) => proposals.push({ change, respond }),
      failed: (failure) => failures.push(failure),
    },
  });
  partition.update(first);
  const results: number[] = [];
  const append = (acks: "all" | "leader" = "all", given: LeaderBatch = batch()) =>
    partition.append(given, { acks, deadlineMs: clock.nowMs + 100 }, (error) => results.push(error));
  const endTurn = () => {
    for (const callback of deferred.splice(0)) callback();
  };
  return { partition, log, proposals, failures, clock, fullDisks, results, append, endTurn };
}

/** Two records. */
export function batch(
  fields: { producerId?: number; producerEpoch?: number; baseSequence?: number; transactional?: boolean } = {},
): LeaderBatch {
  const records = [1, 2].map((timestamp) => ({ timestamp, key: null, value: new Uint8Array(8) }));
  const checked = checkProducedBatch(encodeBatch({ records, ...fields }), { bytesMax: 1e6 });
  if (checked.kind === "refused") throw new Error(`batch rejected: ${checked.message}`);
  return checked.batch;
}
