import { consumerGroupHeartbeat, errorCodes, type ResponseOf } from "@chronik/kafka-protocol";
import { ClusterClient } from "./cluster-client.ts";
import { fetchCommitted } from "./committed-offsets.ts";
import { CoordinatorLink } from "./coordinator-link.ts";
import { Fetcher, type FetchOptions } from "./fetcher.ts";
import { OffsetCommitter } from "./offset-committer.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";

/** Times are in simulated milliseconds. Without a committed offset, a member starts at the beginning of the log. */
export interface ConsumerGroupMemberOptions extends ClientOptions, Omit<FetchOptions, "reset"> {
  readonly group: string;
  readonly topic: string;
  /** Its `group.instance.id`, which makes it a static member. Default null. */
  readonly groupInstanceId?: string | null;
  /** Maximum time to revoke partitions. Default 3000. */
  readonly rebalanceTimeoutMs?: number;
  /** Default 500. */
  readonly commitIntervalMs?: number;
}

/** Member epochs that signal leaving: permanently, or temporarily for a static member. */
const LEAVE_EPOCH = -1;
const STATIC_LEAVE_EPOCH = -2;
/** Heartbeat interval until the coordinator specifies one. */
const FIRST_INTERVAL_MS = 300;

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
 *
 * Invariants:
 * - It commits only offsets that the history records as polled.
 * - Losing the assignment increments `#attempt`. Responses for an older attempt are ignored.
 */
