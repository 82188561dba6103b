import { errorCodes } from "@chronik/kafka-protocol";
import type { MetadataImage } from "../../metadata/index.ts";
import { LeaderHints } from "../../partitions/index.ts";
import type { SharePartitionKey } from "../ports.ts";

interface PartitionResponse {
  readonly errorCode?: number | undefined;
  readonly acknowledgeErrorCode?: number | undefined;
}

type Located<Fields> = Fields & { partitionIndex: number; currentLeader?: ReturnType<LeaderHints["hint"]> };

/** Collects the partitions of a ShareFetch or ShareAcknowledge response. */
export class ShareResponse<Fields extends PartitionResponse> {
  readonly #topics = new Map<string, Map<number, Located<Fields>>>();

  /** Adds fields to a partition's entry. */
  set({ topicId, partition }: SharePartitionKey, fields: Fields): void {
    const partitions = this.#topics.get(topicId) ?? new Map<number, Located<Fields>>();
    partitions.set(partition, { ...partitions.get(partition), ...fields, partitionIndex: partition });
    this.#topics.set(topicId, partitions);
  }

  /** Returns the topics, with the current leader of each partition that this node does not lead (KIP-951). */
  build(
    image: MetadataImage,
    listener: string,
  ): {
    responses: { topicId: string; partitions: Located<Fields>[] }[];
    nodeEndpoints: ReturnType<LeaderHints["endpoints"]>;
  } {
    const hints = new LeaderHints(image, listener);
    const responses = Array.from(this.#topics, ([topicId, partitions]) => {
      for (const [index, entry] of partitions) {
        const { NOT_LEADER_OR_FOLLOWER } = errorCodes;
        if (entry.errorCode !== NOT_LEADER_OR_FOLLOWER && entry.acknowledgeErrorCode !== NOT_LEADER_OR_FOLLOWER)
          continue;
        const partition = image.topics.get(topicId)?.partitions[index];
        entry.currentLeader = partition === undefined ? { leaderId: -1, leaderEpoch: -1 } : hints.hint(partition);
      }
      return { topicId, partitions: [...partitions.values()] };
    });
    return { responses, nodeEndpoints: hints.endpoints() };
  }
}
