import type { ClusterUnderTest } from "./cluster-under-test.ts";
import type { KafkaClient } from "./kafka-client.ts";
import type { RunEnd } from "./one-run.ts";

/**
 * Turns a failed run into a report of lost data if one of its topics no longer exists. A scenario cannot tell that from
 * an outage: whatever it waits for, it times out.
 */
export async function reportLostTopics(
  end: RunEnd,
  { cluster, client }: { readonly cluster: ClusterUnderTest; readonly client: KafkaClient },
): Promise<RunEnd> {
  if (end.result.passed) return end;
  const lost = await client.takeLostTopics(cluster.nodeIds.map((nodeId) => cluster.address(nodeId)));
  if (lost.length === 0) return end;
  const sentences = lost.map(({ topic, loss }) => {
    const sentence = `the topic ${topic} no longer exists`;
    return loss === undefined ? sentence : `${sentence}, and all its acknowledged records are lost: ${loss.text}`;
  });
  const verdict = lost.find(({ loss }) => loss !== undefined)?.loss?.verdict;
  const details = {
    ...end.result.details,
    ...(verdict && { verdict: { ...verdict, passed: false } }),
    lostTopics: lost.map(({ topic }) => topic),
    endedWith: end.result.summary,
  };
  return { isInterrupted: false, result: { ...end.result, failure: "data", summary: sentences.join("; "), details } };
}