export class ConsumerGroupMember implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: ConsumerGroupMemberOptions;
  readonly #cluster: ClusterClient;
  readonly #link: CoordinatorLink;
  readonly #fetcher: Fetcher;
  readonly #committer: OffsetCommitter;
  readonly #groupInstanceId: string | null;
  readonly #memberId: string;
  #state: "stopped" | "running" | "leaving" = "stopped";
  #attempt = 0;
  #epoch = 0;
  #intervalMs = FIRST_INTERVAL_MS;
  readonly #owned = new Map<number, Owned>();
  /** The latest target assignment from the coordinator. */
  #target: ReadonlySet<number> = new Set();
  #topicId = "";
  /** The owned partitions last reported to the coordinator; null if the full state must be sent again. */
  #reported: string | null = null;
  #isRevoking = false;
  #heartbeatInFlight = false;
  #nextHeartbeat: { cancel(): void } | null = null;

  constructor(options: ConsumerGroupMemberOptions) {
    const { id, group, topic, history } = options;
    this.id = id;
    this.#options = options;
    this.#groupInstanceId = options.groupInstanceId ?? null;
    this.#memberId = `member-${id}`;
    this.#cluster = new ClusterClient(options);
    const cluster = this.#cluster;
    this.#link = new CoordinatorLink(cluster, group);
    this.#fetcher = new Fetcher({ ...options, reset: "earliest", cluster });
    this.#committer = new OffsetCommitter({ cluster, link: this.#link, history, group, topic });
  }

  get idle(): boolean {
    return this.#state === "stopped";
  }

  /** Whether it is reading exactly its target assignment. */
  get stable(): boolean {
    const hasAll = this.#owned.size === this.#target.size && [...this.#owned.values()].every(({ isRead }) => isRead);
    return this.#state === "running" && this.#epoch > 0 && !this.#isRevoking && hasAll;
  }

  /** The partitions that it owns. */
  get assigned(): readonly number[] {
    return [...this.#owned.keys()];
  }

  get epoch(): number {
    return this.#epoch;
  }

  /** Returns the next offset to read, or undefined if it is not reading the partition. */
  position(partition: number): number | undefined {
    return this.#fetcher.position(partition);
  }

  start(): void {
    this.#state = "running";
    this.#cluster.follow(this.#options.topic);
    this.#commitLater();
    this.#heartbeat();
  }

  /** Commits, leaves the group and disconnects. */
  stop(): void {
    if (this.#state !== "running") return;
    const positions = this.#fetcher.positionsOf(this.assigned);
    const committer = this.#committing();
    const hasJoined = this.#epoch > 0;
    this.#loseAll();
    this.#state = "leaving";
    if (!hasJoined) return this.#end();
    this.#committer.commitLast(committer, positions, () => this.#leave());
  }

  kill(): void {
    this.#state = "stopped";
    this.#attempt++;
    this.#fetcher.stop();
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  #heartbeatIn(delayMs: number): void {
    this.#nextHeartbeat?.cancel();
    this.#nextHeartbeat = this.#cluster.lifecycle.after(delayMs, () => this.#heartbeat());
  }

  /** Only one heartbeat is in flight at a time. Changes in the meantime go into the next one. */
  #heartbeat(): void {
    if (this.#state !== "running" || this.#heartbeatInFlight) return;
    const { topic, rebalanceTimeoutMs = 3000 } = this.#options;
    const attempt = this.#attempt;
    const partitions = this.assigned.toSorted((one, other) => one - other);
    const owned = partitions.join();
    const isFull = this.#reported === null;
    const full = isFull && { rebalanceTimeoutMs, subscribedTopicNames: [topic] };
    const topicPartitions = partitions.length === 0 ? [] : [{ topicId: this.#topicId, partitions }];
    const body = { ...this.#identity(this.#epoch), ...full, ...(this.#reported !== owned && { topicPartitions }) };
    this.#reported = owned;
    this.#heartbeatInFlight = true;
    this.#link.send({
      api: consumerGroupHeartbeat,
      body: () => body,
      done: (response) => {
        this.#heartbeatInFlight = false;
        if (this.#state !== "running") return;
        if (attempt !== this.#attempt) return this.#heartbeat();
        if (response.kind !== "responded") this.#tryAgain();
        else if (response.body.errorCode === errorCodes.NONE) this.#onHeartbeatResponse(response.body);
        else this.#onHeartbeatError(response.body.errorCode);
      },
    });
  }

  #tryAgain(): void {
    this.#reported = null;
    this.#heartbeatIn(this.#cluster.retryBackoffMs);
  }

  #onHeartbeatResponse({
    memberEpoch,
    heartbeatIntervalMs,
    assignment,
  }: ResponseOf<typeof consumerGroupHeartbeat>): void {
    const { group, topic, history } = this.#options;
    const hasMoved = memberEpoch !== this.#epoch || assignment !== null;
    this.#epoch = memberEpoch;
    this.#intervalMs = heartbeatIntervalMs;
    if (assignment !== null) {
      // It is subscribed to this topic alone.
      this.#topicId = assignment.topicPartitions[0]?.topicId ?? this.#topicId;
      this.#target = new Set(assignment.topicPartitions.flatMap(({ partitions }) => partitions));
    }
    if (hasMoved) {
      const member = this.#groupInstanceId ?? this.#memberId;
      const partitions = [...this.#target];
      const protocol = "consumer";
      history.done(this.id, { f: "assigned", group, generation: memberEpoch, member, topic, partitions, protocol });
    }
    this.#heartbeatIn(this.#intervalMs);
    this.#reconcile();
  }

  #onHeartbeatError(error: number): void {
    this.#link.noteError(error);
    if (error === errorCodes.FENCED_INSTANCE_ID) return this.#end();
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
    const attempt = this.#attempt;
    const positions = this.#fetcher.positionsOf(partitions);
    for (const partition of partitions) this.#fetcher.revoke(partition);
    this.#isRevoking = true;
    this.#committer.commitNext(this.#committing(), positions, (error) => {
      this.#link.noteError(error ?? errorCodes.NONE);
      if (attempt !== this.#attempt) return;
      this.#isRevoking = false;
      this.#committer.forget();
      for (const partition of partitions) this.#owned.delete(partition);
      this.#reconcile();
    });
  }

  /** Fetches the committed offsets, retrying until it succeeds. */
  #fetchCommitted(asked: ReadonlyMap<number, Owned>): void {
    const left = new Map([...asked].filter(([partition, owned]) => this.#owned.get(partition) === owned));
    if (left.size === 0) return;
    const { group, topic, history } = this.#options;
    const [cluster, link, memberId, generation] = [this.#cluster, this.#link, this.#memberId, this.#epoch];
    const partitions = [...left.keys()];
    fetchCommitted({ cluster, link, history, group, topic, partitions, generation, memberId }, (offsets) => {
      if (this.#state !== "running") return;
      if (offsets === null) {
        cluster.lifecycle.after(cluster.retryBackoffMs, () => this.#fetchCommitted(left));
        return;
      }
      for (const [partition, owned] of left) {
        if (this.#owned.get(partition) !== owned) continue;
        owned.isRead = true;
        const offset = offsets.get(partition)!;
        this.#fetcher.assign(partition, offset < 0 ? null : offset, "committed");
      }
    });
  }

  #commitLater(): void {
    this.#cluster.lifecycle.after(this.#options.commitIntervalMs ?? 500, () => {
      if (this.#state !== "running") return;
      if (this.#epoch > 0) {
        // Errors are ignored here because the next heartbeat reports them.
        this.#committer.commit(this.#committing(), this.#fetcher.positionsOf(this.assigned), () => {});
      }
      this.#commitLater();
    });
  }

  #committing() {
    return { memberId: this.#memberId, generation: this.#epoch, groupInstanceId: this.#groupInstanceId };
  }

  #loseAll(): void {
    this.#attempt++;
    this.#epoch = 0;
    this.#owned.clear();
    this.#target = new Set();
    this.#reported = null;
    this.#isRevoking = false;
    this.#fetcher.revokeAll();
    this.#committer.forget();
  }

  #leave(): void {
    const body = this.#identity(this.#groupInstanceId === null ? LEAVE_EPOCH : STATIC_LEAVE_EPOCH);
    this.#link.send({ api: consumerGroupHeartbeat, body: () => body, done: () => this.#end() });
  }

  #identity(memberEpoch: number) {
    const { group: groupId } = this.#options;
    return { groupId, memberId: this.#memberId, memberEpoch, instanceId: this.#groupInstanceId };
  }

  #end(): void {
    if (this.#state === "stopped") return;
    this.kill();
    this.onIdle();
  }
}
