/** Chronik's own APIs, which are called operations to distinguish them from Kafka's (ADR 54). */

import type { AnyApi } from "../api.ts";
import { acknowledgeLosses } from "./acknowledge-losses.ts";
import {
  confirmMoves,
  createRestorePoint,
  describeTopicRestore,
  releaseHolds,
  repairBackup,
  restoreTopic,
} from "./backup.ts";
import { cancelReassignments } from "./cancel-reassignments.ts";
import { checkReassignments } from "./check-reassignments.ts";
import { describeHealth } from "./describe-health.ts";
import { describeOffsetGaps } from "./describe-offset-gaps.ts";
import { describeQueue } from "./describe-queue.ts";
import { discardDeletedTopics } from "./discard-deleted-topics.ts";
import { importUsers } from "./import-users.ts";
import { listDelayedJobs, listUnfinishedJobs } from "./list-jobs.ts";
import { describeMirror, promoteMirror, startMirror, stopMirror } from "./mirror.ts";
import { initializeShareState, removeJobs } from "./remove-jobs.ts";

export * from "./backup.ts";
export * from "./describe-offset-gaps.ts";
export * from "./import-users.ts";
export * from "./list-jobs.ts";
export * from "./mirror.ts";
export type { Operation } from "./operation.ts";
export * from "./remove-jobs.ts";
export {
  acknowledgeLosses,
  cancelReassignments,
  checkReassignments,
  describeHealth,
  describeQueue,
  discardDeletedTopics,
};

const declared = [
  describeHealth,
  describeQueue,
  checkReassignments,
  createRestorePoint,
  restoreTopic,
  describeTopicRestore,
  cancelReassignments,
  acknowledgeLosses,
  repairBackup,
  listDelayedJobs,
  listUnfinishedJobs,
  discardDeletedTopics,
  confirmMoves,
  releaseHolds,
  removeJobs,
  initializeShareState,
  describeOffsetGaps,
  startMirror,
  describeMirror,
  promoteMirror,
  stopMirror,
  importUsers,
] as const;

export type AnyOperation = (typeof declared)[number];

/** All operations, by key. */
export const operations: ReadonlyMap<number, AnyApi> = new Map<number, AnyApi>(declared.map((api) => [api.key, api]));
