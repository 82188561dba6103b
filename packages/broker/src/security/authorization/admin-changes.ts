import {
  type AnyApi,
  addRaftVoter,
  alterClientQuotas,
  alterConfigs,
  alterPartitionReassignments,
  alterShareGroupOffsets,
  alterUserScramCredentials,
  createAcls,
  createDelegationToken,
  createPartitions,
  createTopics,
  deleteAcls,
  deleteGroups,
  deleteRecords,
  deleteShareGroupOffsets,
  deleteTopics,
  electLeaders,
  incrementalAlterConfigs,
  offsetDelete,
  type RequestOf,
  type ResponseInputOf,
  removeRaftVoter,
  unregisterBroker,
  updateFeatures,
} from "@chronik/kafka-protocol";
import { type AnyOperation, type BackupOutcomeInput, operations } from "@chronik/kafka-protocol/internal";
import { CONFIG_RESOURCE, THROTTLED_RATE_CONFIGS } from "../../config/index.ts";
import { CONFIG_OPERATIONS } from "../../metadata/index.ts";
import { describeAcl } from "./acls.ts";

/** Lists what a request changed, without secrets. */
type Describe<Api extends AnyApi = AnyApi> = (
  request: RequestOf<Api>,
  response: ResponseInputOf<Api>,
) => readonly string[];

interface ItemResult {
  readonly errorCode?: number | undefined;
}

const UNCLEAN_ELECTION = 1;
const RESOURCE_NAMES: Readonly<Record<number, string>> = {
  [CONFIG_RESOURCE.topic]: "topic",
  [CONFIG_RESOURCE.broker]: "node",
  [CONFIG_RESOURCE.brokerLogger]: "logger of node",
  [CONFIG_RESOURCE.clientMetrics]: "client metrics subscription",
  [CONFIG_RESOURCE.group]: "group",
};

const entry = <Api extends AnyApi>(api: Api, describe: Describe<Api>) => [api.key, describe as Describe] as const;

/** Every operation of Chronik's own needs an entry, which is null if it changes nothing. */
const OPERATION_CHANGES: { readonly [Api in AnyOperation as Api["name"]]: Describe<Api> | null } = {
  DescribeHealth: null,
  DescribeQueue: null,
  ListDelayedJobs: null,
  ListUnfinishedJobs: null,
  DescribeOffsetGaps: null,
  // Like acknowledgements, these are part of an application's normal traffic.
  RemoveJobs: null,
  InitializeShareState: null,
  CheckReassignments: null,
  CancelReassignments: (_request, response) => describeMoves({ topics: [] }, response),
  CreateRestorePoint: describeBackupChange,
  RestoreTopic: describeBackupChange,
  DescribeTopicRestore: null,
  RepairBackup: describeBackupChange,
  DiscardDeletedTopics: (_request, { discarded = [] }) => discarded.map(({ topic }) => `deleted topic ${topic}`),
  ConfirmMoves: describeBackupChange,
  ReleaseHolds: describeBackupChange,
  AcknowledgeLosses: (_request, { acknowledged = [] }) =>
    acknowledged.map(({ topic, partition, firstOffset }) => `${topic}-${partition} from offset ${firstOffset}`),
  StartMirror: (_request, { isStarted, settings }) => (isStarted ? [`mirror of ${settings?.sourceClusterId}`] : []),
  DescribeMirror: null,
  PromoteMirror: ({ dryRun, force }, { topics = [] }) =>
    dryRun ? [] : topics.map(({ name }) => `${name}${force ? " (forced)" : ""}`),
  ImportUsers: ({ dryRun }, { users = [] }) =>
    dryRun ? [] : users.filter(({ outcome }) => outcome === "new").map(({ name }) => name!),
  StopMirror: (_request, response) => done([response]).map(() => "the mirror"),
};

