import type { InterceptedRequest } from "@chronik/broker";
import { type ShareFetchRequest, shareAcknowledge, shareFetch, shareSessionEpochs } from "@chronik/kafka-protocol";

/**
 * Tracks the topics of share sessions for request filters. A ShareFetch reads all partitions of its session, but lists
 * only those that it adds or acknowledges.
 */
export class ShareSessionTopics {
  /** The topic id of each partition, by session. */
  readonly #sessions = new Map<string, Map<string, string>>();

  /** Applies a request to its session. Returns the ids of the topics that it fetches if it is a ShareFetch. */
  track(nodeId: number, { api, body }: Pick<InterceptedRequest, "api" | "body">): readonly string[] {
    if (api.key !== shareFetch.key && api.key !== shareAcknowledge.key) return [];
    const { groupId, memberId, shareSessionEpoch: epoch, topics, forgottenTopicsData } = body as ShareFetchRequest;
    const key = JSON.stringify([nodeId, groupId, memberId]);
    if (epoch === shareSessionEpochs.close) this.#sessions.delete(key);
    if (epoch === shareSessionEpochs.close || api.key !== shareFetch.key) return [];
    if (epoch === shareSessionEpochs.open) this.#sessions.set(key, new Map());
    const session = this.#sessions.get(key);
    if (session === undefined) return [];
    for (const { topicId, partitions } of topics) {
      for (const { partitionIndex } of partitions) session.set(`${topicId}:${partitionIndex}`, topicId);
    }
    for (const { topicId, partitions } of forgottenTopicsData) {
      for (const partition of partitions) session.delete(`${topicId}:${partition}`);
    }
    return [...new Set(session.values())];
  }
}
