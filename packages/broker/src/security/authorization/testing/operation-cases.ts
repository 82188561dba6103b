import {
  acknowledgeLosses,
  cancelReassignments,
  checkReassignments,
  confirmMoves,
  createRestorePoint,
  describeHealth,
  describeMirror,
  describeOffsetGaps,
  describeQueue,
  describeTopicRestore,
  discardDeletedTopics,
  importUsers,
  initializeShareState,
  listDelayedJobs,
  listUnfinishedJobs,
  promoteMirror,
  releaseHolds,
  removeJobs,
  repairBackup,
  restoreTopic,
  startMirror,
  stopMirror,
} from "@chronik/kafka-protocol/internal";
import {
  bothWithPartitions,
  type Case,
  NO_CLUSTER,
  NO_GROUP,
  NO_TOPIC,
  openWithPartitions,
  secretDenied,
  when,
} from "./case.ts";

const NOT_ON_CLUSTER = { errorCode: NO_CLUSTER };
const unfinished = { topic: "secret", partition: 0, groupId: "g" };
const restore = { topic: "secret", name: "copy" };

export const OPERATION_CASES: readonly Case[] = [
  ...when(
    describeHealth,
    { denied: ["describe cluster"], request: {}, response: { ...NOT_ON_CLUSTER, health: null } },
    {
      denied: ["describe topic secret"],
      request: {},
      handled: {},
      handlerResponse: {
        health: { findings: [{ topic: "secret", commands: [{ args: ["secret"] }] }, { topic: "open" }] },
      },
      response: { health: { findings: [{ topic: null, commands: [] }, { topic: "open" }] } },
    },
  ),
  ...when(
    describeQueue,
    {
      denied: ["describe topic secret"],
      request: bothWithPartitions,
      handled: openWithPartitions,
      response: secretDenied,
    },
    {
      denied: ["describe group g"],
      request: { ...openWithPartitions, shareGroupId: "g" },
      handled: { ...openWithPartitions, shareGroupId: null },
      response: {},
    },
  ),
  ...when(listDelayedJobs, {
    denied: ["describe topic secret"],
    request: { topic: "secret" },
    response: { errorCode: NO_TOPIC },
  }),
  ...when(
    listUnfinishedJobs,
    { denied: ["describe group g"], request: unfinished, response: { errorCode: NO_GROUP } },
    { denied: ["describe topic secret"], request: unfinished, response: { errorCode: NO_TOPIC } },
  ),
  ...when(
    removeJobs,
    { denied: ["read group g"], request: unfinished, response: { errorCode: NO_GROUP } },
    { denied: ["read topic secret"], request: unfinished, response: { errorCode: NO_TOPIC } },
  ),
  ...when(
    initializeShareState,
    { denied: ["read group g"], request: unfinished, response: { errorCode: NO_GROUP } },
    { denied: ["read topic secret"], request: unfinished, response: { errorCode: NO_TOPIC } },
  ),
  ...when(checkReassignments, { denied: ["alter cluster"], request: bothWithPartitions, response: NOT_ON_CLUSTER }),
  ...when(cancelReassignments, { denied: ["alter cluster"], request: bothWithPartitions, response: NOT_ON_CLUSTER }),
  ...when(repairBackup, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(describeOffsetGaps, {
    denied: ["describe topic secret"],
    request: { topics: [{ name: "secret" }, { name: "open" }] },
    handled: { topics: [{ name: "open" }] },
    response: { topics: [{ name: "secret", errorCode: NO_TOPIC }] },
  }),
  ...when(confirmMoves, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(releaseHolds, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(createRestorePoint, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(
    restoreTopic,
    { denied: ["alter cluster"], request: restore, response: NOT_ON_CLUSTER },
    { denied: ["read topic secret"], request: restore, response: { errorCode: NO_TOPIC } },
    { denied: ["create cluster", "create topic copy"], request: restore, response: { errorCode: NO_TOPIC } },
    { denied: ["create cluster"], request: restore, handled: restore, response: { errorCode: 0 } },
    { denied: ["create topic copy"], request: restore, handled: restore, response: { errorCode: 0 } },
  ),
  ...when(describeTopicRestore, { denied: ["alter cluster"], request: { name: "copy" }, response: NOT_ON_CLUSTER }),
  ...when(discardDeletedTopics, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(startMirror, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(describeMirror, { denied: ["describe cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(promoteMirror, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(importUsers, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(stopMirror, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(acknowledgeLosses, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
];
