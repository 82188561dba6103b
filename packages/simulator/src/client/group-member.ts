import { errorCodes, heartbeat, joinGroup, leaveGroup, type ResponseOf, syncGroup } from "@chronik/kafka-protocol";
import { ClusterClient } from "./cluster-client.ts";
import { fetchCommitted } from "./committed-offsets.ts";
import { CoordinatorLink } from "./coordinator-link.ts";
import { Fetcher, type FetchOptions } from "./fetcher.ts";
import { OffsetCommitter } from "./offset-committer.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";
import { decodeAssignment, encodeSubscription, RANGE, rangeAssignments } from "./range-assignor.ts";

/** Times are in simulated milliseconds. Without a committed offset, a member starts at the beginning of the log. */
export interface GroupMemberOptions extends ClientOptions, Omit<FetchOptions, "reset"> {
  readonly group: string;
  readonly topic: string;
  /** Its `group.instance.id`, which makes it a static member (KIP-345). Default null. */
  readonly groupInstanceId?: string | null;
  /** Default 3000. */
  readonly sessionTimeoutMs?: number;
  /** Default: the session timeout. */
  readonly rebalanceTimeoutMs?: number;
  /** Default a third of the session timeout. */
  readonly heartbeatIntervalMs?: number;
  /** Default 500. */
  readonly commitIntervalMs?: number;
  /** Whether {@link GroupMember.stop} sends LeaveGroup. Default true, or false for static members. */
  readonly leavesOnStop?: boolean;
  /** Whether other members may use the consumer protocol, so that generations are member epochs. Default false. */
  readonly isInMixedGroup?: boolean;
}

/** In `asking`, the member fetches the committed offsets of its assignment. In `stable`, it consumes. */
type State = "stopped" | "joining" | "syncing" | "asking" | "stable" | "leaving";

type Joined = ResponseOf<typeof joinGroup>;

const PROTOCOL_TYPE = "consumer";
/** Added to the rebalance timeout to get the JoinGroup request timeout. */
const JOIN_MARGIN_MS = 2000;

/**
 * A group member that uses the classic protocol. It joins, receives a range of partitions, resumes from the committed
 * offsets, and commits periodically and before revoking a partition.
 *
 * Invariants:
 * - It commits only offsets that the history records as polled.
 * - Each join increments `#attempt`. Responses for an older attempt are ignored.
 */
