import { uuidToBase64 } from "@chronik/kafka-protocol";

/** Whether a viewer's text is the topic id, in base64 as the API returns it, or in hexadecimal. */
export function isTopicId(text: string, topicId: string): boolean {
  return text === topicId || text === uuidToBase64(topicId);
}
