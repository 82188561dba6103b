import { errorCodes, offsetFetch, type RequestOf, type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import { parseRedriveGroupId } from "@chronik/kafka-protocol/internal";
import { mapConcurrently } from "../../map-concurrently.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import type { CommittedOffset } from "../group-metadata.ts";
import { pastGaps, rewound } from "../lost-offsets.ts";
import type { FetchedTopic } from "../offset-messages.ts";

type Request = RequestOf<typeof offsetFetch>;
type GroupResponse = ElementOf<ResponseInputOf<typeof offsetFetch>["groups"]>;
type PartitionResponse = ElementOf<ElementOf<GroupResponse["topics"]>["partitions"]>;

/** One group's part of a request, independent of the version. */
interface Wanted {
  readonly groupId: string;
  /** Null for all committed offsets of the group. */
  readonly topics: readonly WantedTopic[] | null;
  readonly byId: boolean;
  readonly requireStable: boolean;
  /** Whether the client knows UNSTABLE_OFFSET_COMMIT. */
  readonly knowsUnstable: boolean;
  /** See `FetchOffsetsRequest`. */
  readonly member?: { readonly memberId: string; readonly memberEpoch: number } | undefined;
}

interface WantedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitionIndexes: readonly number[];
}

/**
 * OffsetFetch (key 9).
 *
 * Behavior: returns a group's committed offsets, or -1 if there is none. Offsets of a deleted topic with the same name
 * are ignored. With `requireStable`, the response waits for in-flight commits, and a partition with an offset in an
 * open transaction gets UNSTABLE_OFFSET_COMMIT (KIP-447), which consumers retry. An offset beyond the point at which
 * its partition has since lost records is rewound to that point (ADR 51). While a topic is restored with its groups, a
 * partition without an offset gets UNSTABLE_OFFSET_COMMIT too, or the consumer would apply `auto.offset.reset` just
 * before its offset returns. Versions before 7 lack that error, and get COORDINATOR_LOAD_IN_PROGRESS instead.
 *
 * Version notes: v2 adds null topics for all offsets, and a top-level error, which v1 repeats for each partition. v8
 * batches groups (KIP-709). v9 adds the member id and epoch of the consumer protocol (KIP-848). v10 adds topic ids and
 * UNKNOWN_TOPIC_ID, and omits deleted topics from a request for all offsets.
 */
export function offsetFetchHandler(groups: GroupCoordinator): Handler<typeof offsetFetch> {
  const fetch = (
    request: Request,
    apiVersion: number,
    respond: (response: ResponseInputOf<typeof offsetFetch>) => void,
  ) => {
    if (apiVersion >= 8) {
      return fetchAll(groups, wantedGroups(request, apiVersion), (responses) => respond({ groups: responses }));
    }
    const topics = request.topics?.map((topic) => ({ ...topic, topicId: ZERO_UUID })) ?? null;
    const { groupId, requireStable } = request;
    const wanted = { groupId, topics, byId: false, requireStable, knowsUnstable: apiVersion >= 7 };
    fetchOne(groups, wanted, ({ topics: fetched, errorCode }) => {
      const failed = apiVersion < 2 && errorCode !== errorCodes.NONE;
      respond({ errorCode, topics: failed ? everyPartition(request, errorCode!) : fetched });
    });
  };
  // A coordinator whose metadata lags behind a loss would send the consumer past the new records.
  // One that cannot reach the quorum responds anyway, so that can still happen if it was cut off before the loss.
  return handler(offsetFetch, (request, { apiVersion }, respond) =>
    groups.syncMetadata(() => fetch(request, apiVersion, respond)),
  );
}

function wantedGroups({ groups, requireStable }: Request, apiVersion: number): Wanted[] {
  return groups.map(({ groupId, topics, memberId, memberEpoch }) => {
    const member = memberId === null || memberEpoch < 0 ? undefined : { memberId, memberEpoch };
    return { groupId, topics, byId: apiVersion >= 10, requireStable, knowsUnstable: true, member };
  });
}

function fetchAll(
  groups: GroupCoordinator,
  wanted: readonly Wanted[],
  done: (responses: readonly GroupResponse[]) => void,
): void {
  mapConcurrently(
    wanted,
    (one, onResponse: (response: GroupResponse) => void) => fetchOne(groups, one, onResponse),
    done,
  );
}

