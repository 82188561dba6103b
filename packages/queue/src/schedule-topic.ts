/** The schedule topic of a queue, in which jobs wait until they are due. */
import { type Cluster, NO_SCHEDULE_TOPIC, scheduleTopicOf } from "@chronik/client";
import { describeConfigs } from "@chronik/kafka-protocol";
import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";

const TOPIC_RESOURCE = 2;

/** The value of each topic's scheduling configuration: null if it is not set, undefined if the topic is missing. */
export interface ScheduleLink {
  /** Of the schedule topic. */
  readonly target: string | null | undefined;
  /** Of the queue's topic. */
  readonly source: string | null | undefined;
}

export { scheduleTopicOf };

/** @throws ClientError */
export async function readScheduleLink(cluster: Cluster, topic: string): Promise<ScheduleLink> {
  const names = [scheduleTopicOf(topic), topic];
  const configurationKeys = [SCHEDULE_TARGET, SCHEDULE_SOURCE];
  const resources = names.map((resourceName) => ({ resourceType: TOPIC_RESOURCE, resourceName, configurationKeys }));
  const body = { resources, includeSynonyms: false, includeDocumentation: false };
  const { results } = await cluster.request("any", describeConfigs, body);
  const [target, source] = names.map((name, index) => {
    const result = results.find(({ resourceName }) => resourceName === name)!;
    if (NO_SCHEDULE_TOPIC.has(result.errorCode)) return undefined;
    cluster.checkResponse(describeConfigs, `topic ${name}`, result);
    return result.configs.find((config) => config.name === configurationKeys[index])?.value || null;
  });
  return { target, source };
}

/** Returns why a job that is written to the schedule topic would never run, or null. */
export function linkProblem(topic: string, { target, source }: ScheduleLink): string | null {
  const scheduled = scheduleTopicOf(topic);
  if (target === undefined) return `the schedule topic ${scheduled} does not exist`;
  if (target !== topic) {
    const advice = "so it must be deleted if it is unused; otherwise choose another name for the queue";
    return `${scheduled} is not the schedule topic of ${topic}, ${advice}`;
  }
  if (source === undefined) return `topic ${topic} does not exist`;
  return source === scheduled ? null : `topic ${topic} does not have ${SCHEDULE_SOURCE}=${scheduled}`;
}
