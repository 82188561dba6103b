import type { NodeId } from "@chronik/raft-core";
import { TransactionPartitions } from "../coordinator/delivery/add-partitions.ts";
import type { PeerQuestions } from "../coordinator/delivery/gathered-questions.ts";
import { KnownPartitions } from "../coordinator/delivery/known-partitions.ts";
import { LedPartitions, type LedPartitionsOptions } from "../coordinator/delivery/led-partitions.ts";
import { MarkerDelivery } from "../coordinator/delivery/marker-delivery.ts";
import { MarkerReceiver } from "../coordinator/delivery/marker-receiver.ts";
import { MarkerRecovery } from "../coordinator/delivery/marker-recovery.ts";
import { OutcomeLookup } from "../coordinator/delivery/outcome-lookup.ts";
import type { AddPartitions, TransactionOutcomes } from "../coordinator/delivery/ports.ts";
import { TransactionAnswers } from "../coordinator/delivery/transaction-answers.ts";
import type { Services } from "../handlers/services.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import type { Address } from "../ports.ts";

/** How the coordinators of transactions and the partitions that these write to reach each other, on this node and others. */
export interface TransactionLinks {
  /** For the coordinators on this node. */
  readonly markers: MarkerDelivery;
  /** For the partitions on this node, and its groups. */
  readonly coordinators: AddPartitions;
  readonly partitions: LedPartitions;
  /** For other nodes. */
  readonly answers: TransactionAnswers;
}

/** Both are made later: they need the links themselves. */
export interface LinkedCoordinators {
  readonly groups: LedPartitionsOptions["groups"];
  readonly transactions: AddPartitions & TransactionOutcomes;
}

export function linkTransactions(
  { options, ports, image, replicas }: Pick<Services, "options" | "ports" | "image" | "replicas">,
  addressOf: (node: NodeId) => Address | undefined,
  linked: () => LinkedCoordinators,
): TransactionLinks {
  const { timers, logger, network } = ports;
  const { nodeId: self, incarnation } = options;
  const partitions = new LedPartitions({
    ...{ timers, image },
    replica: (topicId, partition) => replicas.partition(topicId, partition),
    groups: { endTransaction: (partition, end, done) => linked().groups.endTransaction(partition, end, done) },
  });
  const local = new KnownPartitions(image, {
    addPartitions: (request, done) => linked().transactions.addPartitions(request, done),
  });
  const peers: PeerQuestions = {
    ...{ timers, logger, network },
    // Older versions do not know the questions.
    addressOf: (node) => (image().featureLevel < LEVELS.transactions ? undefined : addressOf(node)),
  };
  const leadingEpoch: LedPartitions["leadingEpoch"] = (at) => partitions.leadingEpoch(at);
  const endPosition: LedPartitions["endPosition"] = (at) => partitions.endPosition(at);
  const outcomes: TransactionOutcomes = { outcomeOf: (at, query) => linked().transactions.outcomeOf(at, query) };
  const recovery = new MarkerRecovery({
    ...{ timers, logger, local: partitions },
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
    markers: new MarkerDelivery({ ...{ self, incarnation, image, endPosition, peers }, local: partitions }),
    coordinators: new TransactionPartitions({ self, image, local, peers }),
    answers: new TransactionAnswers({
      ...{ timers, logger, transactions: local, outcomes },
      logEndOffsets: (led) =>
        image().featureLevel < LEVELS.safeRecovery ? [] : led.map((at) => endPosition(at)?.offset ?? -1),
      markers: new MarkerReceiver({ timers, leadingEpoch, local: partitions }),
    }),
  };
}
