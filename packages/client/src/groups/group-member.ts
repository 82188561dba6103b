import { setTimeout as sleep } from "node:timers/promises";
import {
  type AnyApi,
  errorCodes,
  heartbeat,
  type JoinGroupResponse,
  joinGroup,
  leaveGroup,
  syncGroup,
} from "@chronik/kafka-protocol";
import { ClientError, responseError } from "../client-error.ts";
import { type Cluster, isRetriableError, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";
import { commitOffsets } from "./group-offsets.ts";
import { assignRanges, decodeAssignment, encodeSubscription, RANGE, subscribedTopics } from "./range-assignor.ts";

/** Session timeout: without a heartbeat for this long, the member's partitions are reassigned. */
const SESSION_MS = 30_000;
const HEARTBEAT_MS = 3000;
/** How long the group waits for a member that is still printing. */
const REBALANCE_MS = 60_000;
const CONSUMER = "consumer";

/** Errors after which the member must rejoin. */
const REJOIN: ReadonlySet<number> = new Set([
  errorCodes.REBALANCE_IN_PROGRESS,
  errorCodes.ILLEGAL_GENERATION,
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.MEMBER_ID_REQUIRED,
]);

export interface GroupMemberOptions {
  readonly group: string;
  readonly topics: readonly string[];
}

/**
 * A consumer group member that uses the classic protocol with eager rebalancing. When {@link mustRejoin} is true, the
 * caller commits its offsets and calls `join` again.
 */
export class GroupMember {
  readonly #cluster: Cluster;
  readonly #options: GroupMemberOptions;
  #coordinator: number | null = null;
  #memberId = "";
  #generation = -1;
  #mustRejoin = false;
  #heartbeats: AbortController | null = null;

  constructor(cluster: Cluster, options: GroupMemberOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  /** Whether a rebalance has started or the member was evicted. */
  get mustRejoin(): boolean {
    return this.#mustRejoin;
  }

  /** Joins or rejoins the group. Returns the partitions assigned until the next rebalance. */
  async join(): Promise<TopicPartition[]> {
    this.#heartbeats?.abort();
    const assigned = await withRetries(() => this.#joinOnce(), { isRetriable: (error) => this.#shouldRejoin(error) });
    this.#mustRejoin = false;
    this.#heartbeats = new AbortController();
    void this.#sendHeartbeats(this.#heartbeats.signal);
    return assigned;
  }

  /** @throws ClientError if the partitions have been reassigned. */
  async commit(offsets: readonly (TopicPartition & { readonly offset: number })[]): Promise<void> {
    const member = { memberId: this.#memberId, generation: this.#generation };
    await withRetries(() => commitOffsets(this.#cluster, { group: this.#options.group, offsets, member }));
  }

  /** Leaves the group, so that its partitions are reassigned immediately. */
  async leave(): Promise<void> {
    this.#heartbeats?.abort();
    if (this.#memberId === "") return;
    const { group: groupId } = this.#options;
    const memberId = this.#memberId;
    this.#memberId = "";
    // Version 2 takes one member instead of a list. Errors are ignored because the session expires anyway.
    await this.#request((to) => this.#cluster.request(to, leaveGroup, { groupId, memberId }, { versionMax: 2 })).catch(
      () => {},
    );
  }

  async #joinOnce(): Promise<TopicPartition[]> {
    const { group: groupId, topics } = this.#options;
    const joined = await this.#request((to) => {
      const protocols = [{ name: RANGE, metadata: encodeSubscription(topics) }];
      const times = { sessionTimeoutMs: SESSION_MS, rebalanceTimeoutMs: REBALANCE_MS };
      const body = { groupId, ...times, memberId: this.#memberId, protocolType: CONSUMER, protocols };
      return this.#cluster.request(to, joinGroup, body, { timeoutMs: 2 * REBALANCE_MS });
    });
    this.#memberId = joined.memberId || this.#memberId;
    this.#check(joinGroup, joined.errorCode);
    this.#generation = joined.generationId;
    const assignments = joined.leader === joined.memberId ? await this.#assign(joined) : [];
    const own = { groupId, generationId: joined.generationId, memberId: joined.memberId };
    const body = { ...own, protocolType: CONSUMER, protocolName: RANGE, assignments };
    const synced = await this.#request((to) =>
      this.#cluster.request(to, syncGroup, body, { timeoutMs: 2 * REBALANCE_MS }),
    );
    this.#check(syncGroup, synced.errorCode);
    return decodeAssignment(synced.assignment);
  }

  /** Computes the assignment as the group leader. */
  async #assign({ members }: JoinGroupResponse) {
    const { topics } = await this.#cluster.describe(subscribedTopics(members));
    return assignRanges(members, new Map(topics.map(({ name, partitions }) => [name!, partitions.length])));
  }

  /** Sends heartbeats in the background, including while records are being printed. */
  async #sendHeartbeats(signal: AbortSignal): Promise<void> {
    const body = { groupId: this.#options.group, generationId: this.#generation, memberId: this.#memberId };
    while (!signal.aborted) {
      try {
        await sleep(HEARTBEAT_MS, undefined, { signal, ref: false });
        const { errorCode } = await this.#request((to) => this.#cluster.request(to, heartbeat, body));
        if (signal.aborted) return;
        if (REJOIN.has(errorCode)) this.#mustRejoin = true;
        else this.#check(heartbeat, errorCode);
      } catch {
        // The next heartbeat looks up the coordinator again. A long outage surfaces as a commit failure.
      }
    }
  }

  /** Sends a request to the coordinator, and forgets the coordinator after a retriable error or a failed request. */
  async #request<Response extends { readonly errorCode: number }>(
    send: (to: number) => Promise<Response>,
  ): Promise<Response> {
    this.#coordinator ??= await this.#cluster.coordinatorOf(this.#options.group);
    try {
      const response = await send(this.#coordinator);
      if (isRetriableError(responseError("", response.errorCode))) this.#coordinator = null;
      return response;
    } catch (error) {
      this.#coordinator = null;
      throw error;
    }
  }

  #check(api: AnyApi, errorCode: number): void {
    if (errorCode === errorCodes.NONE) return;
    const { group } = this.#options;
    if (errorCode === errorCodes.UNKNOWN_MEMBER_ID) this.#memberId = "";
    if (errorCode === errorCodes.INCONSISTENT_GROUP_PROTOCOL) {
      const message = `group ${group} has members that do not support the "range" assignor; use another --group or stop them`;
      throw new ClientError("REFUSED", message, { kafkaCode: errorCode });
    }
    throw this.#cluster.responseError(api, `group ${group}`, errorCode);
  }

  #shouldRejoin(error: unknown): boolean {
    const isRejoin = error instanceof ClientError && REJOIN.has(error.kafkaCode ?? 0);
    return isRejoin || isRetriableError(error);
  }
}
