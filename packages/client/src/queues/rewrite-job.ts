/** What workers and redrive need to write an existing job again. */
import type { Cluster } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";
import type { SentRecord } from "../records/record-sender.ts";
import { isTooLarge } from "../records/write-batch.ts";
import { unlessDenied } from "./inspection.ts";

/** A larger request could exceed `socket.request.max.bytes`. The broker then closes the connection without a reason. */
const UNCOMPRESSED_BYTES_MAX = 8 * 1024 * 1024;

/** Returns whether a topic is compacted, by its own setting or by the cluster's, or `denied` if it may not be read. */
export async function readCompaction(
  cluster: Cluster,
  topic: string,
): Promise<"none" | "own" | "inherited" | "denied"> {
  const configs = await unlessDenied(readConfigs(cluster, { type: "topic", name: topic }));
  const policy = configs?.find(({ name }) => name === "cleanup.policy");
  if (policy?.value == null) return "denied";
  if (!policy.value.includes("compact")) return "none";
  return policy.source === "topic" ? "own" : "inherited";
}

/**
 * Also true if the client may not read the topic's policy, because a unique key is safe in every topic. Compaction
 * never removes a record with such a key. A copy that was written before compaction was enabled still has the job's
 * key, and can supersede a newer job.
 */
export async function mayBeCompacted(cluster: Cluster, topic: string): Promise<boolean> {
  return (await readCompaction(cluster, topic)) !== "none";
}

/** The size limit applies after compression, so a job that is too large may have been compressed when it was added. */
export function withGzipFallback<Result>(
  { value }: Pick<SentRecord, "value">,
  send: (compression: "none" | "gzip") => Promise<Result>,
): Promise<Result> {
  if ((value?.length ?? 0) > UNCOMPRESSED_BYTES_MAX) return send("gzip");
  return send("none").catch((error: unknown) => (isTooLarge(error) ? send("gzip") : Promise.reject(error)));
}
