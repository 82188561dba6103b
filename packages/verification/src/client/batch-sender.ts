import { errorCodes, produce } from "@chronik/kafka-protocol";
import { WALL_START_MS } from "@chronik/simulator/internal";
import type { Acks } from "../history/operation.ts";
import type { RequestOutcome } from "./broker-connection.ts";
import type { ClusterClient } from "./cluster-client.ts";
import type { ProducerBatch } from "./producer-batch.ts";

/** The outcome of one attempt. If it failed and `sent` is true, the batch may still have been written. */
export type BatchOutcome = { readonly batch: ProducerBatch } & (
  | { readonly kind: "responded"; readonly errorCode: number; readonly baseOffset: number }
  | { readonly kind: "failed"; readonly sent: boolean }
);

export interface BatchSenderOptions {
  readonly cluster: ClusterClient;
  readonly topic: string;
  readonly partitions: number;
  readonly acks: Acks;
  readonly transactionalId?: string;
  /** Maximum in-flight requests per node. */
  readonly inFlightMax: number;
  /** Returns the partition's batch that can be sent now, if any. */
  readonly next: (partition: number) => ProducerBatch | null;
  /** Called when a batch is marked as in flight, before it is encoded. */
  readonly onSend?: (batch: ProducerBatch) => void;
  /** Returns the timestamp for records sent now. Default: the current time. */
  readonly stamp?: (nowMs: number) => number;
  /** Receives the outcomes of one request. */
  readonly onOutcomes: (outcomes: readonly BatchOutcome[]) => void;
}

/** Sends a producer's batches to the partition leaders. A request has at most one batch per partition. */
export class BatchSender {
  readonly #options: BatchSenderOptions;
  readonly #nodeInFlight = new Map<number, number>();

  constructor(options: BatchSenderOptions) {
    this.#options = options;
  }

  /** Sends every batch that is ready and whose leader can take a request. */
  sendReady(): void {
    while (this.#sendRound());
  }

  /** Sends one request to each node that has ready batches, and returns whether there was any. */
  #sendRound(): boolean {
    const { cluster, topic, partitions, inFlightMax, next } = this.#options;
    const ready: { readonly node: number; readonly batch: ProducerBatch }[] = [];
    for (let partition = 0; partition < partitions; partition++) {
      const batch = next(partition);
      if (batch === null) continue;
      const node = cluster.reachableLeader(topic, partition)?.nodeId;
      if (node !== undefined && (this.#nodeInFlight.get(node) ?? 0) < inFlightMax) ready.push({ node, batch });
    }
    for (const [node, ofNode] of Map.groupBy(ready, (each) => each.node)) {
      const batches = ofNode.map(({ batch }) => batch);
      this.#send(node, batches);
    }
    return ready.length > 0;
  }

  #send(node: number, batches: readonly ProducerBatch[]): void {
    const { cluster, topic, acks, transactionalId, onSend, stamp, onOutcomes } = this.#options;
    this.#nodeInFlight.set(node, (this.#nodeInFlight.get(node) ?? 0) + 1);
    for (const batch of batches) {
      batch.inFlight = true;
      for (const send of batch.sends) send.attempts = (send.attempts ?? 0) + 1;
      onSend?.(batch);
    }
    const wallMs = WALL_START_MS + Math.floor(cluster.lifecycle.nowMs);
    const timestamp = stamp?.(wallMs) ?? wallMs;
    cluster.send(node, {
      api: produce,
      expectsResponse: acks !== 0,
      body: () => ({
        ...(transactionalId !== undefined && { transactionalId }),
        acks,
        timeoutMs: Math.floor(cluster.requestTimeoutMs / 2),
        topicData: [
          {
            name: topic,
            topicId: cluster.metadata.topicId(topic),
            partitionData: batches.map((batch) => ({ index: batch.partition, records: batch.encode(timestamp) })),
          },
        ],
      }),
      done: (reply) => {
        this.#nodeInFlight.set(node, this.#nodeInFlight.get(node)! - 1);
        onOutcomes(batches.map((batch) => this.#outcomeOf(batch, reply)));
      },
    });
  }

  /** Extracts the batch's result from the response and applies any leader hint. */
  #outcomeOf(batch: ProducerBatch, reply: RequestOutcome<typeof produce>): BatchOutcome {
    const { cluster, topic } = this.#options;
    const { partition } = batch;
    if (reply.kind === "posted") return { batch, kind: "responded", errorCode: errorCodes.NONE, baseOffset: -1 };
    if (reply.kind !== "responded") return { batch, kind: "failed", sent: reply.sent };
    const result = reply.body.responses[0]?.partitionResponses.find(({ index }) => index === partition);
    if (result === undefined) {
      cluster.report("incomplete-response", `the Produce response is missing ${topic}-${partition}`);
      return { batch, kind: "failed", sent: true };
    }
    for (const { nodeId, host, port } of reply.body.nodeEndpoints) cluster.metadata.addBroker(nodeId, { host, port });
    const { leaderId: nodeId, leaderEpoch: epoch } = result.currentLeader;
    if (nodeId >= 0) cluster.metadata.hint(topic, partition, { nodeId, epoch });
    return { batch, kind: "responded", errorCode: result.errorCode, baseOffset: result.baseOffset };
  }
}
