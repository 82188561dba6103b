import { type AnyApi, errorCodes } from "@chronik/kafka-protocol";
import type { ClientSettings } from "./client-settings.ts";

/**
 * The operation that each API requires, worded to precede a resource such as "topic orders". Brokers do not report it.
 */
const OPERATIONS: Readonly<Record<string, string>> = {
  AddRaftVoter: "alter",
  AlterPartitionReassignments: "alter",
  AlterClientQuotas: "alter the configurations of",
  AlterUserScramCredentials: "alter",
  CreateAcls: "alter",
  CreatePartitions: "alter",
  CreateTopics: "create",
  DeleteAcls: "alter",
  DeleteGroups: "delete",
  DeleteRecords: "delete records of",
  DeleteTopics: "delete",
  DescribeClientQuotas: "describe the configurations of",
  DescribeConfigs: "describe the configurations of",
  DescribeProducers: "read",
  ElectLeaders: "alter",
  Fetch: "read",
  Heartbeat: "read",
  IncrementalAlterConfigs: "alter the configurations of",
  InitProducerId: "write to any topic of",
  JoinGroup: "read",
  OffsetCommit: "read",
  Produce: "write to",
  RemoveRaftVoter: "alter",
  SyncGroup: "read",
  UnregisterBroker: "alter",
};
const DEFAULT_OPERATION = "describe";

/**
 * Describes an authorization failure. Returns null for any other error.
 *
 * @param what The resource, such as `topic orders`.
 */
export function denial({ name }: AnyApi, what: string, errorCode: number, settings: ClientSettings): string | null {
  // A consumer protocol group is hidden from clients that may not describe all of its topics.
  const isOfTopics = name === "ConsumerGroupDescribe" && errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
  const resource = isOfTopics ? `all topics of ${what}` : resourceOf(errorCode, what);
  if (resource === null) return null;
  return `authorization failed: ${principalOf(settings)} may not ${OPERATIONS[name] ?? DEFAULT_OPERATION} ${resource}`;
}

function resourceOf(errorCode: number, what: string): string | null {
  if (errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return "the cluster";
  if (errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED || errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) {
    return what;
  }
  return null;
}

function principalOf({ sasl, tls }: ClientSettings): string {
  const principal = sasl === null && !tls?.presentsCertificate ? "User:ANONYMOUS" : sasl?.principal;
  return principal ?? "this client";
}
