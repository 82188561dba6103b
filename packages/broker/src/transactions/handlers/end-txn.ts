import { endTxn, errorCodes } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";
import { EPOCH_PER_TRANSACTION } from "../coordinator/transaction-metadata.ts";

/** The first version whose response carries the epoch for the next transaction. */
const EPOCH_PER_TRANSACTION_VERSION = 5;

/**
 * EndTxn (key 26).
 *
 * Behavior: responds as soon as the record with the outcome is committed. Markers are written afterwards; until then
 * the producer's further requests get CONCURRENT_TRANSACTIONS.
 *
 * Version notes: v0 and v1 return INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED (KIP-588). v5 returns the producer
 * id and epoch for the next transaction (KIP-890), and can be retried after a lost response.
 */
export function endTxnHandler(transactions: TransactionCoordinator): Handler<typeof endTxn> {
  return handler(endTxn, (request, { apiVersion }, respond) => {
    const { transactionalId, producerId, producerEpoch, committed } = request;
    const transactionVersion = apiVersion >= EPOCH_PER_TRANSACTION_VERSION ? EPOCH_PER_TRANSACTION : 0;
    const result = committed ? "commit" : "abort";
    transactions.end({ transactionalId, producerId, producerEpoch, result, transactionVersion }, (response) => {
      respond({ ...response, errorCode: fencedError(response.errorCode, { isKnown: apiVersion >= 2 }) });
    });
  });
}

/** Replaces PRODUCER_FENCED with INVALID_PRODUCER_EPOCH for versions that do not support it (KIP-588). */
export function fencedError(error: number, { isKnown }: { isKnown: boolean }): number {
  return error === errorCodes.PRODUCER_FENCED && !isKnown ? errorCodes.INVALID_PRODUCER_EPOCH : error;
}
