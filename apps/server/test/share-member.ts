import type { Cluster } from "@chronik/client";
import {
  acknowledgeTypes,
  errorCodes,
  shareAcknowledge,
  shareAcquireModes,
  shareFetch,
  shareGroupHeartbeat,
} from "@chronik/kafka-protocol";
import { expect, vi } from "vitest";

const WAIT = { timeout: 30_000, interval: 10 };
const MEMBER_ID = "member";

/** A share group member for partition 0 of one topic. It sends only the requests that the test asks for. */
export class ShareMember {
  readonly #cluster: Cluster;
  readonly #ids: { readonly groupId: string; readonly memberId: string };
  readonly #topicId: string;
  readonly #leader: number;
  #sessionEpoch = 0;

  private constructor(cluster: Cluster, groupId: string, topicId: string, leader: number) {
    this.#cluster = cluster;
    this.#ids = { groupId, memberId: MEMBER_ID };
    this.#topicId = topicId;
    this.#leader = leader;
  }

  /** Resolves when the partition is assigned. */
  static async join(cluster: Cluster, groupId: string, topic: string): Promise<ShareMember> {
    const { topicId, partitions } = (await cluster.describe([topic])).topics[0]!;
    let memberEpoch = 0;
    await vi.waitFor(async () => {
      const body = { groupId, memberId: MEMBER_ID, memberEpoch, subscribedTopicNames: [topic] };
      const response = await cluster.request(await cluster.coordinatorOf(groupId), shareGroupHeartbeat, body);
      expect(response.errorCode).toBe(errorCodes.NONE);
      memberEpoch = response.memberEpoch;
      expect(response.assignment?.topicPartitions).toHaveLength(1);
    }, WAIT);
    const { leaderId } = partitions.find(({ partitionIndex }) => partitionIndex === 0)!;
    return new ShareMember(cluster, groupId, topicId, leaderId);
  }

  /** Sends one ShareFetch. */
  fetch(maxRecords = 100) {
    const shareSessionEpoch = this.#sessionEpoch++;
    const partitions = [{ partitionIndex: 0, acknowledgementBatches: [] }];
    return this.#cluster.request(this.#leader, shareFetch, {
      ...this.#ids,
      shareSessionEpoch,
      maxWaitMs: 20,
      minBytes: 1,
      maxRecords,
      batchSize: maxRecords,
      shareAcquireMode: shareAcquireModes.recordLimit,
      topics: shareSessionEpoch === 0 ? [{ topicId: this.#topicId, partitions }] : [],
      forgottenTopicsData: [],
    });
  }

  /** Fetches until it has acquired records, and returns their ranges. */
  async acquire(maxRecords?: number) {
    return vi.waitFor(async () => {
      const { responses } = await this.fetch(maxRecords);
      const acquired = responses.flatMap(({ partitions }) => partitions.flatMap((each) => each.acquiredRecords));
      expect(acquired).not.toEqual([]);
      return acquired;
    }, WAIT);
  }

  async acknowledge(offset: number, type: keyof typeof acknowledgeTypes): Promise<void> {
    const batch = { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [acknowledgeTypes[type]] };
    const topics = [{ topicId: this.#topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [batch] }] }];
    const body = { ...this.#ids, shareSessionEpoch: this.#sessionEpoch++, topics };
    const response = await this.#cluster.request(this.#leader, shareAcknowledge, body);
    expect(response).toMatchObject({ errorCode: 0, responses: [{ partitions: [{ errorCode: 0 }] }] });
  }

  /** Closes the share session and leaves the group. */
  async leave(): Promise<void> {
    const cluster = this.#cluster;
    await cluster.request(this.#leader, shareAcknowledge, { ...this.#ids, shareSessionEpoch: -1, topics: [] });
    const coordinator = await cluster.coordinatorOf(this.#ids.groupId);
    await cluster.request(coordinator, shareGroupHeartbeat, { ...this.#ids, memberEpoch: -1 });
  }
}
