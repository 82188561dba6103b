import { errorCodes, listTransactions } from "@chronik/kafka-protocol";
import { pacingPoint, type Task } from "@chronik/wal/internal";
import { compileRegex, RegexScheduler } from "../../coordinator/index.ts";
import type { Services } from "../../requests/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";
import type { ListedTransaction } from "../coordinator/transaction-filters.ts";
import { isStatusName } from "../coordinator/transaction-metadata.ts";

/**
 * ListTransactions (key 66).
 *
 * Behavior: lists the transactional ids that this node coordinates and that match all filters. Unknown state names are
 * reported separately.
 *
 * Version notes: v1 adds a duration filter (KIP-994), v2 a regular expression for the id in RE2 syntax (KIP-1152). An
 * expression that is invalid, too large or too slow gets INVALID_REGULAR_EXPRESSION.
 */
export function listTransactionsHandler(
  services: Pick<Services, "ports">,
  transactions: TransactionCoordinator,
): Handler<typeof listTransactions> {
  const scheduler = new RegexScheduler(services.ports);
  return handler(listTransactions, (request, _context, respond) => {
    const { stateFilters, producerIdFilters, durationFilter, transactionalIdPattern: pattern } = request;
    const found = transactions.list({
      producerIds: new Set(producerIdFilters),
      statuses: new Set(stateFilters),
      longerThanMs: durationFilter < 0 ? null : durationFilter,
    });
    const respondWith = (listed: readonly ListedTransaction[]) =>
      respond({
        errorCode: found.errorCode,
        unknownStateFilters: stateFilters.filter((name) => !isStatusName(name)),
        transactionStates: listed.map(({ transactionalId, metadata }) => ({
          transactionalId,
          producerId: metadata.producerId,
          transactionState: metadata.status,
        })),
      });
    if (pattern === null || pattern === "") return respondWith(found.transactions);
    const matching: ListedTransaction[] = [];
    scheduler.run(collectMatching(pattern, found.transactions, matching), (error) => {
      if (error === null) return respondWith(matching);
      respond({ errorCode: errorCodes.INVALID_REGULAR_EXPRESSION, unknownStateFilters: [], transactionStates: [] });
    });
  });
}

function* collectMatching(pattern: string, listed: readonly ListedTransaction[], matching: ListedTransaction[]): Task {
  const test = compileRegex(pattern);
  for (const transaction of listed) {
    yield* pacingPoint();
    if (test(transaction.transactionalId)) matching.push(transaction);
  }
}
