import { errorCodes, txnOffsetCommit } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { type Commit, commitValidOffsets } from "./offsets-to-commit.ts";

const TOPIC_ID_VERSION = 6;
/** The first version with GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH. */
const GROUP_ERRORS_VERSION = 6;

/**
 * TxnOffsetCommit (key 28).
 *
 * Behavior: responds when the offsets are in `__consumer_offsets`. They take effect when the transaction commits; until
 * then an OffsetFetch that requires stable offsets gets UNSTABLE_OFFSET_COMMIT. As in OffsetCommit, unknown partitions
 * are rejected individually.
 *
 * Version notes: v2 adds the leader epoch (KIP-320). v3 adds the member, which is validated as in OffsetCommit
 * (KIP-447); before that, any producer may commit. v4 adds TRANSACTION_ABORTABLE. From v5 on no AddOffsetsToTxn is
 * needed first (KIP-890). v6 adds topic ids, GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH (KIP-1319); earlier versions
 * get ILLEGAL_GENERATION for both errors.
 */
export function txnOffsetCommitHandler(groups: GroupCoordinator): Handler<typeof txnOffsetCommit> {
  return handler(txnOffsetCommit, (request, { apiVersion }, respond) => {
    const features = {
      transactionVersion: apiVersion >= 5 ? 2 : 0,
      knowsGroupIdNotFound: apiVersion >= GROUP_ERRORS_VERSION,
    };
    const commit: Commit = (offsets, done) =>
      groups.commitInTransaction({ ...request, ...features, offsets }, (errors) =>
        done(errors.map((error) => knownError(error, apiVersion))),
      );
    const options = { names: groups.topics, byId: apiVersion >= TOPIC_ID_VERSION, commit };
    commitValidOffsets(request.topics, options, (topics) => respond({ topics }));
  });
}

/** Maps an error to one that clients of this version can handle. */
function knownError(error: number, apiVersion: number): number {
  if (error === errorCodes.STALE_MEMBER_EPOCH && apiVersion < GROUP_ERRORS_VERSION)
    return errorCodes.ILLEGAL_GENERATION;
  if (error === errorCodes.TRANSACTION_ABORTABLE && apiVersion < 4) return errorCodes.INVALID_TXN_STATE;
  if (error === errorCodes.COORDINATOR_LOAD_IN_PROGRESS && apiVersion < 2) return errorCodes.COORDINATOR_NOT_AVAILABLE;
  return error;
}
