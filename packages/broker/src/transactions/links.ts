import { type AddPartitions, type ReplicaServices, readLostMarkers } from "../partitions/index.ts";
import { TransactionPartitions } from "./delivery/add-partitions.ts";
import { DeletedOutcomes } from "./delivery/deleted-outcomes.ts";
import { KnownPartitions } from "./delivery/known-partitions.ts";
import { LedPartitions, type LedPartitionsOptions } from "./delivery/led-partitions.ts";
import { MarkerDelivery } from "./delivery/marker-delivery.ts";
import { MarkerReceiver } from "./delivery/marker-receiver.ts";
import { MarkerRecovery } from "./delivery/marker-recovery.ts";
import { OutcomeLookup } from "./delivery/outcome-lookup.ts";
import type { PeerRequestPorts } from "./delivery/peer-request-batcher.ts";
import { PeerTransactionHandler } from "./delivery/peer-transaction-handler.ts";
import type { TransactionOutcomes } from "./delivery/ports.ts";

/** Connects transaction coordinators with the partitions that they write to, on this node and others. */
export interface TransactionLinks {
  /** Used by the local coordinators. */
  readonly markers: MarkerDelivery;
  /** Used by the local partitions and groups. */
  readonly coordinators: AddPartitions;
  readonly partitions: LedPartitions;
  /** Handles requests from other nodes. */
  readonly peerHandler: PeerTransactionHandler;
}

/** Both are created later, because they depend on the links. */
export interface LinkedCoordinators {
  readonly groups: LedPartitionsOptions["groups"];
  readonly transactions: AddPartitions & TransactionOutcomes;
}

export function linkTransactions(
  { options, ports, image, replicas, addressOf, propose }: ReplicaServices,
  linked: () => LinkedCoordinators,
): TransactionLinks {
  const { timers, logger, network } = ports;
  const { nodeId: self, incarnation } = options;
  const deleted = new DeletedOutcomes({ timers, image, propose });
  const partitions = new LedPartitions({
    deleted,
    timers,
    image,
    replica: (topicId, partition) => replicas.partition(topicId, partition),
    groups: { endTransaction: (partition, end, done) => linked().groups.endTransaction(partition, end, done) },
  });
  const local = new KnownPartitions(image, {
    addPartitions: (request, done) => linked().transactions.addPartitions(request, done),
  });
  const peers: PeerRequestPorts = { timers, logger, network, addressOf };
  const leadingEpoch: LedPartitions["leadingEpoch"] = (at) => partitions.leadingEpoch(at);
  const endPosition: LedPartitions["endPosition"] = (at) => partitions.endPosition(at);
  const outcomes: TransactionOutcomes = { outcomeOf: (at, query) => linked().transactions.outcomeOf(at, query) };
  const recovery = new MarkerRecovery({
    timers,
    logger,
    local: partitions,
    lostMarkers: () => readLostMarkers(ports.disk, options.dataDir),
    outcomes: new OutcomeLookup({ self, image, local: outcomes, peers }),
  });
  replicas.addLeadershipListener({
    becameLeader: (topic, partition) => {
      const replica = partitions.replica({ topic, partition });
      if (replica !== undefined) recovery.becameLeader(replica);
    },
    // Recovery checks the leader epoch before each step.
    resigned: () => {},
  });
  return {
    partitions,
    markers: new MarkerDelivery({ self, incarnation, image, endPosition, peers, deleted, local: partitions }),
    coordinators: new TransactionPartitions({ self, image, local, peers }),
    peerHandler: new PeerTransactionHandler({
      timers,
      logger,
      transactions: local,
      outcomes,
      logEndOffsets: (led) => led.map((at) => endPosition(at)?.offset ?? -1),
      markers: new MarkerReceiver({ timers, leadingEpoch, local: partitions }),
    }),
  };
}
