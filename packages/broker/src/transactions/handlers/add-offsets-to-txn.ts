import { addOffsetsToTxn } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";
import { fencedError } from "./end-txn.ts";

/**
 * AddOffsetsToTxn (key 25).
 *
 * Behavior: adds the group's partition of `__consumer_offsets` to the transaction. Clients with an epoch per
 * transaction (KIP-890) do not send this request.
 *
 * Version notes: v0 and v1 return INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED (KIP-588).
 */
export function addOffsetsToTxnHandler(transactions: TransactionCoordinator): Handler<typeof addOffsetsToTxn> {
  return handler(addOffsetsToTxn, (request, { apiVersion }, respond) => {
    transactions.addOffsets(request, (error) => {
      respond({ errorCode: fencedError(error, { isKnown: apiVersion >= 2 }) });
    });
  });
}
