/** Lists and acknowledges the possible losses of records that `chronik status` reports. */

import type { ResponseOf } from "@chronik/kafka-protocol";
import { acknowledgeLosses } from "@chronik/kafka-protocol/internal";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { requireSupport } from "../unsupported.ts";
import { comparePartitions, keyOf } from "./partitions.ts";

type Response = ResponseOf<typeof acknowledgeLosses>;

/** The unacknowledged losses of one partition. */
export type RecordLoss = Response["remaining"][number];

export interface LossOutcome {
  readonly loss: RecordLoss;
  /** `superseded`: the partition has had another loss. `gone`: it was acknowledged already, or its topic deleted. */
  readonly result: "acknowledged" | "superseded" | "gone";
}

/** The most that a broker accepts in one request. */
const LOSSES_AT_ONCE = 10_000;

/** Returns the losses that have not been acknowledged. */
export async function listLosses(cluster: Cluster): Promise<RecordLoss[]> {
  const { remaining } = await send(cluster, []);
  return remaining.toSorted(comparePartitions);
}

/** Acknowledges losses that {@link listLosses} has returned, and none that has happened since. */
export async function* acknowledgeListedLosses(
  cluster: Cluster,
  losses: readonly RecordLoss[],
): AsyncIterable<LossOutcome> {
  for (let at = 0; at < losses.length; at += LOSSES_AT_ONCE) {
    const batch = losses.slice(at, at + LOSSES_AT_ONCE);
    const response = await send(cluster, batch);
    const acknowledged = new Set(response.acknowledged.map(keyOf));
    const remaining = new Set(response.remaining.map(keyOf));
    for (const loss of batch) {
      const key = keyOf(loss);
      yield { loss, result: acknowledged.has(key) ? "acknowledged" : remaining.has(key) ? "superseded" : "gone" };
    }
  }
}

function send(cluster: Cluster, losses: readonly RecordLoss[]): Promise<Response> {
  const sending = withRetries(async () => {
    const response = await cluster.request("any", acknowledgeLosses, { losses, timeoutMs: RETRY_TIMEOUT_MS });
    cluster.checkResponse(acknowledgeLosses, "the acknowledgment", response);
    return response;
  });
  return requireSupport("acknowledge losses", sending);
}
