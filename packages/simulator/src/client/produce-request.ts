import { errorCodes, produce, type ResponseOf } from "@chronik/kafka-protocol";
import type { History } from "../history/history.ts";
import type { Acks } from "../history/operation.ts";
import type { ClusterClient } from "./cluster-client.ts";
import type { ProducerBatch } from "./producer-batch.ts";

/** The outcome of one attempt. If it failed and `sent` is true, the batch may still have been written. */
export type BatchOutcome =
  | { readonly kind: "responded"; readonly errorCode: number; readonly baseOffset: number }
  | { readonly kind: "failed"; readonly sent: boolean };

export interface ProduceRequest {
  readonly cluster: ClusterClient;
  readonly history: History;
  readonly topic: string;
  readonly node: number;
  /** At most one per partition. */
  readonly batches: readonly ProducerBatch[];
  readonly acks: Acks;
  /** How long the broker may wait for the followers. */
  readonly timeoutMs: number;
  /** Timestamp of the records. */
  readonly timestamp: number;
  readonly transactionalId?: string;
}

/** Sends batches to their leader. `done` receives one outcome per batch, in order. */
export function sendBatches(request: ProduceRequest, done: (outcomes: readonly BatchOutcome[]) => void): void {
  const { cluster, topic, node, batches, acks, timeoutMs, timestamp, transactionalId } = request;
  cluster.send(node, {
    api: produce,
    expectsResponse: acks !== 0,
    body: () => ({
      ...(transactionalId !== undefined && { transactionalId }),
      acks,
      timeoutMs: Math.floor(timeoutMs),
      topicData: [
        {
          name: topic,
          topicId: cluster.metadata.topicId(topic),
          partitionData: batches.map((batch) => ({ index: batch.partition, records: batch.encode(timestamp) })),
        },
      ],
    }),
    done: (reply) => {
      const outcomes = batches.map(({ partition }): BatchOutcome => {
        if (reply.kind === "posted") return { kind: "responded", errorCode: errorCodes.NONE, baseOffset: -1 };
        if (reply.kind === "failed") return { kind: "failed", sent: reply.sent };
        return outcomeIn(reply.body, partition, request);
      });
      done(outcomes);
    },
  });
}

/** Extracts the partition's result from the response and applies any leader hint. */
function outcomeIn(
  response: ResponseOf<typeof produce>,
  partition: number,
  { cluster, history, topic }: ProduceRequest,
): BatchOutcome {
  const result = response.responses[0]?.partitionResponses.find(({ index }) => index === partition);
  if (result === undefined) {
    history.report(cluster.id, "incomplete-response", `the Produce response is missing ${topic}-${partition}`);
    return { kind: "failed", sent: true };
  }
  for (const { nodeId, host, port } of response.nodeEndpoints) cluster.metadata.addBroker(nodeId, { host, port });
  const { leaderId: nodeId, leaderEpoch: epoch } = result.currentLeader;
  if (nodeId >= 0) cluster.metadata.hint(topic, partition, { nodeId, epoch });
  return { kind: "responded", errorCode: result.errorCode, baseOffset: result.baseOffset };
}
