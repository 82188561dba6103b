/* Kafka's own share consumer on three nodes. The topic is filled once, and each turn reads it with a new group. */
import { randomUUID } from "node:crypto";
import { runPerfTool, runShareConsumerTool, startGroupAtEarliest } from "./perf-tool.ts";

export const SHARE_NODES = 3;
export const SHARE_TOPIC = { name: "jobs", partitions: 6 } as const;
export const SHARE_RECORD_BYTES = 100;
export const SHARE_SETTINGS = [
  "min.insync.replicas=2",
  `offsets.topic.replication.factor=${SHARE_NODES}`,
  `share.coordinator.state.topic.replication.factor=${SHARE_NODES}`,
  "share.coordinator.state.topic.min.isr=2",
  // A new member waits at least one heartbeat for its partitions, and the tool counts that time.
  "group.share.heartbeat.interval.ms=250",
  "group.share.min.heartbeat.interval.ms=250",
];

interface ShareLoad {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  readonly records: number;
  readonly signal: AbortSignal;
}

export async function fillShareTopic(servers: readonly string[], { libs, records, signal }: ShareLoad): Promise<void> {
  // The producer's tool sends as many warm-up records as measured ones.
  const load = { topic: SHARE_TOPIC.name, recordBytes: SHARE_RECORD_BYTES, records: Math.ceil(records / 2) };
  await runPerfTool(libs, servers, load, signal);
}

/** Returns the records per second, including the time to join the group. */
export async function consumeInNewGroup(
  servers: readonly string[],
  consumers: number,
  { libs, records, signal }: ShareLoad,
): Promise<number> {
  const group = `workers-${randomUUID()}`;
  await startGroupAtEarliest(libs, servers, group, signal);
  return runShareConsumerTool(libs, servers, { topic: SHARE_TOPIC.name, records, group, consumers }, signal);
}