/** The admin requests that change a cluster, by API key. */
export const ADMIN_CHANGES: ReadonlyMap<number, Describe> = new Map<number, Describe>([
  entry(createTopics, ({ validateOnly }, { topics }) => (validateOnly ? [] : done(topics).map(({ name }) => name!))),
  entry(deleteTopics, (_request, { responses }) => done(responses).map(({ name, topicId }) => name ?? topicId ?? "")),
  entry(createPartitions, ({ validateOnly, topics }, { results }) => {
    const counts = new Map(topics.map(({ name, count }) => [name, count]));
    return validateOnly ? [] : done(results).map(({ name }) => `${name} to ${counts.get(name!)}`);
  }),
  entry(alterConfigs, describeConfigs),
  entry(incrementalAlterConfigs, describeConfigs),
  entry(createAcls, ({ creations }, { results = [] }) =>
    creations
      .filter((_creation, index) => isDone(results[index]))
      .map(({ resourcePatternType: patternType, ...acl }) => describeAcl({ ...acl, patternType })),
  ),
  entry(deleteAcls, (_request, { filterResults }) =>
    done(filterResults).flatMap(({ matchingAcls = [] }) => matchingAcls.map((acl) => describeAcl(acl as never))),
  ),
  entry(alterPartitionReassignments, describeMoves),
  entry(electLeaders, ({ electionType }, { replicaElectionResults = [] }) => {
    const mark = electionType === UNCLEAN_ELECTION ? " (unclean election)" : "";
    return replicaElectionResults.flatMap(({ topic, partitionResult }) =>
      done(partitionResult).map(({ partitionId }) => `${topic}-${partitionId}${mark}`),
    );
  }),
  entry(deleteRecords, (_request, { topics = [] }) =>
    topics.flatMap(({ name, partitions }) =>
      done(partitions).map(
        ({ partitionIndex, lowWatermark }) => `${name}-${partitionIndex} before offset ${lowWatermark}`,
      ),
    ),
  ),
  entry(deleteGroups, (_request, { results }) => done(results).map(({ groupId }) => groupId!)),
  entry(offsetDelete, ({ groupId }, { topics = [] }) =>
    topics.flatMap(({ name, partitions }) =>
      done(partitions).map(({ partitionIndex }) => `${groupId}: ${name}-${partitionIndex}`),
    ),
  ),
  entry(alterShareGroupOffsets, describeShareResets),
  entry(deleteShareGroupOffsets, ({ groupId }, { responses }) =>
    done(responses).map(({ topicName }) => `${groupId}: ${topicName}`),
  ),
  entry(addRaftVoter, ({ voterId }, response) => done([response]).map(() => `node ${voterId}`)),
  entry(removeRaftVoter, ({ voterId }, response) => done([response]).map(() => `node ${voterId}`)),
  entry(unregisterBroker, ({ brokerId }, response) => done([response]).map(() => `node ${brokerId}`)),
  entry(updateFeatures, ({ validateOnly, featureUpdates }, response) =>
    validateOnly
      ? []
      : done([response]).flatMap(() => featureUpdates.map((one) => `${one.feature} to ${one.maxVersionLevel}`)),
  ),
  entry(alterClientQuotas, describeQuotas),
  // A token's HMAC is its password.
  entry(createDelegationToken, (_request, response) =>
    done([response]).map(({ tokenId, principalType, principalName }) => {
      return `token ${tokenId} of ${principalType}:${principalName}`;
    }),
  ),
  entry(alterUserScramCredentials, ({ deletions }, { results }) => {
    // A request cannot both delete and set the credentials of one user.
    const deleted = new Set(deletions.map(({ name }) => name));
    return done(results).map(({ user }) => describeUserChange(user!, deleted.has(user!)));
  }),
  ...[...operations.values()].flatMap((api) => {
    const describe = OPERATION_CHANGES[api.name as AnyOperation["name"]];
    return describe === null ? [] : [entry(api, describe as Describe)];
  }),
]);

export function describeUserChange(user: string, isDeletion: boolean): string {
  return isDeletion ? `${user} (credentials deleted)` : user;
}

/** Only the backup service knows whether a request is a repetition, and whether a failed one may have taken effect. */
function describeBackupChange(_request: unknown, { change }: BackupOutcomeInput): readonly string[] {
  return change ? [change] : [];
}

