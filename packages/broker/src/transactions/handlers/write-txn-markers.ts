import { errorCodes, type RequestOf, writeTxnMarkers } from "@chronik/kafka-protocol";
import type { TransactionEnd } from "../../partitions/index.ts";
import type { Services } from "../../requests/index.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import { collectErrors } from "../delivery/collect-errors.ts";
import type { EndTransaction } from "../delivery/ports.ts";

type Marker = ElementOf<RequestOf<typeof writeTxnMarkers>["markers"]>;

/** Kafka's default of `request.timeout.ms`. */
const TIMEOUT_MS = 30_000;

/**
 * WriteTxnMarkers (key 27).
 *
 * Behavior: writes markers to the partitions that this node leads, and responds when they are committed. Operators use
 * it through `chronik transactions abort` to end hanging transactions. Chronik's own coordinators use peer requests
 * instead.
 *
 * Version notes: v2 adds the transaction's `transaction.version`.
 */
export function writeTxnMarkersHandler(
  { ports: { timers } }: Pick<Services, "ports">,
  partitions: EndTransaction,
): Handler<typeof writeTxnMarkers> {
  return handler(writeTxnMarkers, ({ markers }, _context, respond) => {
    const all = markers.flatMap((marker) =>
      marker.topics.flatMap(({ name: topic, partitionIndexes }) =>
        partitionIndexes.map((partition) => ({ end: endOf(marker), at: { topic, partition } })),
      ),
    );
    const late = errorCodes.REQUEST_TIMED_OUT;
    const collect = collectErrors({ timers, count: all.length, late, timeoutMs: TIMEOUT_MS }, (errors) => {
      let next = 0;
      respond({
        markers: markers.map(({ producerId, topics }) => ({
          producerId,
          topics: topics.map(({ name, partitionIndexes }) => ({
            name,
            partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode: errors[next++]! })),
          })),
        })),
      });
    });
    for (const [index, { at, end }] of all.entries()) {
      partitions.endTransaction(at, end, (error) => collect(index, error));
    }
  });
}

function endOf(marker: Marker): TransactionEnd {
  const { producerId, producerEpoch, coordinatorEpoch, transactionVersion, transactionResult } = marker;
  const result = transactionResult ? "commit" : "abort";
  return { producerId, producerEpoch, coordinatorEpoch, transactionVersion, result };
}
