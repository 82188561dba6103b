/** What workers and redrive need to write an existing job again. */
import type { Cluster } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";
import { isTooLarge } from "../records/write-batch.ts";
import { unlessDenied } from "./inspection.ts";

/** Also true if the client may not read the topic's policy, because a unique key is safe in every topic. */
export async function mayBeCompacted(cluster: Cluster, topic: string): Promise<boolean> {
  const configs = await unlessDenied(readConfigs(cluster, { type: "topic", name: topic }));
  return configs?.find(({ name }) => name === "cleanup.policy")?.value?.includes("compact") ?? true;
}

/** The size limit applies after compression, so a job that is too large may have been compressed when it was added. */
export function withGzipFallback<Result>(send: (compression: "none" | "gzip") => Promise<Result>): Promise<Result> {
  return send("none").catch((error: unknown) => (isTooLarge(error) ? send("gzip") : Promise.reject(error)));
}
