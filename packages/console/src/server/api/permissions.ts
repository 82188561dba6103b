import {
  ClientError,
  type Cluster,
  findDeadLetterTopic,
  type May,
  type QueueName,
  scheduleTopicOf,
} from "@chronik/client";
import { redriveGroupId } from "@chronik/kafka-protocol/internal";
import type { Permission, Permissions } from "../../api.ts";
import type { ApiRequest } from "./api-request.ts";
import { clusterOperations, groupOperations, topicOperations } from "./authorized-operations.ts";
import { isDenial } from "./failure.ts";

type Verdicts = Partial<Record<Permission, boolean>>;

/** `GET permissions` */
export async function readPermissions({ cluster, query, facts }: ApiRequest): Promise<Permissions> {
  const topic = query.get("topic");
  const group = query.get("group");
  const [onCluster, onTopic, onGroup] = await Promise.all([
    clusterOperations(cluster),
    topic ? topicOperations(cluster, topic) : null,
    group ? groupOperations(cluster, group) : null,
  ]);
  const verdicts: Verdicts = {
    alterCluster: onCluster("ALTER"),
    createTopic: facts.mayCreateTopics,
    ...(onTopic && {
      produce: onTopic("WRITE"),
      configureTopic: onTopic("ALTER_CONFIGS"),
      deleteTopic: onTopic("DELETE"),
    }),
    ...(onGroup && { resetGroup: onGroup("READ"), deleteGroup: onGroup("DELETE") }),
    ...(onTopic && onGroup && (await queueVerdicts(cluster, { topic: topic!, group: group! }, onTopic, onGroup))),
  };
  return { allowed: (Object.keys(verdicts) as Permission[]).filter((name) => verdicts[name]) };
}

async function queueVerdicts(cluster: Cluster, queue: QueueName, onTopic: May, onGroup: May): Promise<Verdicts> {
  const [onSchedule, discardJobs] = await Promise.all([
    topicOperations(cluster, scheduleTopicOf(queue.topic)),
    mayHandleDeadLetters(cluster, queue),
  ]);
  const cancelJobs = onTopic("WRITE") && onSchedule("WRITE");
  return {
    pauseQueue: onGroup("ALTER_CONFIGS"),
    removeJobs: onTopic("READ") && onGroup("READ"),
    cancelJobs,
    rescheduleJobs: cancelJobs && onTopic("READ"),
    discardJobs,
    redriveJobs: discardJobs && onTopic("WRITE"),
  };
}

async function mayHandleDeadLetters(cluster: Cluster, queue: QueueName): Promise<boolean> {
  const topic = await findDeadLetterTopic(cluster, queue).catch((error) => {
    if (error instanceof ClientError && isDenial(error)) return null;
    throw error;
  });
  if (topic === null) return false;
  const needed = await Promise.all([
    topicOperations(cluster, topic),
    groupOperations(cluster, redriveGroupId(queue.topic, queue.group)),
  ]);
  return needed.every((may) => may("READ"));
}
