import { writeTxnMarkers } from "@chronik/kafka-protocol";
import { postRequest } from "./operator-request.ts";
import type { SimWorld } from "./sim-world.ts";

/**
 * Aborts the transactions whose outcome a leader could not determine after an unclean election, as `chronik
 * transactions abort` does. It finds only those that the leader reports, so any other one keeps the run from ending.
 */
export function abortUndecidedTransactions({ cluster }: SimWorld): void {
  for (const node of cluster.readyNodes) {
    for (const partition of cluster.inspect(node)!.services.replicas.all()) {
      for (const { producerId, cause } of partition.hangingTransactions(Number.NEGATIVE_INFINITY)) {
        if (cause !== "unknownOutcome") continue;
        SIMULATION: globalThis.chronikSometimes?.("an operator aborts a transaction whose outcome is unknown");
        const producer = partition.replica.activeProducers()!.find((each) => each.producerId === producerId)!;
        const marker = {
          producerId,
          producerEpoch: producer.producerEpoch,
          coordinatorEpoch: Math.max(0, producer.coordinatorEpoch),
          transactionResult: false,
          transactionVersion: 0,
          topics: [{ name: partition.topic, partitionIndexes: [partition.key.partition] }],
        };
        postRequest(cluster, node, { api: writeTxnMarkers, apiVersion: 1, body: { markers: [marker] } });
      }
    }
  }
}
