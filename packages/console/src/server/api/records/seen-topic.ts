import { type ApiRequest, RequestError } from "../api-request.ts";
import { type DescribedTopic, describeTopic } from "../described-topic.ts";
import { isTopicId } from "../topic-id.ts";

/**
 * Describes a topic, and compares it with the optional `topicId` parameter.
 *
 * @throws RequestError if the name now belongs to another topic.
 */
export async function describeSeenTopic(
  { cluster, query }: Pick<ApiRequest, "cluster" | "query">,
  name: string,
): Promise<DescribedTopic> {
  const topic = await describeTopic(cluster, name);
  const seen = query.get("topicId");
  if (!seen || isTopicId(seen, topic.topicId)) return topic;
  throw new RequestError(410, `topic ${name} was deleted and created again; reload the page`);
}