function describeConfigs(
  { validateOnly, resources }: RequestOf<typeof alterConfigs>,
  { responses }: ResponseInputOf<typeof alterConfigs>,
): readonly string[] {
  if (validateOnly) return [];
  const idOf = (resource: { readonly resourceType?: number | undefined; readonly resourceName?: string | undefined }) =>
    `${resource.resourceType} ${resource.resourceName}`;
  const changed = new Set(done(responses).map(idOf));
  return resources
    .filter((resource) => changed.has(idOf(resource)))
    .map(({ resourceType, resourceName, configs }) => {
      const isNode = resourceType === CONFIG_RESOURCE.broker;
      // Node configurations can be passwords, even under a mistyped name.
      const isShown = (name: string) => !isNode || Object.hasOwn(THROTTLED_RATE_CONFIGS, name);
      const settings = configs.map((config) => describeSetting(config, isShown(config.name))).join(" ");
      return `${RESOURCE_NAMES[resourceType]} ${resourceName || "(default)"}: ${settings}`;
    });
}

/** Only IncrementalAlterConfigs has operations. A deletion ignores its value. */
function describeSetting(
  { name, value, configOperation = 0 }: { name: string; value: string | null; configOperation?: number },
  isShown: boolean,
): string {
  const operation = CONFIG_OPERATIONS[configOperation];
  if (!isShown) return name;
  if (operation === "delete") return `${name}=`;
  const sign = operation === "append" ? "+" : operation === "subtract" ? "-" : "";
  return `${name}${sign}=${value ?? ""}`;
}

function describeMoves(
  { topics }: Pick<RequestOf<typeof alterPartitionReassignments>, "topics">,
  response: ResponseInputOf<typeof alterPartitionReassignments>,
): readonly string[] {
  const targets = new Map(
    topics.flatMap(({ name, partitions }) => partitions.map((one) => [`${name}-${one.partitionIndex}`, one.replicas])),
  );
  return done([response])
    .flatMap(({ responses = [] }) => responses)
    .flatMap(({ name, partitions }) => done(partitions).map(({ partitionIndex }) => `${name}-${partitionIndex}`))
    .map((partition) => {
      const replicas = targets.get(partition);
      return replicas ? `${partition} to nodes ${replicas.join(",")}` : `${partition} (move canceled)`;
    });
}

function describeShareResets(
  { groupId, topics }: RequestOf<typeof alterShareGroupOffsets>,
  { responses = [] }: ResponseInputOf<typeof alterShareGroupOffsets>,
): readonly string[] {
  const offsets = new Map(
    topics.flatMap(({ topicName, partitions }) =>
      partitions
        // If a partition is listed twice, its last valid offset applies.
        .filter(({ startOffset }) => Number.isSafeInteger(startOffset) && startOffset >= -1)
        .map((one) => [`${topicName}-${one.partitionIndex}`, one.startOffset]),
    ),
  );
  return responses
    .flatMap(({ topicName, partitions }) => done(partitions).map((one) => `${topicName}-${one.partitionIndex}`))
    .map((partition) => `${groupId}: ${partition} to offset ${offsets.get(partition)}`);
}

function describeQuotas(
  { validateOnly, entries }: RequestOf<typeof alterClientQuotas>,
  response: ResponseInputOf<typeof alterClientQuotas>,
): readonly string[] {
  if (validateOnly) return [];
  return entries
    .filter((_entry, index) => isDone(response.entries?.[index]))
    .map(({ entity, ops }) => {
      const names = entity.map(({ entityType, entityName }) => `${entityType} ${entityName ?? "(default)"}`);
      return `${names.join(", ")}: ${ops.map(({ key, value, remove }) => `${key}=${remove ? "" : value}`).join(" ")}`;
    });
}

function done<Item extends ItemResult>(items: readonly Item[] | null | undefined): readonly Item[] {
  return (items ?? []).filter(isDone);
}

function isDone(result: ItemResult | undefined): boolean {
  return result !== undefined && !result.errorCode;
}
