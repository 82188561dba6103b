import { errorCodes, txnOffsetCommit } from "@chronik/kafka-protocol";
import type { GroupCoordinator } from "../coordinator/groups/group-coordinator.ts";
import { type Handler, handler } from "./handler.ts";
import { errorsIn, offsetsIn, verdictsOf } from "./offsets-to-commit.ts";

const TOPIC_ID_VERSION = 6;

/**
 * TxnOffsetCommit (key 28).
 *
 * Behavior: responds when the offsets are in `__consumer_offsets`. They take effect when the transaction commits; until
 * then an OffsetFetch that requires stable offsets gets UNSTABLE_OFFSET_COMMIT. As in OffsetCommit, unknown partitions
 * are rejected individually.
 *
 * Version notes: v2 adds the leader epoch (KIP-320). v3 adds the member, which is validated as in OffsetCommit
 * (KIP-447); before that, any producer may commit. v4 adds TRANSACTION_ABORTABLE. From v5 on no AddOffsetsToTxn is
 * needed first (KIP-890). v6 adds topic ids (KIP-1319).
 */
export function txnOffsetCommitHandler(groups: GroupCoordinator): Handler<typeof txnOffsetCommit> {
  return handler(txnOffsetCommit, (request, { apiVersion }, respond) => {
    const nameOf = (topic: { name: string; topicId: string }) =>
      apiVersion >= TOPIC_ID_VERSION ? groups.topics.nameOf(topic.topicId) : topic.name;
    const verdicts = request.topics.map((topic) => verdictsOf(groups.topics, nameOf(topic), topic.partitions));
    const offsets = offsetsIn(verdicts);
    const finish = (committed: readonly number[]) => {
      const errors = errorsIn(verdicts, committed);
      const topics = request.topics.map(({ name, topicId, partitions }, t) => ({
        name,
        topicId,
        partitions: partitions.map(({ partitionIndex }, p) => ({
          partitionIndex,
          errorCode: knownError(errors[t]![p]!, apiVersion),
        })),
      }));
      respond({ topics });
    };
    if (offsets.length === 0) finish([]);
    else groups.commitInTransaction({ ...request, transactionVersion: apiVersion >= 5 ? 2 : 0, offsets }, finish);
  });
}

/** Maps an error to one that clients of this version can handle. */
function knownError(error: number, apiVersion: number): number {
  if (error === errorCodes.TRANSACTION_ABORTABLE && apiVersion < 4) return errorCodes.INVALID_TXN_STATE;
  if (error === errorCodes.COORDINATOR_LOAD_IN_PROGRESS && apiVersion < 2) return errorCodes.COORDINATOR_NOT_AVAILABLE;
  return error;
}
