import { encodeEndTxnMarker } from "@chronik/kafka-protocol";
import type { LeaderBatch } from "../log/replica-state.ts";
import type { TransactionEnd } from "./transaction-end.ts";

/** Builds the control batch that ends a transaction. */
export function markerBatch(end: TransactionEnd, nowMs: number): LeaderBatch {
  const { producerId, producerEpoch } = end;
  return {
    bytes: encodeEndTxnMarker({ ...end, timestamp: nowMs }),
    recordCount: 1,
    maxTimestamp: nowMs,
    producerId,
    producerEpoch,
    baseSequence: -1,
    isTransactional: true,
    end,
  };
}
