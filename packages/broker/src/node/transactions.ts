import type { RetentionTime } from "../controller/index.ts";
import { skippingClock } from "../controller/index.ts";
import type { CoordinatorDirectory } from "../coordinator/index.ts";
import { expirationTimersOf } from "../deprecated-options.ts";
import { TRANSACTION_VERSION, TRANSACTIONS_TOPIC, topicNamed } from "../metadata/index.ts";
import type { BrokerPorts } from "../ports.ts";
import type { MarkerDelivery } from "../transactions/index.ts";
import { TransactionCoordinator } from "../transactions/index.ts";
import { internalTopicLog } from "./internal-topic-log.ts";
import type { NodeServices } from "./services.ts";

/** Creates the transaction coordinator, which stores its state in the local partitions of `__transaction_state`. */
export function makeTransactions(
  services: NodeServices,
  parts: {
    readonly directories: { readonly groups: CoordinatorDirectory; readonly transactions: CoordinatorDirectory };
    readonly retentionTime: RetentionTime;
    readonly delivery: MarkerDelivery;
  },
): TransactionCoordinator {
  const { options, ports, image, producerIds } = services;
  const { directories, retentionTime, delivery } = parts;
  const { clock, timers, random, logger, clientTime } = ports;
  const log = internalTopicLog(services, TRANSACTIONS_TOPIC);
  /** Skipped time ages transactions and ids, but does not affect the node's own timeouts. */
  const skipping = (time: NonNullable<BrokerPorts["clientTime"]>) => ({
    clock: skippingClock(clock, time),
    retentionTime: { nowMs: () => retentionTime.nowMs() + time.skippedMs },
    expirationTimers: expirationTimersOf(time, timers),
    writing: { clock, timers },
  });
  return new TransactionCoordinator({
    ports: {
      clock,
      retentionTime,
      timers,
      random,
      logger,
      log,
      delivery,
      ...(clientTime && skipping(clientTime)),
      allocateProducerId: (done) => producerIds.allocate(done),
      uncleanElectionEpoch: (partition) =>
        topicNamed(image(), TRANSACTIONS_TOPIC)?.partitions[partition]?.unclean?.last?.leaderEpoch,
      transactionVersion: () => TRANSACTION_VERSION.finalizedAt(image().featureLevel),
    },
    directory: directories.transactions,
    groups: directories.groups,
    partitionCount: (topic) => topicNamed(image(), topic)?.partitions.length,
    options: options.transactions,
  });
}
