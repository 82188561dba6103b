import { consumerGroupHeartbeat, errorCodes, type ResponseOf } from "@chronik/kafka-protocol";
import { fetchCommitted } from "./committed-offsets.ts";
import { GroupClient, type GroupClientOptions } from "./group-client.ts";

export interface ConsumerGroupMemberOptions extends GroupClientOptions {
  /** Maximum time to revoke partitions. Default 3000. */
  readonly rebalanceTimeoutMs?: number;
}

/** Member epochs that signal leaving: permanently, or temporarily for a static member. */
const LEAVE_EPOCH = -1;
const STATIC_LEAVE_EPOCH = -2;

/** Errors after which the member loses its assignment and must rejoin. */
const LOST: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.FENCED_MEMBER_EPOCH,
  errorCodes.GROUP_ID_NOT_FOUND,
]);

/** An owned partition. Each assignment creates a new object, so responses for an older object are stale. */
interface Owned {
  /** Whether the start position is known. */
  isRead: boolean;
}

/**
 * A group member that uses the consumer protocol (KIP-848). Heartbeats report the owned partitions, and responses carry
 * the target assignment. The member commits a partition's position before revoking it, and keeps reading the other
 * partitions.
 */
export class ConsumerGroupMember extends GroupClient<ConsumerGroupMemberOptions> {
  readonly #memberId = `member-${this.id}`;
  #epoch = 0;
  readonly #owned = new Map<number, Owned>();
  /** The latest target assignment from the coordinator. */
  #target: ReadonlySet<number> = new Set();
  #topicId = "";
  /** The owned partitions last reported to the coordinator; null if the full state must be sent again. */
  #reported: string | null = null;
  #isRevoking = false;
  #heartbeatInFlight = false;
  #nextHeartbeat: { cancel(): void } | null = null;

  get stable(): boolean {
    const hasAll = this.#owned.size === this.#target.size && [...this.#owned.values()].every(({ isRead }) => isRead);
    return this.isActive && this.#epoch > 0 && !this.#isRevoking && hasAll;
  }

