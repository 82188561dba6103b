/** Reads Kafka's authorized operations, which show what the viewer may do without attempting it. */
import { type Cluster, type May, operationsIn, readTopicOperations } from "@chronik/client";
import { describeCluster, describeGroups, errorCodes } from "@chronik/kafka-protocol";

/** Without Describe on the cluster, the broker reports no operation at all. */
export async function clusterOperations(cluster: Cluster): Promise<May> {
  const response = await cluster.request("any", describeCluster, { includeClusterAuthorizedOperations: true });
  return operationsIn(response.clusterAuthorizedOperations);
}

export async function topicOperations(cluster: Cluster, name: string): Promise<May> {
  return (await readTopicOperations(cluster, [name])).get(name)!;
}

/** Any Chronik node reports them, for a group of any type, even if it is not the coordinator. */
export async function groupOperations(cluster: Cluster, groupId: string): Promise<May> {
  const body = { groups: [groupId], includeAuthorizedOperations: true };
  const { errorCode, authorizedOperations } = (await cluster.request("any", describeGroups, body)).groups[0]!;
  return operationsIn(errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED ? 0 : authorizedOperations);
}
