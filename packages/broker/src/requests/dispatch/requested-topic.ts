import { ZERO_UUID } from "@chronik/kafka-protocol";

/** A topic identified by name, or by id if the name is null. */
export interface RequestedTopic {
  readonly name: string | null;
  readonly topicId: string;
}

/** Prefers the id if a Metadata request has both: Java consumers send an empty name with it. */
export function byIdOrName<Topic extends RequestedTopic>(topic: Topic): Topic {
  return topic.topicId === ZERO_UUID || topic.name === null ? topic : { ...topic, name: null };
}
