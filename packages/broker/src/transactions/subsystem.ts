import { skippingClock, skippingTime } from "../controller/index.ts";
import {
  type CoordinatorDirectory,
  followLeadership,
  internalTopicDirectory,
  internalTopicLog,
} from "../coordinator/index.ts";
import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC, topicNamed } from "../metadata/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { TransactionCoordinator } from "./coordinator/transaction-coordinator.ts";
import type { MarkerDelivery } from "./delivery/marker-delivery.ts";
import { addTransactionHandlers } from "./handlers/add-handlers.ts";
import { TransactionsOffered } from "./handlers/transactions-offered.ts";
import { type LinkedCoordinators, linkTransactions, type TransactionLinks } from "./links.ts";

export interface TransactionSubsystem extends Subsystem {
  readonly coordinator: TransactionCoordinator;
  readonly directory: CoordinatorDirectory;
  readonly links: TransactionLinks;
  readonly offered: TransactionsOffered;
  /** Sets the receiver of the markers for `__consumer_offsets`, which is built on this subsystem. */
  connect(groups: LinkedCoordinators["groups"]): void;
}

/** The transaction coordinator, which stores its state in the local partitions of `__transaction_state`. */
export function transactionSubsystem(services: ReplicaServices): TransactionSubsystem {
  const { image, ports } = services;
  let groups: LinkedCoordinators["groups"];
  const directory = internalTopicDirectory(services, TRANSACTIONS_TOPIC);
  const links = linkTransactions(services, () => ({ groups, transactions }));
  const transactions: TransactionCoordinator = makeCoordinator(services, directory, links.markers);
  followLeadership(services, TRANSACTIONS_TOPIC, transactions);
  const offered = new TransactionsOffered({ image, clock: ports.clock, logger: ports.logger });
  return {
    coordinator: transactions,
    directory,
    links,
    offered,
    connect(given) {
      groups = given;
    },
    addHandlers: (add) =>
      addTransactionHandlers(add, services, { transactions, offered, partitions: links.partitions }),
    peerHandlers: links.peerHandler.peerHandlers,
    whileOpen: (lifetime) => lifetime.onEnd(() => transactions.close()),
  };
}

function makeCoordinator(
  services: ReplicaServices,
  directory: CoordinatorDirectory,
  delivery: MarkerDelivery,
): TransactionCoordinator {
  const { options, ports, image, producerIds, retentionTime } = services;
  const { clock, timers, random, logger, clientTime } = ports;
  const log = internalTopicLog(services, TRANSACTIONS_TOPIC);
  /** Skipped time ages transactions and ids, but does not affect the node's own timeouts. */
  const skipping = (time: NonNullable<BrokerPorts["clientTime"]>) => ({
    clock: skippingClock(clock, time),
    retentionTime: skippingTime(retentionTime, time),
    expirationTimers: time?.expirationTimers ?? timers,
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
    },
    directory,
    groups: internalTopicDirectory(services, OFFSETS_TOPIC),
    partitionCount: (topic) => topicNamed(image(), topic)?.partitions.length,
    options: {
      ...options.transactions,
      get idExpirationMs() {
        return services.config.transactions.idExpirationMs;
      },
    },
  });
}
