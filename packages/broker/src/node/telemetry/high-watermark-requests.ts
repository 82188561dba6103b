/** The peer request with which monitoring gets the start and end offsets of partitions that another node leads. */

import { array, int32, int64, uuid } from "@chronik/kafka-protocol";
import type { PartitionKey } from "@chronik/wal";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../../peers/index.ts";
import type { Address, PeerNetwork } from "../../ports.ts";

/** The range of a partition's readable records. */
export interface LogOffsets {
  readonly highWatermark: number;
  /** Undefined if the leader runs a version that does not report it. Such versions skip the tagged field. */
  readonly logStartOffset: number | undefined;
}

const UNKNOWN = -1;

const HIGH_WATERMARKS = peerRequest(
  "highWatermarks",
  peerMessage("HighWatermarksRequest", {
    topics: array({ of: { topicId: uuid(), partitions: array({ of: int32() }) } }),
  }),
  peerMessage("HighWatermarksResponse", {
    topics: array({
      of: {
        topicId: uuid(),
        partitions: array({
          of: { partition: int32(), highWatermark: int64(), logStartOffset: int64({ tag: 0, default: UNKNOWN }) },
        }),
      },
    }),
  }),
);

/**
 * Calls `done` with the offsets of the partitions that the node leads, or with none if the request failed.
 *
 * @param partitions Those of the same topic must be adjacent.
 */
export function requestHighWatermarks(
  network: Pick<PeerNetwork, "ask">,
  address: Address,
  partitions: readonly PartitionKey[],
  done: (found: readonly (readonly [PartitionKey, LogOffsets])[]) => void,
): void {
  const topics: { readonly topicId: string; readonly partitions: number[] }[] = [];
  for (const { topicId, partition } of partitions) {
    const last = topics.at(-1);
    if (last?.topicId === topicId) last.partitions.push(partition);
    else topics.push({ topicId, partitions: [partition] });
  }
  sendPeerRequest(HIGH_WATERMARKS, { network }, address, { topics }, (response) => {
    const found: [PartitionKey, LogOffsets][] = [];
    for (const { topicId, partitions } of response instanceof Error ? [] : response.topics) {
      for (const { partition, highWatermark, logStartOffset: start } of partitions) {
        const logStartOffset = start === UNKNOWN ? undefined : start;
        found.push([
          { topicId, partition },
          { highWatermark, logStartOffset },
        ]);
      }
    }
    done(found);
  });
}

/** @param offsetsOf Returns undefined for a partition that this node does not lead, which is then omitted. */
export function highWatermarksHandler(
  offsetsOf: (topicId: string, partition: number) => LogOffsets | undefined,
): PeerHandler {
  return peerHandler(HIGH_WATERMARKS, {
    handle: (request, respond) => {
      const topics = request.topics.map(({ topicId, partitions }) => ({
        topicId,
        partitions: partitions.flatMap((partition) => {
          const known = offsetsOf(topicId, partition);
          return known === undefined
            ? []
            : [{ partition, highWatermark: known.highWatermark, logStartOffset: known.logStartOffset ?? UNKNOWN }];
        }),
      }));
      respond({ topics });
    },
  });
}
