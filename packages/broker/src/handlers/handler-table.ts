import type { AddPartitions, EndTransaction } from "../coordinator/delivery/ports.ts";
import type { GroupCoordinator } from "../coordinator/groups/group-coordinator.ts";
import type { TransactionCoordinator } from "../coordinator/transactions/transaction-coordinator.ts";
import { brokerOn } from "../metadata/cluster-view.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import type { ShareDelivery } from "../share/delivery/share-delivery.ts";
import { addOffsetsToTxnHandler } from "./add-offsets-to-txn.ts";
import { addPartitionsToTxnHandler } from "./add-partitions-to-txn.ts";
import { addRaftVoterHandler } from "./add-raft-voter.ts";
import { alterClientQuotasHandler } from "./alter-client-quotas.ts";
import { alterConfigsHandler } from "./alter-configs.ts";
import { alterPartitionReassignmentsHandler } from "./alter-partition-reassignments.ts";
import { alterReplicaLogDirsHandler } from "./alter-replica-log-dirs.ts";
import { alterShareGroupOffsetsHandler } from "./alter-share-group-offsets.ts";
import { alterUserScramCredentialsHandler } from "./alter-user-scram-credentials.ts";
import { apiVersionsHandler } from "./api-versions.ts";
import { authorized } from "./authorization/authorized.ts";
import type { WithRules } from "./authorization/rules.ts";
import { consumerGroupDescribeHandler } from "./consumer-group-describe.ts";
import { consumerGroupHeartbeatHandler } from "./consumer-group-heartbeat.ts";
import { createAclsHandler } from "./create-acls.ts";
import { createDelegationTokenHandler } from "./create-delegation-token.ts";
import { createPartitionsHandler } from "./create-partitions.ts";
import { createTopicsHandler } from "./create-topics.ts";
import { deleteAclsHandler } from "./delete-acls.ts";
import { deleteGroupsHandler } from "./delete-groups.ts";
import { deleteRecordsHandler } from "./delete-records.ts";
import { deleteShareGroupOffsetsHandler } from "./delete-share-group-offsets.ts";
import { deleteTopicsHandler } from "./delete-topics.ts";
import { describeAclsHandler } from "./describe-acls.ts";
import { describeClientQuotasHandler } from "./describe-client-quotas.ts";
import { describeClusterHandler } from "./describe-cluster.ts";
import { describeConfigsHandler } from "./describe-configs.ts";
import { describeDelegationTokenHandler } from "./describe-delegation-token.ts";
import { describeGroupsHandler } from "./describe-groups.ts";
import { describeLogDirsHandler } from "./describe-log-dirs.ts";
import { describeProducersHandler } from "./describe-producers.ts";
import { describeQuorumHandler } from "./describe-quorum.ts";
import { describeShareGroupOffsetsHandler, type ShareOffsetSources } from "./describe-share-group-offsets.ts";
import { describeTopicPartitionsHandler } from "./describe-topic-partitions.ts";
import { describeTransactionsHandler } from "./describe-transactions.ts";
import { describeUserScramCredentialsHandler } from "./describe-user-scram-credentials.ts";
import { DiskFetches } from "./disk-fetches.ts";
import { electLeadersHandler } from "./elect-leaders.ts";
import { endTxnHandler } from "./end-txn.ts";
import { expireDelegationTokenHandler } from "./expire-delegation-token.ts";
import { fetchHandler } from "./fetch.ts";
import { type CoordinatorDirectories, findCoordinatorHandler } from "./find-coordinator.ts";
import type { Handler } from "./handler.ts";
import { heartbeatHandler } from "./heartbeat.ts";
import { inParts } from "./in-parts.ts";
import { incrementalAlterConfigsHandler } from "./incremental-alter-configs.ts";
import { initProducerIdHandler } from "./init-producer-id.ts";
import { joinGroupHandler } from "./join-group.ts";
import { leaveGroupHandler } from "./leave-group.ts";
import { listConfigResourcesHandler } from "./list-config-resources.ts";
import { listGroupsHandler } from "./list-groups.ts";
import { listOffsetsHandler } from "./list-offsets.ts";
import { listPartitionReassignmentsHandler } from "./list-partition-reassignments.ts";
import { listTransactionsHandler } from "./list-transactions.ts";
import { metadataHandler } from "./metadata.ts";
import { offsetCommitHandler } from "./offset-commit.ts";
import { offsetDeleteHandler } from "./offset-delete.ts";
import { offsetFetchHandler } from "./offset-fetch.ts";
import { offsetForLeaderEpochHandler } from "./offset-for-leader-epoch.ts";
import { bypassForOwnRequests } from "./own-requests.ts";
import { produceHandler } from "./produce.ts";
import { removeRaftVoterHandler } from "./remove-raft-voter.ts";
import { renewDelegationTokenHandler } from "./renew-delegation-token.ts";
import { saslAuthenticateHandler } from "./sasl-authenticate.ts";
import { saslHandshakeHandler } from "./sasl-handshake.ts";
import type { Services } from "./services.ts";
import { shareAcknowledgeHandler } from "./share-acknowledge.ts";
import { shareFetchHandler } from "./share-fetch.ts";
import { shareGroupDescribeHandler } from "./share-group-describe.ts";
import { shareGroupHeartbeatHandler } from "./share-group-heartbeat.ts";
import { shareGroupLookup } from "./share-group-lookup.ts";
import { syncGroupHandler } from "./sync-group.ts";
import { TransactionsOffered } from "./transactions-offered.ts";
import { txnOffsetCommitHandler } from "./txn-offset-commit.ts";
import { unregisterBrokerHandler } from "./unregister-broker.ts";
import { updateFeaturesHandler } from "./update-features.ts";
import { writeTxnMarkersHandler } from "./write-txn-markers.ts";

