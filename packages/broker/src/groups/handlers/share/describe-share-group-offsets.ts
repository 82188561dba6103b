import {
  describeShareGroupOffsets,
  errorCodes,
  type RequestOf,
  type ResponseInputOf,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import type { OffsetGap } from "@chronik/kafka-protocol/internal";
import type { PartitionKey } from "@chronik/wal";
import { mapConcurrently } from "../../../map-concurrently.ts";
import type { Services } from "../../../requests/index.ts";
import { type ElementOf, type Handler, handler } from "../../../requests/index.ts";
import type { ShareStateStore, ShareStateSummary } from "../../../share/index.ts";
import { shareLag, withoutLostRecords } from "../../../share/index.ts";
import { partitionsOf, topicPartitionsOf } from "../../consumer/owned-partitions.ts";
import { GroupFailure } from "../../share/share-messages.ts";
import { type FindShareGroup, outcomeOf } from "./share-group-lookup.ts";

type WantedGroup = ElementOf<RequestOf<typeof describeShareGroupOffsets>["groups"]>;
type GroupResult = ElementOf<ResponseInputOf<typeof describeShareGroupOffsets>["groups"]>;
type Summary = ShareStateSummary | null | number;

/** Returns undefined if the partition's leader is unknown or did not respond. */
export type EndOffsetOf = (key: PartitionKey) => number | undefined;

export interface ShareOffsetSources {
  readonly store: Pick<ShareStateStore, "summarize">;
  /** Gets the high watermarks of partitions from their leaders. */
  endOffsets(keys: readonly PartitionKey[], done: (endOffsetOf: EndOffsetOf) => void): void;
}

/**
 * DescribeShareGroupOffsets (key 90, KIP-932).
 *
 * Behavior: returns the start offsets of the given partitions, or of all of the group's partitions. An unknown group,
 * topic or partition is not an error, but has the start offset -1. A partition whose state is lost has the start offset
 * 0, from which it will be delivered.
 *
 * Version notes: v1 adds the lag, which is the number of offsets that are neither acknowledged nor archived.
 */
export function describeShareGroupOffsetsHandler(
  find: FindShareGroup,
  { image }: Pick<Services, "image">,
  sources: ShareOffsetSources,
): Handler<typeof describeShareGroupOffsets> {
  return handler(describeShareGroupOffsets, (request, _context, respond) => {
    mapConcurrently(request.groups, describeGroup, (groups) => respond({ groups }));
  });

  function describeGroup({ groupId, topics }: WantedGroup, done: (result: GroupResult) => void): void {
    const group = find(groupId);
    const isFailure = group instanceof GroupFailure;
    if (isFailure && group.errorCode !== errorCodes.GROUP_ID_NOT_FOUND) return done({ groupId, ...group });
    const initialized = isFailure ? new Map<string, Set<number>>() : group.summary.partitions;
    const wanted =
      topics?.map((topic) => ({ ...topic, topicId: image().topicIdByName.get(topic.topicName) ?? ZERO_UUID })) ??
      topicPartitionsOf(initialized).flatMap((topic) => {
        const topicName = image().topics.get(topic.topicId)?.name;
        return topicName === undefined ? [] : [{ ...topic, topicName }];
      });
    // Each partition is read once, however often the request names it.
    const keys = topicPartitionsOf(partitionsOf(wanted)).flatMap(({ topicId, partitions }) =>
      partitions
        .filter((one) => initialized.get(topicId)?.has(one))
        .map((partition) => ({ groupId, topicId, partition })),
    );
    const summarize = (key: (typeof keys)[number], found: (summary: Summary) => void) =>
      sources.store.summarize(key, (stored) =>
        found(stored === null || typeof stored === "number" ? stored : withoutLostRecords(stored, key, image())),
      );
    mapConcurrently(keys, summarize, (summaries) => {
      sources.endOffsets(keys, (endOffsetOf) => {
        const known = new Map(
          keys.map((key, i) => {
            const gaps = image().topics.get(key.topicId)?.partitions[key.partition]?.restoreGaps;
            return [`${key.topicId} ${key.partition}`, position(summaries[i] ?? null, endOffsetOf(key), gaps)];
          }),
        );
        const described = wanted.map(({ topicName, topicId, partitions }) => ({
          topicName,
          topicId,
          partitions: partitions.map((one) => ({
            partitionIndex: one,
            ...(known.get(`${topicId} ${one}`) ?? UNKNOWN),
          })),
        }));
        done({ groupId, topics: described });
      });
    });
  }
}

const UNKNOWN = { startOffset: -1, leaderEpoch: 0, lag: -1 };

/** What the group coordinator replaces lost state with. */
const RESTORED: ShareStateSummary = { stateEpoch: 0, leaderEpoch: 0, startOffset: 0, deliveryCompleteCount: 0 };

function position(stored: Summary, endOffset: number | undefined, gaps: readonly OffsetGap[] | undefined) {
  const summary = stored ?? RESTORED;
  if (typeof summary === "number") return { ...UNKNOWN, ...outcomeOf(summary) };
  const leaderEpoch = Math.max(0, summary.leaderEpoch);
  return { startOffset: summary.startOffset, leaderEpoch, lag: shareLag(summary, endOffset, gaps) };
}
