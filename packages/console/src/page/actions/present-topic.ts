import { useState } from "preact/hooks";
import type { TopicDetails } from "../../api.ts";
import { requestJson } from "../request.ts";
import { type Present, usePresent } from "./present.ts";

export interface PresentTopic extends Present<TopicDetails> {
  /** The API path of the topic. */
  readonly path: string;
  /** Limits a change to the topic that was shown when the dialog opened, even if another one takes its name. */
  readonly query: { readonly topicId: string };
}

/** Reads a topic for a confirmation. The page may have loaded it long ago. */
export function usePresentTopic({ name, topicId }: TopicDetails): PresentTopic {
  const [query] = useState({ topicId });
  const path = `topics/${encodeURIComponent(name)}`;
  return { ...usePresent(() => requestJson<TopicDetails>(path, { query: { limit: 1 } })), path, query };
}
