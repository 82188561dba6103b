import { describeCluster, errorCodes } from "@chronik/kafka-protocol";
import type { Overview } from "../../api.ts";
import type { ApiRequest } from "./api-request.ts";
import { isOffline, isUnderReplicated } from "./described-topic.ts";
import { findUnderMinIsr } from "./under-min-isr.ts";

const CONTROLLER_UNKNOWN = -1;

/** `GET overview`, limited to what the viewer may describe. */
export async function readOverview({ cluster, facts, minIsr }: ApiRequest): Promise<Overview> {
  const [described, { topics }] = await Promise.all([
    cluster.request("any", describeCluster, { includeFencedBrokers: true }),
    cluster.describe(null),
  ]);
  if (described.errorCode !== errorCodes.NONE) {
    throw cluster.responseError(describeCluster, "the cluster", described.errorCode, described.errorMessage);
  }
  const seen = topics.filter(({ errorCode }) => errorCode === errorCodes.NONE);
  const partitions = seen.flatMap((topic) => topic.partitions);
  const leaders = countOf(partitions.map(({ leaderId }) => leaderId));
  const replicas = countOf(partitions.flatMap(({ replicaNodes }) => replicaNodes));
  const { controllerId, clusterId, brokers } = described;
  return {
    clusterId,
    controller: controllerId === CONTROLLER_UNKNOWN ? null : controllerId,
    nodes: brokers
      .map(({ brokerId: nodeId, host, port, rack, isFenced }) => ({
        nodeId,
        host,
        port,
        rack,
        state: stateOf(nodeId, isFenced, facts),
        leaderCount: leaders.get(nodeId) ?? 0,
        replicaCount: replicas.get(nodeId) ?? 0,
      }))
      .sort((a, b) => a.nodeId - b.nodeId),
    topicCount: seen.length,
    internalTopicCount: seen.filter(({ isInternal }) => isInternal).length,
    partitions: {
      total: partitions.length,
      inSync: partitions.filter((each) => !isUnderReplicated(each) && !isOffline(each)).length,
      underReplicated: partitions.filter(isUnderReplicated).length,
      underMinIsr: (await findUnderMinIsr({ cluster, facts, minIsr }, seen)).size,
      offline: partitions.filter(isOffline).length,
    },
    rates: facts.rates,
    clusterThroughput: facts.clusterThroughput,
    ...(facts.readOnlyTopics && { hasMirror: true }),
  };
}

function stateOf(nodeId: number, isFenced: boolean, facts: ApiRequest["facts"]): Overview["nodes"][number]["state"] {
  if (facts.stalledNodes.includes(nodeId)) return "diskStalled";
  if (facts.fullNodes.includes(nodeId)) return "diskFull";
  return isFenced ? "fenced" : "online";
}

function countOf(ids: readonly number[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const id of ids) counts.set(id, (counts.get(id) ?? 0) + 1);
  return counts;
}
