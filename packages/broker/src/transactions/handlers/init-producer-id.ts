import { errorCodes, initProducerId, type RequestOf } from "@chronik/kafka-protocol";
import type { ProducerIds } from "../../metadata/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";
import { NO_PRODUCER_EPOCH, NO_PRODUCER_ID, type ProducerIdentity } from "../coordinator/transaction-metadata.ts";
import { fencedError } from "./end-txn.ts";
import type { TransactionsOffered } from "./transactions-offered.ts";

type Request = RequestOf<typeof initProducerId>;

/**
 * InitProducerId (key 22).
 *
 * Behavior: without a transactional id, every call gets a new producer id with epoch 0, even if it names its previous
 * id (KIP-360), because only its sequence numbers depend on it. With a transactional id, the producer gets the next
 * epoch, which fences its predecessor. If that has an open transaction, it is aborted and the client must retry
 * (CONCURRENT_TRANSACTIONS). While the cluster does not support transactions, the error is UNSUPPORTED_VERSION, which
 * clients report immediately.
 *
 * Version notes: from v3 on a producer can send its current id and epoch, and continues if it has not been replaced
 * (KIP-360). v4 adds PRODUCER_FENCED (KIP-588). v6, for two-phase commit (KIP-939), is unstable in Kafka.
 */
export function initProducerIdHandler(
  services: { readonly producerIds: ProducerIds },
  transactions: TransactionCoordinator,
  offered: Pick<TransactionsOffered, "whyNot">,
): Handler<typeof initProducerId> {
  return handler(initProducerId, (request, { apiVersion }, respond) => {
    const { transactionalId, transactionTimeoutMs: timeoutMs } = request;
    const reject = (errorCode: number) =>
      respond({ errorCode, producerId: NO_PRODUCER_ID, producerEpoch: NO_PRODUCER_EPOCH });
    if (transactionalId === null) {
      return services.producerIds.allocate((errorCode, producerId) => {
        if (errorCode === errorCodes.NONE) respond({ errorCode, producerId, producerEpoch: 0 });
        else reject(errorCode);
      });
    }
    if (offered.whyNot(transactionalId) !== null) return reject(errorCodes.UNSUPPORTED_VERSION);
    const expected = expectedBy(request);
    if (expected === undefined) return reject(errorCodes.INVALID_REQUEST);
    transactions.initProducerId({ transactionalId, timeoutMs, expected }, (response) => {
      respond({ ...response, errorCode: fencedError(response.errorCode, { isKnown: apiVersion >= 4 }) });
    });
  });
}

/** Returns the producer's current id and epoch: null for a new producer, undefined if only one of them is set. */
function expectedBy({ producerId, producerEpoch }: Request): ProducerIdentity | null | undefined {
  const hasId = producerId !== NO_PRODUCER_ID;
  if (hasId !== (producerEpoch !== NO_PRODUCER_EPOCH)) return undefined;
  return hasId ? { producerId, producerEpoch } : null;
}
