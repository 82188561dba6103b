import type { fetch, RequestOf } from "@chronik/kafka-protocol";
import type { RequestContext } from "../../ports.ts";
import type { ElementOf, Respond } from "../../requests/index.ts";

export type FetchRequest = RequestOf<typeof fetch>;
type TopicRequest = ElementOf<FetchRequest["topics"]>;
export type FetchedTopic = Pick<TopicRequest, "topic" | "topicId">;
export type WantedPartition = ElementOf<TopicRequest["partitions"]>;

const TOPIC_ID_VERSION = 13;

/** A fetch request with its context and response callback. */
export interface ReceivedFetch {
  readonly request: FetchRequest;
  readonly context: RequestContext;
  readonly respond: Respond<typeof fetch>;
}

/** Whether the request identifies topics by id rather than name. */
export function usesTopicIds({ apiVersion }: RequestContext): boolean {
  return apiVersion >= TOPIC_ID_VERSION;
}
