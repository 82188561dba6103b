import { consumerProtocolSubscription, ProtocolError } from "@chronik/kafka-protocol";
import type { GroupMember } from "./group-member.ts";

/**
 * The protocol type of consumer groups. Others, such as Kafka Connect, use the group protocol for their own purposes.
 */
export const CONSUMER_PROTOCOL_TYPE = "consumer";

/** Returns the topics that the members subscribe to, or undefined if a subscription cannot be parsed. */
export function subscribedTopics(members: Iterable<GroupMember>): ReadonlySet<string> | undefined {
  const topics = new Set<string>();
  for (const member of members) {
    for (const { metadata } of member.protocols) {
      const named = topicsOf(metadata);
      if (named === undefined) return undefined;
      for (const topic of named) topics.add(topic);
    }
  }
  return topics;
}

function topicsOf(subscription: Uint8Array): readonly string[] | undefined {
  try {
    return consumerProtocolSubscription.decode(subscription).value.topics;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
