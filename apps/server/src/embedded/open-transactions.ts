import { initProducerId, listTransactions } from "@chronik/kafka-protocol";
import { ControlError } from "./controls/control-error.ts";
import { expectNoError, withRetries } from "./controls/retry.ts";
import type { Testbed } from "./controls/testbed.ts";

const UNFINISHED = ["Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence"];

/**
 * Aborts the open transactions of a restored node, and resolves when all markers are written. Their producers never
 * contact it, so they would otherwise block `read_committed` consumers until their timeouts.
 */
export function endOpenTransactions(
  { nodes, signal }: Pick<Testbed, "nodes" | "signal">,
  nodeId: number,
): Promise<void> {
  return withRetries(signal, async () => {
    const listed = await nodes.request(nodeId, listTransactions, { stateFilters: UNFINISHED });
    expectNoError("cannot list the transactions", listed);
    for (const { transactionalId, transactionState } of listed.transactionStates) {
      if (transactionState !== "Ongoing") continue;
      // This fences the producer. The response is CONCURRENT_TRANSACTIONS, and the next listing shows the outcome.
      await nodes.request(nodeId, initProducerId, { transactionalId, transactionTimeoutMs: 1 });
    }
    const [first] = listed.transactionStates;
    if (first !== undefined)
      throw new ControlError("NOT_NOW", `the transaction of ${first.transactionalId} has not ended`);
  });
}
