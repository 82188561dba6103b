import { errorCodes } from "@chronik/kafka-protocol";
import type { TopicList } from "../../api.ts";
import { type ApiRequest, booleanIn, pageIn, paginate } from "./api-request.ts";
import { type DescribedPartition, type DescribedTopic, isOffline, isUnderReplicated } from "./described-topic.ts";
import { findUnderMinIsr } from "./under-min-isr.ts";

const TOPICS_MAX = 100;

/** `GET topics` */
export async function listTopics(request: ApiRequest): Promise<TopicList> {
  const { topics, ...counts } = await findTopicPage(request);
  const underMinIsr = await findUnderMinIsr(request, topics);
  return { ...counts, topics: topics.map((topic) => summaryOf(topic, request, underMinIsr)) };
}

/** Returns the page of topics that the query selects. */
export async function findTopicPage({
  cluster,
  query,
}: ApiRequest): Promise<Omit<TopicList, "topics"> & { readonly topics: readonly DescribedTopic[] }> {
  const page = pageIn(query, TOPICS_MAX);
  const search = (query.get("search") ?? "").toLowerCase();
  const withInternal = booleanIn(query, "internal") ?? true;
  const matching = (await cluster.describe(null)).topics
    .filter(({ name, errorCode }) => errorCode === errorCodes.NONE && name!.toLowerCase().includes(search))
    .sort((a, b) => (a.name! < b.name! ? -1 : 1));
  const regular = matching.filter(({ isInternal }) => !isInternal);
  const topics = withInternal ? matching : regular;
  return { total: topics.length, internalCount: matching.length - regular.length, topics: paginate(topics, page) };
}

/** `GET topic-names`: returns the names of all topics that the viewer may describe. */
export async function listTopicNames({ cluster }: ApiRequest): Promise<string[]> {
  const { topics } = await cluster.describe(null);
  return topics.flatMap(({ name, errorCode }) =>
    name === null || errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? [] : [name],
  );
}

function summaryOf(
  { name, isInternal, partitions }: DescribedTopic,
  { facts }: ApiRequest,
  underMinIsr: ReadonlySet<DescribedPartition>,
): TopicList["topics"][number] {
  return {
    name: name!,
    isInternal,
    partitionCount: partitions.length,
    replicationFactor: partitions[0]?.replicaNodes.length ?? 0,
    underReplicated: partitions.filter(isUnderReplicated).length,
    underMinIsr: partitions.filter((each) => underMinIsr.has(each)).length,
    offline: partitions.filter(isOffline).length,
    ...(facts.readOnlyTopics?.has(name!) && { isReadOnly: true }),
  };
}