/** The coordinators of this node. */
export interface Coordinators {
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  readonly links: TransactionPaths;
  readonly shareGroups: ShareOffsetSources & { readonly delivery: ShareDelivery };
}

/** The connections between partitions and transaction coordinators. */
export interface TransactionPaths {
  /** The coordinators on all nodes. */
  readonly coordinators: AddPartitions;
  /** The partitions that this node leads. */
  readonly partitions: EndTransaction;
}

/**
 * Builds the table of handlers by API key. Only these APIs are advertised. Each handler is wrapped in its rule from
 * `authorization/`; a handler without a rule does not compile.
 */
export function handlerTable(
  services: Services,
  { groups, transactions, links, shareGroups }: Coordinators,
  directories: Omit<CoordinatorDirectories, "offered" | "self" | "hasShareGroups">,
): ReadonlyMap<number, Handler> {
  const table = new Map<number, Handler>();
  const add = <Handlers extends readonly unknown[]>(...handlers: Handlers & WithRules<Handlers>): void => {
    // The table needs a common type. The session passes each handler only requests of its own API.
    for (const handler of handlers as readonly Handler[])
      table.set(handler.api.key, inParts(handler, services.ports.timers));
  };
  add(apiVersionsHandler(table, services), metadataHandler(services), describeClusterHandler(services));
  add(saslHandshakeHandler, saslAuthenticateHandler);
  const { image, options, ports } = services;
  const self = (listener: string) => brokerOn(image(), listener, options.nodeId);
  const offered = new TransactionsOffered({ image, clock: ports.clock, logger: ports.logger });
  add(produceHandler(services, links.coordinators), initProducerIdHandler(services, transactions, offered));
  add(addPartitionsToTxnHandler(transactions), addOffsetsToTxnHandler(transactions), endTxnHandler(transactions));
  add(describeTransactionsHandler(transactions), listTransactionsHandler(services, transactions));
  add(txnOffsetCommitHandler(groups), writeTxnMarkersHandler(services, links.partitions));
  const disk = new DiskFetches(ports.timers);
  const { delivery } = shareGroups;
  add(shareFetchHandler({ services, delivery }, disk), shareAcknowledgeHandler({ services, delivery }));
  add(fetchHandler(services, disk), listOffsetsHandler(services), offsetForLeaderEpochHandler(services));
  add(createTopicsHandler(services), deleteTopicsHandler(services), describeConfigsHandler(services));
  add(createPartitionsHandler(services), electLeadersHandler(services), describeTopicPartitionsHandler(services));
  add(alterPartitionReassignmentsHandler(services), listPartitionReassignmentsHandler(services));
  add(describeQuorumHandler(services), addRaftVoterHandler(services), removeRaftVoterHandler(services));
  add(unregisterBrokerHandler(services), updateFeaturesHandler(services));
  add(alterConfigsHandler(services), incrementalAlterConfigsHandler(services), deleteRecordsHandler(services));
  add(describeLogDirsHandler(services), alterReplicaLogDirsHandler(services));
  add(describeProducersHandler(services), listConfigResourcesHandler(services));
  add(describeAclsHandler(services), createAclsHandler(services), deleteAclsHandler(services));
  add(describeClientQuotasHandler(services), alterClientQuotasHandler(services));
  add(describeUserScramCredentialsHandler(services));
  const { hashing } = ports;
  if (hashing !== undefined) add(alterUserScramCredentialsHandler(services, hashing));
  add(createDelegationTokenHandler(services), renewDelegationTokenHandler(services));
  add(expireDelegationTokenHandler(services), describeDelegationTokenHandler(services));
  const hasShareGroups = () => image().featureLevel >= LEVELS.shareGroups;
  add(findCoordinatorHandler({ ...directories, offered, self, hasShareGroups }));
  add(joinGroupHandler(groups), syncGroupHandler(groups));
  add(consumerGroupHeartbeatHandler(groups, services), consumerGroupDescribeHandler(groups));
  const findShareGroup = shareGroupLookup(groups.shareGroups, services);
  add(shareGroupHeartbeatHandler(findShareGroup), shareGroupDescribeHandler(findShareGroup, services));
  add(describeShareGroupOffsetsHandler(findShareGroup, services, shareGroups));
  add(
    alterShareGroupOffsetsHandler(findShareGroup, services),
    deleteShareGroupOffsetsHandler(findShareGroup, services),
  );
  add(heartbeatHandler(groups), leaveGroupHandler(groups), offsetCommitHandler(groups), offsetFetchHandler(groups));
  add(
    describeGroupsHandler(groups),
    listGroupsHandler(groups),
    deleteGroupsHandler(groups),
    offsetDeleteHandler(groups),
  );
  const handlers = new Map([...table].sort(([a], [b]) => a - b));
  return bypassForOwnRequests(handlers, authorized(handlers, services));
}
