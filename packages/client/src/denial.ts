import { type AnyApi, errorCodes } from "@chronik/kafka-protocol";
import type { ClientSettings } from "./client-settings.ts";

/**
 * The operation that each API requires, worded to precede a resource such as "topic orders". Brokers do not report it.
 */
const OPERATIONS: Readonly<Record<string, string>> = {
  AcknowledgeLosses: "alter",
  AddRaftVoter: "alter",
  AlterPartitionReassignments: "alter",
  AlterShareGroupOffsets: "read",
  AlterClientQuotas: "alter the configurations of",
  AlterUserScramCredentials: "alter",
  CancelReassignments: "alter",
  CheckReassignments: "alter",
  CreateAcls: "alter",
  CreatePartitions: "alter",
  ConfirmMoves: "alter",
  CreateRestorePoint: "alter",
  CreateTopics: "create",
  DeleteAcls: "alter",
  DiscardDeletedTopics: "alter",
  DeleteGroups: "delete",
  DeleteRecords: "delete records of",
  DeleteShareGroupOffsets: "delete the offsets of",
  DeleteTopics: "delete",
  DescribeClientQuotas: "describe the configurations of",
  DescribeConfigs: "describe the configurations of",
  DescribeProducers: "read",
  DescribeTopicRestore: "alter",
  ElectLeaders: "alter",
  Fetch: "read",
  Heartbeat: "read",
  ImportUsers: "alter",
  IncrementalAlterConfigs: "alter the configurations of",
  InitProducerId: "write to any topic of",
  InitializeShareState: "read",
  JoinGroup: "read",
  OffsetCommit: "read",
  OffsetDelete: "delete the offsets of",
  Produce: "write to",
  PromoteMirror: "alter",
  ReleaseHolds: "alter",
  RemoveJobs: "read",
  RemoveRaftVoter: "alter",
  RepairBackup: "alter",
  RestoreTopic: "alter",
  ShareAcknowledge: "read",
  ShareFetch: "read",
  ShareGroupHeartbeat: "read",
  StartMirror: "alter",
  StopMirror: "alter",
  SyncGroup: "read",
  UnregisterBroker: "alter",
  UpdateFeatures: "alter",
  WriteTxnMarkers: "alter",
};
const DEFAULT_OPERATION = "describe";
const RESOURCE_DENIALS: readonly number[] = [
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  errorCodes.TOPIC_AUTHORIZATION_FAILED,
  errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
];

/**
 * Describes an authorization failure. Returns null for any other error.
 *
 * @param what The resource, such as `topic orders`.
 */
export function denial({ name }: AnyApi, what: string, errorCode: number, settings: ClientSettings): string | null {
  // A consumer protocol group or share group is hidden from clients that may not describe all of its topics.
  const hidesGroup = name === "ConsumerGroupDescribe" || name === "ShareGroupDescribe";
  const isOfTopics = hidesGroup && errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
  const resource = isOfTopics ? `all topics of ${what}` : resourceOf(errorCode, what);
  if (resource === null) return null;
  const isFencing = name === "InitProducerId" && errorCode === errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  const operation = isFencing ? "write to" : (OPERATIONS[name] ?? DEFAULT_OPERATION);
  return `authorization failed: ${principalOf(settings)} may not ${operation} ${resource}`;
}

function resourceOf(errorCode: number, what: string): string | null {
  if (errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return "the cluster";
  return RESOURCE_DENIALS.includes(errorCode) ? what : null;
}

function principalOf({ sasl, tls }: ClientSettings): string {
  const principal = sasl === null && !tls?.presentsCertificate ? "User:ANONYMOUS" : sasl?.principal;
  return principal ?? "this client";
}