function fetchOne(groups: GroupCoordinator, wanted: Wanted, done: (response: GroupResponse) => void): void {
  const { groupId, requireStable, byId, member } = wanted;
  const named = wanted.topics?.map((topic) => (byId ? groups.topics.nameOf(topic.topicId) : topic.name));
  const known = wanted.topics?.flatMap(({ partitionIndexes }, i) => {
    const name = named?.[i];
    return name === undefined ? [] : [{ topic: name, partitions: partitionIndexes }];
  });
  groups.fetchOffsets({ groupId, topics: known ?? null, requireStable, member }, ({ errorCode, topics }) => {
    if (errorCode !== errorCodes.NONE) return done({ groupId, errorCode });
    const fetched = topics.flatMap((topic) =>
      topicResponse(groups, topic, { groupId, byId, all: wanted.topics === null }),
    );
    const isUnstable = (each: PartitionResponse) => each.errorCode === errorCodes.UNSTABLE_OFFSET_COMMIT;
    if (!wanted.knowsUnstable && fetched.some(({ partitions }) => partitions.some(isUnstable))) {
      return done({ groupId, errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS });
    }
    const unknown = wanted.topics?.filter((_, i) => named?.[i] === undefined).map(unknownTopic) ?? [];
    done({ groupId, errorCode, topics: [...fetched, ...unknown] });
  });
}

function topicResponse(
  groups: GroupCoordinator,
  fetched: FetchedTopic,
  of: { groupId: string; byId: boolean; all: boolean },
) {
  const topicId = groups.topics.idOf(fetched.topic);
  if (of.byId && topicId === undefined) return [];
  const mayReturn = !of.all && groups.topics.isRestoring?.(fetched.topic) === true;
  const current = fetched.partitions.map(({ partition, committed, isUnstable }) => {
    if (committed === undefined || !isOfTopic(committed, topicId))
      return { partition, committed: undefined, isUnstable: isUnstable || mayReturn };
    const image = groups.topics.lossesOf?.(fetched.topic, partition) ?? {};
    const valid = rewound(committed, image);
    // The metadata of a redrive group is relative to its offset.
    const isMovable = image.restoreGaps !== undefined && parseRedriveGroupId(of.groupId) === null;
    return { partition, committed: isMovable ? pastGaps(valid, image) : valid, isUnstable };
  });
  // A request for all offsets omits partitions that have none.
  const shown = of.all ? current.filter(({ committed, isUnstable }) => isUnstable || committed !== undefined) : current;
  if (of.all && shown.length === 0) return [];
  const partitions = shown.map(({ partition, committed, isUnstable }) =>
    isUnstable
      ? failedPartition(partition, errorCodes.UNSTABLE_OFFSET_COMMIT)
      : partitionResponse(partition, committed),
  );
  return [{ name: fetched.topic, topicId: topicId ?? ZERO_UUID, partitions }];
}

/** If either id is unknown, the name decides. */
function isOfTopic(committed: CommittedOffset, topicId: string | undefined): boolean {
  if (committed.topicId === ZERO_UUID || topicId === undefined) return true;
  return committed.topicId === topicId;
}

function partitionResponse(partitionIndex: number, committed: CommittedOffset | undefined): PartitionResponse {
  return {
    partitionIndex,
    committedOffset: committed?.offset ?? -1,
    committedLeaderEpoch: committed?.leaderEpoch ?? -1,
    metadata: committed?.metadata ?? "",
    errorCode: errorCodes.NONE,
  };
}

function unknownTopic({ name, topicId, partitionIndexes }: WantedTopic) {
  return { name, topicId, partitions: partitionIndexes.map((i) => failedPartition(i, errorCodes.UNKNOWN_TOPIC_ID)) };
}

function everyPartition({ topics }: Request, errorCode: number) {
  return (topics ?? []).map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((i) => failedPartition(i, errorCode)),
  }));
}

function failedPartition(partitionIndex: number, errorCode: number): PartitionResponse {
  return { ...partitionResponse(partitionIndex, undefined), errorCode };
}