export class GroupMember implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: GroupMemberOptions;
  readonly #cluster: ClusterClient;
  readonly #link: CoordinatorLink;
  readonly #fetcher: Fetcher;
  readonly #committer: OffsetCommitter;
  readonly #groupInstanceId: string | null;
  readonly #sessionTimeoutMs: number;
  #state: State = "stopped";
  #attempt = 0;
  #memberId = "";
  #generation = -1;
  #assigned: readonly number[] = [];
  #fenced = false;

  constructor(options: GroupMemberOptions) {
    const { id, group, topic, history } = options;
    this.id = id;
    this.#options = options;
    this.#groupInstanceId = options.groupInstanceId ?? null;
    this.#sessionTimeoutMs = options.sessionTimeoutMs ?? 3000;
    this.#cluster = new ClusterClient(options);
    const cluster = this.#cluster;
    this.#link = new CoordinatorLink(cluster, group);
    this.#fetcher = new Fetcher({ ...options, reset: "earliest", cluster });
    this.#committer = new OffsetCommitter({ cluster, link: this.#link, history, group, topic });
  }

  get idle(): boolean {
    return this.#state === "stopped";
  }

  /** Whether it has an assignment and is consuming. */
  get stable(): boolean {
    return this.#state === "stable";
  }

  /** Whether it exited because another process took over its instance id. */
  get fenced(): boolean {
    return this.#fenced;
  }

  get generation(): number {
    return this.#generation;
  }

  /** The assigned partitions; empty during a rebalance. */
  get assigned(): readonly number[] {
    return this.#assigned;
  }

  /** Returns the next offset to read, or undefined if the partition is not assigned. */
  position(partition: number): number | undefined {
    return this.#fetcher.position(partition);
  }

  start(): void {
    this.#cluster.follow(this.#options.topic);
    this.#heartbeatLater();
    this.#commitLater();
    this.#join();
  }

  /** Commits, leaves the group if configured to, and disconnects. */
  stop(): void {
    if (this.#state === "stopped" || this.#state === "leaving") return;
    const wasStable = this.#state === "stable";
    const positions = this.#fetcher.positionsOf(this.#assigned);
    this.#revokeAssignment("leaving");
    if (wasStable) this.#committer.commitLast(this.#committing(), positions, () => this.#leave());
    else this.#leave();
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

  #join(): void {
    const attempt = this.#revokeAssignment("joining");
    const { group, topic, rebalanceTimeoutMs } = this.#options;
    const timeoutMs = rebalanceTimeoutMs ?? this.#sessionTimeoutMs;
    this.#link.send({
      api: joinGroup,
      timeoutMs: timeoutMs + JOIN_MARGIN_MS,
      body: (version) => ({
        groupId: group,
        sessionTimeoutMs: this.#sessionTimeoutMs,
        rebalanceTimeoutMs: timeoutMs,
        memberId: this.#memberId,
        ...(version >= 5 && { groupInstanceId: this.#groupInstanceId }),
        protocolType: PROTOCOL_TYPE,
        protocols: [{ name: RANGE, metadata: encodeSubscription(topic) }],
      }),
      done: (response) => {
        if (attempt !== this.#attempt) return;
        if (response.kind !== "responded") return this.#rejoinLater();
        const { errorCode, memberId } = response.body;
        if (errorCode === errorCodes.NONE) return this.#sync(response.body, attempt);
        if (errorCode === errorCodes.MEMBER_ID_REQUIRED) {
          this.#memberId = memberId;
          return this.#join();
        }
        this.#noteError(errorCode);
        this.#rejoinLater();
      },
    });
  }

  #sync(joined: Joined, attempt: number): void {
    const { group, topic } = this.#options;
    this.#memberId = joined.memberId;
    this.#generation = joined.generationId;
    this.#state = "syncing";
    const leads = joined.leader === joined.memberId && !joined.skipAssignment;
    const partitionCount = this.#cluster.metadata.partitionCount(topic);
    // Partitions cannot be assigned until the topic's metadata is known.
    if (leads && partitionCount === 0) return this.#rejoinLater();
    const memberIds = joined.members.map(({ memberId }) => memberId);
    this.#link.send({
      api: syncGroup,
      timeoutMs: this.#sessionTimeoutMs + JOIN_MARGIN_MS,
      body: (version) => ({
        groupId: group,
        generationId: this.#generation,
        memberId: this.#memberId,
        ...(version >= 3 && { groupInstanceId: this.#groupInstanceId }),
        protocolType: PROTOCOL_TYPE,
        protocolName: RANGE,
        assignments: leads ? rangeAssignments(memberIds, topic, partitionCount) : [],
      }),
      done: (response) => {
        if (attempt !== this.#attempt) return;
        if (response.kind !== "responded") return this.#rejoinLater();
        const { errorCode, assignment } = response.body;
        if (errorCode === errorCodes.NONE) return this.#begin(decodeAssignment(assignment, topic), attempt);
        this.#noteError(errorCode);
        this.#rejoinLater();
      },
    });
  }

  /** Accepts an assignment and fetches its committed offsets. */
  #begin(partitions: readonly number[], attempt: number): void {
    const { group, topic, history } = this.#options;
    const generation = this.#generation;
    const member = this.#groupInstanceId ?? this.#memberId;
    const protocol = this.#options.isInMixedGroup && { protocol: "mixed" as const };
    history.done(this.id, { f: "assigned", group, generation, member, topic, partitions, ...protocol });
    this.#assigned = partitions;
    this.#state = "asking";
    this.#fetchCommitted(attempt);
  }

  #fetchCommitted(attempt: number): void {
    const { group, topic, history } = this.#options;
    const [cluster, link, generation, partitions] = [this.#cluster, this.#link, this.#generation, this.#assigned];
    if (partitions.length === 0) {
      this.#state = "stable";
      return;
    }
    fetchCommitted({ cluster, link, history, group, topic, partitions, generation }, (offsets) => {
      if (attempt !== this.#attempt) return;
      if (offsets === null) {
        cluster.lifecycle.after(cluster.retryBackoffMs, () => {
          if (attempt === this.#attempt) this.#fetchCommitted(attempt);
        });
        return;
      }
      this.#state = "stable";
      for (const [partition, offset] of offsets) {
        this.#fetcher.assign(partition, offset < 0 ? null : offset, "committed");
      }
    });
  }

  #heartbeatLater(): void {
    const intervalMs = this.#options.heartbeatIntervalMs ?? this.#sessionTimeoutMs / 3;
    this.#cluster.lifecycle.after(intervalMs, () => {
      if (this.#state === "stopped" || this.#state === "leaving") return;
      if (this.#state === "stable" || this.#state === "asking") this.#heartbeat();
      this.#heartbeatLater();
    });
  }

  #heartbeat(): void {
    const attempt = this.#attempt;
    this.#link.send({
      api: heartbeat,
      body: (version) => ({
        groupId: this.#options.group,
        generationId: this.#generation,
        memberId: this.#memberId,
        ...(version >= 3 && { groupInstanceId: this.#groupInstanceId }),
      }),
      done: (response) => {
        if (attempt !== this.#attempt || response.kind !== "responded") return;
        const { errorCode } = response.body;
        if (errorCode !== errorCodes.NONE) this.#onError(errorCode);
      },
    });
  }

  #commitLater(): void {
    this.#cluster.lifecycle.after(this.#options.commitIntervalMs ?? 500, () => {
      if (this.#state === "stopped" || this.#state === "leaving") return;
      if (this.#state === "stable") this.#commitPositions();
      this.#commitLater();
    });
  }

  #commitPositions(): void {
    const attempt = this.#attempt;
    this.#committer.commit(this.#committing(), this.#fetcher.positionsOf(this.#assigned), (error) => {
      if (attempt === this.#attempt && error !== null && error !== errorCodes.NONE) this.#onError(error);
    });
  }

  #committing() {
    return { memberId: this.#memberId, generation: this.#generation, groupInstanceId: this.#groupInstanceId };
  }

  /** Handles a heartbeat or commit error, which may end the assignment. */
  #onError(error: number): void {
    this.#noteError(error);
    if (this.#state === "stopped") return;
    if (error === errorCodes.REBALANCE_IN_PROGRESS) {
      const positions = this.#fetcher.positionsOf(this.#assigned);
      const attempt = this.#revokeAssignment("joining");
      this.#committer.commitNext(this.#committing(), positions, () => {
        if (attempt === this.#attempt) this.#join();
      });
    } else if (error === errorCodes.UNKNOWN_MEMBER_ID || error === errorCodes.ILLEGAL_GENERATION) {
      this.#join();
    }
  }

  /** Stops reading and returns the number of the new attempt. */
  #revokeAssignment(state: "joining" | "leaving"): number {
    this.#state = state;
    this.#assigned = [];
    this.#fetcher.revokeAll();
    this.#committer.forget();
    return ++this.#attempt;
  }

  #noteError(error: number): void {
    this.#link.noteError(error);
    if (error === errorCodes.UNKNOWN_MEMBER_ID) this.#memberId = "";
    if (error !== errorCodes.FENCED_INSTANCE_ID) return;
    this.#fenced = true;
    this.#end();
  }

  #rejoinLater(): void {
    if (this.#state === "stopped") return;
    const attempt = this.#attempt;
    this.#cluster.lifecycle.after(this.#cluster.retryBackoffMs, () => {
      if (attempt === this.#attempt) this.#join();
    });
  }

  #leave(): void {
    const leaves = this.#options.leavesOnStop ?? this.#groupInstanceId === null;
    if (!leaves || this.#memberId === "") return this.#end();
    const memberId = this.#memberId;
    this.#link.send({
      api: leaveGroup,
      body: (version) => {
        const groupId = this.#options.group;
        if (version < 3) return { groupId, memberId };
        return { groupId, members: [{ memberId, groupInstanceId: this.#groupInstanceId }] };
      },
      done: () => this.#end(),
    });
  }

  #end(): void {
    if (this.#state === "stopped") return;
    this.kill();
    this.onIdle();
  }
}
