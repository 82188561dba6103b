import {
  ClientError,
  type Cluster,
  comparePartitions,
  consumedTopics,
  findGroup,
  findGroups,
  type GroupMemberView,
  type GroupPositions,
  type GroupState,
  hasNoOffsetsTopic,
  hasOfflineGroups,
  keyOf,
  ownersOf,
  type PartitionLag,
  readConfigs,
  readLags,
  readOffsetGaps,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { DEAD_LETTER_TOPIC } from "@chronik/kafka-protocol/internal";
import type { GroupDeliveries, GroupDetails, GroupList } from "../../api.ts";
import { type ApiRequest, pageIn, paginate, RequestError } from "./api-request.ts";
import { isDenial } from "./failure.ts";
import { lookUpOffsets } from "./offsets.ts";

const GROUPS_MAX = 100;
const OFFSETS_MAX = 1000;

/** `GET groups` */
export async function listAllGroups({ cluster, query }: ApiRequest): Promise<GroupList> {
  const page = pageIn(query, GROUPS_MAX);
  const search = (query.get("search") ?? "").toLowerCase();
  const groups = (await findGroups(cluster)).filter(({ groupId }) => groupId.toLowerCase().includes(search));
  const shown = paginate(groups, page).map(({ groupId, groupType, groupState }) => {
    return { groupId, type: groupType, state: groupState };
  });
  return { total: groups.length, groups: shown, ...((await hasOfflineGroups(cluster)) && { isIncomplete: true }) };
}

/** `GET groups/<id>` */
export async function readGroup({ cluster, query }: ApiRequest, [groupId]: readonly string[]): Promise<GroupDetails> {
  const page = pageIn(query, OFFSETS_MAX);
  const group = await findExistingGroup(cluster, groupId!);
  const { coordinator, type, state, members } = group;
  const hidden = await findHiddenTopics(cluster, members);
  const owners = ownersOf(group);
  const offsets = (await lagsOf(cluster, group)).map((each) => {
    return { ...each, memberId: owners.get(keyOf(each)) ?? null };
  });
  const lags = offsets.flatMap(({ lag }) => lag ?? []);
  return {
    groupId: groupId!,
    type,
    state,
    coordinator,
    offsetCount: offsets.length,
    totalLag: lags.length === 0 ? null : String(lags.reduce((sum, lag) => sum + lag, 0)),
    ...(offsets.some(({ lag, end }) => lag === null && end === null) && { isLagPartial: true }),
    members: members.map(({ member, client, host, protocol, partitions }) => ({
      memberId: member,
      clientId: client,
      host,
      protocol,
      assignment: [...Map.groupBy(partitions, ({ topic }) => topic)]
        .filter(([topic]) => !hidden.has(topic))
        .map(([topic, own]) => {
          return { topic, partitions: own.map(({ partition }) => partition).sort((a, b) => a - b) };
        }),
    })),
    offsets: paginate(offsets, page).map(({ committed: offset, end, lag, ...each }) => {
      return {
        ...each,
        committed: offset?.toString() ?? null,
        end: end?.toString() ?? null,
        lag: lag?.toString() ?? null,
      };
    }),
  };
}

/** `GET groups/<id>/deliveries` */
export async function readDeliveries(request: ApiRequest, [groupId]: readonly string[]): Promise<GroupDeliveries> {
  // The counts bypass ACLs, so they are limited to the partitions whose offsets the coordinator shows to this viewer.
  const { type, committed } = await findExistingGroup(request.cluster, groupId!);
  if (type !== "share") throw new RequestError(404, `group ${groupId!.slice(0, 200)} is not a share group`);
  const visible = new Set(committed.map(keyOf));
  const [{ partitions, missingNodes }, deadLetterTopic] = await Promise.all([
    request.readDeliveryCounts(groupId!),
    readDeadLetterTopic(request.cluster, groupId!),
  ]);
  return {
    deadLetterTopic,
    missingNodes,
    partitions: partitions.filter((each) => visible.has(keyOf(each))).sort(comparePartitions),
  };
}

async function readDeadLetterTopic(cluster: Cluster, name: string): Promise<string | null> {
  try {
    const configs = await readConfigs(cluster, { type: "group", name });
    return configs.find((each) => each.name === DEAD_LETTER_TOPIC)?.value || null;
  } catch (error) {
    if (error instanceof ClientError && isDenial(error)) return null;
    throw error;
  }
}

async function findExistingGroup(cluster: Cluster, groupId: string): Promise<GroupState> {
  const group = (await hasNoOffsetsTopic(cluster)) ? null : await findGroup(cluster, groupId);
  if (group?.exists) return group;
  throw new RequestError(404, `there is no group ${groupId.slice(0, 200)}`);
}

/** Returns the assigned topics that the viewer may not describe. DescribeGroups does not filter assignments. */
async function findHiddenTopics(cluster: Cluster, members: readonly GroupMemberView[]): Promise<Set<string>> {
  const hidden = new Set(members.flatMap(({ partitions }) => partitions.map(({ topic }) => topic)));
  if (hidden.size === 0) return hidden;
  for (const { name, errorCode } of (await cluster.describe([...hidden])).topics) {
    if (errorCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED) hidden.delete(name!);
  }
  return hidden;
}

async function lagsOf(cluster: Cluster, group: GroupPositions): Promise<PartitionLag[]> {
  const { topics } = await cluster.describe(consumedTopics(group));
  const led = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, leaderId }) => ({ topic: name!, partition: partitionIndex, leaderId })),
  );
  const [lags] = await readLags(
    [group],
    led,
    async (wanted, timestamp) => {
      const found = await lookUpOffsets(cluster, wanted, { timestamp });
      return new Map(Array.from(found, ([key, { offset }]) => [key, offset]));
    },
    (consumed) => readOffsetGaps(cluster, consumed),
  );
  return lags!;
}
