import { errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import {
  type AnyOperation,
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
import { withoutTopic } from "../../finding.ts";
import { onCluster } from "./cluster-rules.ts";
import type { Rights } from "./rights.ts";
import { both, open, perItem, type Rule, whole } from "./rule.ts";

/** The rules of Chronik's own operations. A declared operation without an entry does not compile. */
export const OPERATION_RULES: { readonly [Api in AnyOperation as Api["name"]]: Rule<Api> } = {
  DescribeHealth: both(whole(describeHealth, onCluster("describe")), open(describeHealth, withoutHiddenTopics)),
  DescribeQueue: describeQueueRule(),
  DescribeOffsetGaps: perItem(describeOffsetGaps, "topics", "topics", {
    item: (rights, topic) => rights.topicError("describe", topic),
    denied: ({ name }, errorCode) => ({ name, errorCode }),
  }),
  ListDelayedJobs: whole(
    listDelayedJobs,
    (rights, { topic, includesRecords }) =>
      rights.error("describe", "topic", topic) ||
      rights.targetError(includesRecords ? "read" : "describe", { name: topic }),
  ),
  ListUnfinishedJobs: whole(
    listUnfinishedJobs,
    (rights, { topic, groupId }) =>
      rights.error("describe", "group", groupId) || rights.error("describe", "topic", topic),
  ),
  RemoveJobs: whole(removeJobs, consumeError),
  InitializeShareState: whole(initializeShareState, consumeError),
  CheckReassignments: whole(checkReassignments, onCluster("alter")),
  CancelReassignments: whole(cancelReassignments, onCluster("alter")),
  CreateRestorePoint: whole(createRestorePoint, onCluster("alter")),
  RestoreTopic: both(whole(restoreTopic, restoreError), open(restoreTopic, withoutHiddenGroups)),
  DescribeTopicRestore: whole(describeTopicRestore, onCluster("alter")),
  RepairBackup: whole(repairBackup, onCluster("alter")),
  DiscardDeletedTopics: whole(discardDeletedTopics, onCluster("alter")),
  ConfirmMoves: whole(confirmMoves, onCluster("alter")),
  ReleaseHolds: whole(releaseHolds, onCluster("alter")),
  AcknowledgeLosses: whole(acknowledgeLosses, onCluster("alter")),
  StartMirror: whole(startMirror, onCluster("alter")),
  DescribeMirror: both(whole(describeMirror, onCluster("describe")), open(describeMirror, withoutHiddenMirrors)),
  PromoteMirror: whole(promoteMirror, onCluster("alter")),
  ImportUsers: whole(importUsers, onCluster("alter")),
  StopMirror: whole(stopMirror, onCluster("alter")),
};

function withoutHiddenMirrors(
  response: ResponseInputOf<typeof describeMirror>,
  rights: Rights,
): ResponseInputOf<typeof describeMirror> {
  const isVisible = (topic: string | null | undefined) => !topic || rights.may("describe", "topic", topic);
  const { topics = [], problems = [], settings = {} } = response;
  const hidden = { topic: null, message: "a topic that this user may not describe is not copied completely" };
  return {
    ...response,
    ...(!rights.may("alter", "cluster") && {
      settings: { ...settings, topics: [], excludedTopics: [] },
      lateCheckFailure: response.lateCheckFailure ? "the reason needs Alter on the cluster" : null,
    }),
    topics: topics.filter(({ name }) => isVisible(name)),
    problems: problems.map((problem) => (isVisible(problem.topic) ? problem : hidden)),
  };
}

function withoutHiddenTopics(
  response: ResponseInputOf<typeof describeHealth>,
  rights: Rights,
): ResponseInputOf<typeof describeHealth> {
  const { health } = response;
  if (!health?.findings) return response;
  const findings = health.findings.map((finding) =>
    !finding.topic || rights.may("describe", "topic", finding.topic) ? finding : withoutTopic(finding),
  );
  return { ...response, health: { ...health, findings } };
}

/** The share group is ignored unless the client may describe it. */
function describeQueueRule(): Rule<typeof describeQueue> {
  const topics = perItem(describeQueue, "topics", "topics", {
    item: (rights, topic) => rights.topicError("describe", topic),
    denied: ({ name, partitions }, errorCode) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    }),
  });
  return {
    api: describeQueue,
    authorize(request, rights) {
      const group = request.shareGroupId;
      const isAllowed = group === null || rights.may("describe", "group", group);
      return topics.authorize(isAllowed ? request : { ...request, shareGroupId: null }, rights);
    },
  };
}

/** The plan still has the number of all groups. */
function withoutHiddenGroups(
  response: ResponseInputOf<typeof restoreTopic>,
  rights: Rights,
): ResponseInputOf<typeof restoreTopic> {
  const groups = response.groups?.filter(({ groupId = "" }) => rights.may("describe", "group", groupId));
  return groups === undefined ? response : { ...response, groups };
}

/** The restore of a topic reads one topic and creates another. */
function restoreError(rights: Rights, { topic, name }: RequestOf<typeof restoreTopic>): number {
  const error = rights.error("alter", "cluster") || rights.error("read", "topic", topic);
  if (error !== errorCodes.NONE) return error;
  return rights.may("create", "cluster") ? errorCodes.NONE : rights.error("create", "topic", name);
}

/** A client with these permissions could also fetch the records and acknowledge them. */
function consumeError(
  rights: Rights,
  { topic, groupId }: { readonly topic: string; readonly groupId: string },
): number {
  return rights.error("read", "group", groupId) || rights.error("read", "topic", topic);
}
