/** Reads Kafka's authorized operations, which show what the viewer may do without attempting it. */
import { ACL_OPERATIONS, type AclOperation, type Cluster } from "@chronik/client";
import { describeCluster, describeGroups, errorCodes, metadata } from "@chronik/kafka-protocol";

/** Returns false only if the viewer is known to lack the permission. */
export type May = (operation: AclOperation) => boolean;

const NOTHING: May = () => false;

/** Without Describe on the cluster, the broker reports no operation at all. */
export async function clusterOperations(cluster: Cluster): Promise<May> {
  const response = await cluster.request("any", describeCluster, { includeClusterAuthorizedOperations: true });
  return operationsIn(response.clusterAuthorizedOperations);
}

export async function topicOperations(cluster: Cluster, name: string): Promise<May> {
  const body = { topics: [{ name }], allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true };
  const { errorCode, topicAuthorizedOperations } = (await cluster.request("any", metadata, body)).topics[0]!;
  return errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? NOTHING : operationsIn(topicAuthorizedOperations);
}

/** Any Chronik node reports them, for a group of any type, even if it is not the coordinator. */
export async function groupOperations(cluster: Cluster, groupId: string): Promise<May> {
  const body = { groups: [groupId], includeAuthorizedOperations: true };
  const { errorCode, authorizedOperations } = (await cluster.request("any", describeGroups, body)).groups[0]!;
  return errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED ? NOTHING : operationsIn(authorizedOperations);
}

/** @param bits Negative if the broker has not reported them, as for a topic that does not exist. */
function operationsIn(bits: number): May {
  return (operation) => !(bits >= 0 && (bits & (1 << ACL_OPERATIONS[operation])) === 0);
}
