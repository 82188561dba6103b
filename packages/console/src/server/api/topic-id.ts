import { uuidToBase64 } from "@chronik/kafka-protocol";

/** Whether a viewer's text is the topic id, in either of the forms that the API returns. */
export function isTopicId(text: string, topicId: string): boolean {
  return text === topicId || text === uuidToBase64(topicId);
}