  get assigned(): readonly number[] {
    return [...this.#owned.keys()];
  }

  get epoch(): number {
    return this.#epoch;
  }

  start(): void {
    this.running = true;
    this.cluster.follow(this.options.topic);
    this.every(this.options.commitIntervalMs ?? 500, () => this.#commitPositions());
    this.#heartbeat();
  }

  /** Commits, leaves the group and disconnects. */
  override stop(): void {
    if (!this.isActive) return;
    const positions = this.fetcher.positionsOf(this.assigned);
    const committer = this.#committing();
    const hasJoined = this.#epoch > 0;
    this.#loseAll();
    this.isLeaving = true;
    if (!hasJoined) return this.exit();
    this.committer.commitLast(committer, positions, () => this.#leave());
  }

  #heartbeatIn(delayMs: number): void {
    this.#nextHeartbeat?.cancel();
    this.#nextHeartbeat = this.cluster.lifecycle.after(delayMs, () => this.#heartbeat());
  }

  /** Only one heartbeat is in flight at a time. Changes in the meantime go into the next one. */
  #heartbeat(): void {
    if (!this.isActive || this.#heartbeatInFlight) return;
    const { topic, rebalanceTimeoutMs = 3000 } = this.options;
    const attempt = this.attempt;
    const partitions = this.assigned.toSorted((one, other) => one - other);
    const owned = partitions.join();
    const isFull = this.#reported === null;
    const full = isFull && { rebalanceTimeoutMs, subscribedTopicNames: [topic] };
    const topicPartitions = partitions.length === 0 ? [] : [{ topicId: this.#topicId, partitions }];
    const body = { ...this.#identity(this.#epoch), ...full, ...(this.#reported !== owned && { topicPartitions }) };
    this.#reported = owned;
    this.#heartbeatInFlight = true;
    const requestedAtMs = this.cluster.lifecycle.nowMs;
    this.link.send({
      api: consumerGroupHeartbeat,
      body: () => body,
      done: (response) => {
        this.#heartbeatInFlight = false;
        if (!this.isActive) return;
        if (attempt !== this.attempt) return this.#heartbeat();
        if (response.kind !== "responded") this.#tryAgain();
        else if (response.body.errorCode === errorCodes.NONE) this.#onHeartbeatResponse(response.body, requestedAtMs);
        else this.#onHeartbeatError(response.body.errorCode);
      },
    });
  }

  #tryAgain(): void {
    this.#reported = null;
    this.#heartbeatIn(this.cluster.retryBackoffMs);
  }

  #onHeartbeatResponse(
    { memberEpoch, heartbeatIntervalMs, assignment }: ResponseOf<typeof consumerGroupHeartbeat>,
    requestedAtMs: number,
  ): void {
    const { group, topic, history } = this.options;
    const hasMoved = memberEpoch !== this.#epoch || assignment !== null;
    this.#epoch = memberEpoch;
    if (assignment !== null) {
      // It is subscribed to this topic alone.
      this.#topicId = assignment.topicPartitions[0]?.topicId ?? this.#topicId;
      this.#target = new Set(assignment.topicPartitions.flatMap(({ partitions }) => partitions));
    }
    if (hasMoved) {
      const member = this.groupInstanceId ?? this.#memberId;
      const partitions = [...this.#target];
      const assigned = { group, generation: memberEpoch, member, topic, partitions, requestedAtMs };
      history.done(this.id, { f: "assigned", ...assigned, protocol: "consumer" });
    }
    this.#heartbeatIn(heartbeatIntervalMs);
    this.#reconcile();
  }

  #onHeartbeatError(error: number): void {
    this.link.noteError(error);
    if (error === errorCodes.FENCED_INSTANCE_ID) return this.exit();
    if (LOST.has(error)) this.#loseAll();
    this.#tryAgain();
  }

  /** Revokes partitions first, then adds the new ones and acknowledges immediately. */
  #reconcile(): void {
    if (this.#isRevoking) return;
    const leaving = this.assigned.filter((partition) => !this.#target.has(partition));
    if (leaving.length > 0) return this.#revoke(leaving);
    const added = [...this.#target].filter((partition) => !this.#owned.has(partition));
    for (const partition of added) this.#owned.set(partition, { isRead: false });
    if (added.length > 0)
      this.#fetchCommitted(new Map(added.map((partition) => [partition, this.#owned.get(partition)!])));
    if (this.#reported !== this.assigned.toSorted((one, other) => one - other).join()) this.#heartbeat();
  }

  #revoke(partitions: readonly number[]): void {
    const attempt = this.attempt;
    const positions = this.fetcher.positionsOf(partitions);
    for (const partition of partitions) this.fetcher.revoke(partition);
    this.#isRevoking = true;
    this.committer.commitNext(this.#committing(), positions, (error) => {
      this.link.noteError(error ?? errorCodes.NONE);
      if (attempt !== this.attempt) return;
      this.#isRevoking = false;
      this.committer.forget();
      for (const partition of partitions) this.#owned.delete(partition);
      this.#reconcile();
    });
  }

  /** Fetches the committed offsets, retrying until it succeeds. */
  #fetchCommitted(requested: ReadonlyMap<number, Owned>): void {
    const left = new Map([...requested].filter(([partition, owned]) => this.#owned.get(partition) === owned));
    if (left.size === 0) return;
    const member = { memberId: this.#memberId, generation: this.#epoch };
    fetchCommitted({ ...this.context, ...member, partitions: [...left.keys()] }, (offsets) => {
      if (!this.isActive) return;
      if (offsets === null) return this.cluster.retryLater(() => this.#fetchCommitted(left));
      for (const [partition, owned] of left) {
        if (this.#owned.get(partition) !== owned) continue;
        owned.isRead = true;
        const offset = offsets.get(partition)!;
        this.fetcher.assign(partition, offset < 0 ? null : offset, "committed");
      }
    });
  }

  /** Errors are ignored here because the next heartbeat reports them. */
  #commitPositions(): void {
    if (this.#epoch > 0) this.committer.commit(this.#committing(), this.fetcher.positionsOf(this.assigned), () => {});
  }

  #committing() {
    return { memberId: this.#memberId, generation: this.#epoch, groupInstanceId: this.groupInstanceId };
  }

  #loseAll(): void {
    this.#epoch = 0;
    this.#owned.clear();
    this.#target = new Set();
    this.#reported = null;
    this.#isRevoking = false;
    this.dropPositions();
  }

  #leave(): void {
    const body = this.#identity(this.groupInstanceId === null ? LEAVE_EPOCH : STATIC_LEAVE_EPOCH);
    this.link.send({ api: consumerGroupHeartbeat, body: () => body, done: () => this.exit() });
  }

  #identity(memberEpoch: number) {
    const { group: groupId } = this.options;
    return { groupId, memberId: this.#memberId, memberEpoch, instanceId: this.groupInstanceId };
  }
}
