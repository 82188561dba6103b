import { offsetCommit } from "@chronik/kafka-protocol";
import type { GroupCoordinator } from "../coordinator/groups/group-coordinator.ts";
import { type Handler, handler } from "./handler.ts";
import { errorsIn, offsetsIn, verdictsOf } from "./offsets-to-commit.ts";

/**
 * OffsetCommit (key 8).
 *
 * Behavior: responds when the offsets are committed to `__consumer_offsets`. Unknown partitions are rejected
 * individually; the others are committed together. A consumer that does not use group management commits with
 * generation -1.
 *
 * Version notes: up to v4 a client can set the retention time. v6 adds the leader epoch (KIP-320), v7 static members
 * (KIP-345). An unknown group is GROUP_ID_NOT_FOUND from v9 on and ILLEGAL_GENERATION before. v10 adds topic ids and
 * UNKNOWN_TOPIC_ID (KIP-848).
 */
export function offsetCommitHandler(groups: GroupCoordinator): Handler<typeof offsetCommit> {
  return handler(offsetCommit, (request, { apiVersion }, respond) => {
    const nameOf = (topic: { name: string; topicId: string }) =>
      apiVersion >= 10 ? groups.topics.nameOf(topic.topicId) : topic.name;
    const verdicts = request.topics.map((topic) => verdictsOf(groups.topics, nameOf(topic), topic.partitions));
    const offsets = offsetsIn(verdicts);
    const commit = {
      ...request,
      generationId: request.generationIdOrMemberEpoch,
      retentionMs: request.retentionTimeMs,
      knowsGroupIdNotFound: apiVersion >= 9,
      offsets,
    };
    if (offsets.length === 0) finish([]);
    else groups.commitOffsets(commit, finish);

    function finish(committed: readonly number[]): void {
      const errors = errorsIn(verdicts, committed);
      const topics = request.topics.map(({ name, topicId, partitions }, t) => ({
        name,
        topicId,
        partitions: partitions.map(({ partitionIndex }, p) => ({
          partitionIndex,
          errorCode: errors[t]![p]!,
        })),
      }));
      respond({ topics });
    }
  });
}
