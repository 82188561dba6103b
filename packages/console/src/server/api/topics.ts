import { errorCodes } from "@chronik/kafka-protocol";
import type { TopicList } from "../../api.ts";
import { type ApiRequest, pageIn, paginate } from "./api-request.ts";
import { type DescribedTopic, isOffline, isUnderReplicated } from "./described-topic.ts";

const TOPICS_MAX = 100;

/** `GET topics` */
export async function listTopics({ cluster, query }: ApiRequest): Promise<TopicList> {
  const page = pageIn(query, TOPICS_MAX);
  const search = (query.get("search") ?? "").toLowerCase();
  const topics = (await cluster.describe(null)).topics
    .filter(({ name, errorCode }) => errorCode === errorCodes.NONE && name!.toLowerCase().includes(search))
    .sort((a, b) => (a.name! < b.name! ? -1 : 1));
  return { total: topics.length, topics: paginate(topics, page).map(summaryOf) };
}

/** `GET topic-names`: returns the names of all topics that the viewer may describe. */
export async function listTopicNames({ cluster }: ApiRequest): Promise<string[]> {
  const { topics } = await cluster.describe(null);
  return topics.flatMap(({ name, errorCode }) =>
    name === null || errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? [] : [name],
  );
}

function summaryOf({ name, isInternal, partitions }: DescribedTopic): TopicList["topics"][number] {
  return {
    name: name!,
    isInternal,
    partitionCount: partitions.length,
    replicationFactor: partitions[0]?.replicaNodes.length ?? 0,
    underReplicated: partitions.filter(isUnderReplicated).length,
    offline: partitions.filter(isOffline).length,
  };
}
