/** Size of the bucket per byte of retained records, for partitions that receive a trickle. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { runClientCommand } from "../../servers/chronik.ts";
import { prebuiltRequest, RECORD_BYTES, requireAccepted } from "../cluster/kafka/prebuilt.ts";
import type { Store } from "../cluster/store.ts";
import { formatMegabytes } from "../shared/output.ts";
import { listObjects, type StoredObject, totalBytes } from "./bucket.ts";
import type { CaseContext } from "./case.ts";
import { startCaseStore } from "./store.ts";
import { bytesOf, createTopic, requireWritten, TIERED, waitUntilTiered } from "./topics.ts";

const NAME = "size";
/** The number of restore points over which the records are written. */
const ROUNDS = 64;
const SETTINGS = ["remote.backup.max.age.ms=1000", "remote.backup.retention.ms=3000"];
/** Per topic. Partition n begins in round n, so the partitions never merge their small uploads at the same time. */
const PARTITIONS = 8;
/** With the default interval between restore points, this is 1 kB/s per partition. */
const ROUND_RECORDS = 20;
/** The cleanup is considered complete when the size has not changed for several times the backup's retention. */
const STABLE_MS = 10_000;
const CLEANUP_MS_MAX = 120_000;
const POLL_MS = 1000;

export async function size(context: CaseContext): Promise<void> {
  const { signal, report } = context;
  await using store = await startCaseStore(context);
  const node = await store.startNode(NAME, { settings: SETTINGS });
  await createTopic(node, "tiered", PARTITIONS, [TIERED, "local.retention.ms=1000"]);
  await createTopic(node, "local", PARTITIONS, []);
  const ends: number[] = Array(PARTITIONS).fill(0);
  const [tiered, local] = [
    { name: "tiered", ends },
    { name: "local", ends },
  ];
  for (let round = 0; round < ROUNDS; round++) {
    const partitions = [...ends.keys()].filter((partition) => partition <= round);
    for (const { name } of [tiered, local]) {
      await requireAccepted(
        node.address(1),
        prebuiltRequest(name, { partitions, batchBytes: ROUND_RECORDS * RECORD_BYTES }),
      );
    }
    for (const partition of partitions) ends[partition]! += ROUND_RECORDS;
    await runClientCommand(node, "backup now", signal);
  }
  for (const topic of [tiered, local]) await requireWritten(node, topic);
  await waitUntilTiered(node, tiered, signal);
  const objects = await waitForCleanup(store, node);
  const [stored, retained] = [totalBytes(objects), bytesOf(tiered) + bytesOf(local)];
  report({
    measure: "bucket size per byte of retained records",
    value: stored / retained,
    unit: "",
    target: { atMost: 1.2 },
    figures: `${formatMegabytes(stored)} in ${objects.length} objects for ${formatMegabytes(retained)}`,
  });
}

/** Returns the objects once only one restore point is left and the bucket has stopped changing in size. */
async function waitForCleanup(store: Store, node: Cluster): Promise<StoredObject[]> {
  const limits = { timeoutMs: CLEANUP_MS_MAX, signal: store.signal };
  await waitFor({ what: "the earlier restore points to expire", ...limits }, async () => {
    await sleep(POLL_MS);
    const points = (await runClientCommand(node, "backup list --json", store.signal)).trim().split("\n");
    return points.length === 1 ? true : undefined;
  });
  let last = { bytes: -1, sinceMs: 0 };
  return waitFor({ what: "the size of the bucket to settle", ...limits }, async () => {
    await sleep(POLL_MS);
    const objects = await listObjects(store, NAME);
    if (objects.length === 0) throw new Error("the bucket is empty");
    if (totalBytes(objects) !== last.bytes) last = { bytes: totalBytes(objects), sinceMs: performance.now() };
    return performance.now() - last.sinceMs >= STABLE_MS ? objects : undefined;
  });
}
