import { offsetCommit } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { type Commit, commitValidOffsets } from "./offsets-to-commit.ts";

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
    const commit: Commit = (offsets, done) => {
      const { generationIdOrMemberEpoch: generationId, retentionTimeMs: retentionMs } = request;
      const knowsGroupIdNotFound = apiVersion >= 9;
      groups.commitOffsets({ ...request, generationId, retentionMs, knowsGroupIdNotFound, offsets }, done);
    };
    const options = { names: groups.topics, byId: apiVersion >= 10, commit };
    commitValidOffsets(request.topics, options, (topics) => respond({ topics }));
  });
}
