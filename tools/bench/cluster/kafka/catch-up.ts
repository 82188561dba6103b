import type { Cluster } from "../../../../packages/chaos-cli/src/cluster.ts";
import { exchange } from "../exchange.ts";
import { cpuMsOf, mainThreadMsOf } from "../figures.ts";
import type { Result } from "./cases.ts";
import { requireAppended } from "./offsets.ts";
import { prebuiltRequest, RECORD_BYTES } from "./prebuilt.ts";

export const CATCH_UP_BATCHES = 256;
const BATCH_BYTES = 1_000_000;
/** Retention must keep what the follower has missed. */
export const CATCH_UP_TOPIC = {
  name: "catch-up",
  partitions: 1,
  configs: { "retention.bytes": 2 * CATCH_UP_BATCHES * BATCH_BYTES },
} as const;
const ISR_MS_MAX = 120_000;

/** Stops a follower, writes without it, and measures from its start until it is in sync again. */
export async function catchUp(cluster: Cluster): Promise<Result> {
  const topic = CATCH_UP_TOPIC.name;
  const { leader } = (await cluster.waitForSync(topic))[0]!;
  const follower = cluster.nodeIds.find((nodeId) => nodeId !== leader)!;
  const [unclean] = await cluster.stop([follower]);
  if (unclean !== undefined) throw new Error(`did not stop cleanly: ${unclean}`);
  await cluster.waitForPartition(topic, {
    what: `node ${follower} to leave the ISR`,
    timeoutMs: ISR_MS_MAX,
    is: ({ isr }) => !isr.includes(follower),
  });
  const { host, port } = cluster.address(leader);
  const request = prebuiltRequest(topic, { partitions: [0], batchBytes: BATCH_BYTES });
  const { bytes } = await requireAppended({ host, port }, topic, async () => {
    const { sent } = await exchange({ host, port }, { next: () => request }, (count) => count < CATCH_UP_BATCHES);
    return { bytes: sent, records: (CATCH_UP_BATCHES * BATCH_BYTES) / RECORD_BYTES };
  });

  const others = cluster.nodeIds.filter((nodeId) => nodeId !== follower).map((nodeId) => cluster.pid(nodeId));
  const since = { cpuMs: cpuMsOf(others), eventLoopMs: mainThreadMsOf(others) };
  const startMs = performance.now();
  await cluster.start([follower]);
  await cluster.waitForSync(topic);
  return { value: bytes / 1000 / (performance.now() - startMs), bytes, since };
}
