import { errorCodes, heartbeat, joinGroup, leaveGroup, type ResponseOf, syncGroup } from "@chronik/kafka-protocol";
import { fetchCommitted } from "./committed-offsets.ts";
import { GroupClient, type GroupClientOptions } from "./group-client.ts";
import { decodeAssignment, encodeSubscription, RANGE, rangeAssignments } from "./range-assignor.ts";

export interface GroupMemberOptions extends GroupClientOptions {
  /** Also the rebalance timeout. Default 3000. */
  readonly sessionTimeoutMs?: number;
  /** Whether other members may use the consumer protocol, so that generations are member epochs. Default false. */
  readonly isInMixedGroup?: boolean;
}

/** In `resuming`, the member fetches the committed offsets of its assignment. In `stable`, it consumes. */
type State = "joining" | "resuming" | "stable";

type Joined = ResponseOf<typeof joinGroup>;

const PROTOCOL_TYPE = "consumer";
/** Added to the rebalance timeout to get the JoinGroup request timeout. */
const JOIN_MARGIN_MS = 2000;

/**
 * A group member that uses the classic protocol. It joins, receives a range of partitions, resumes from the committed
 * offsets, and commits periodically and before revoking a partition.
 */
export class GroupMember extends GroupClient<GroupMemberOptions> {
  readonly #sessionTimeoutMs = this.options.sessionTimeoutMs ?? 3000;
  #state: State = "joining";
  #memberId = "";
  #generation = -1;
  #assigned: readonly number[] = [];
  #fenced = false;

  get stable(): boolean {
    return this.running && this.#state === "stable";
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

  start(): void {
    this.running = true;
    this.cluster.follow(this.options.topic);
    this.every(this.#sessionTimeoutMs / 3, () => this.#heartbeat());
    this.every(this.options.commitIntervalMs ?? 500, () => this.#commitPositions());
    this.#join();
  }

  /** Commits, leaves the group unless it is a static member, and disconnects. */
  override stop(): void {
    if (!this.isActive) return;
    const wasStable = this.#state === "stable";
    const positions = this.fetcher.positionsOf(this.#assigned);
    this.isLeaving = true;
    this.#revokeAssignment();
    if (wasStable) this.committer.commitLast(this.#committing(), positions, () => this.#leave());
    else this.#leave();
  }

  #join(): void {
    const attempt = this.#revokeAssignment();
    const { group, topic } = this.options;
    this.link.send({
      api: joinGroup,
      timeoutMs: this.#sessionTimeoutMs + JOIN_MARGIN_MS,
      body: (version) => ({
        groupId: group,
        sessionTimeoutMs: this.#sessionTimeoutMs,
        rebalanceTimeoutMs: this.#sessionTimeoutMs,
        memberId: this.#memberId,
        ...(version >= 5 && { groupInstanceId: this.groupInstanceId }),
        protocolType: PROTOCOL_TYPE,
        protocols: [{ name: RANGE, metadata: encodeSubscription(topic) }],
      }),
      done: (response) => {
        if (attempt !== this.attempt) return;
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
    const { group, topic } = this.options;
    this.#memberId = joined.memberId;
    this.#generation = joined.generationId;
    const leads = joined.leader === joined.memberId && !joined.skipAssignment;
    const partitionCount = this.cluster.metadata.partitionCount(topic);
    // Partitions cannot be assigned until the topic's metadata is known.
    if (leads && partitionCount === 0) return this.#rejoinLater();
    const memberIds = joined.members.map(({ memberId }) => memberId);
    const requestedAtMs = this.cluster.lifecycle.nowMs;
    this.link.send({
      api: syncGroup,
      timeoutMs: this.#sessionTimeoutMs + JOIN_MARGIN_MS,
      body: (version) => ({
        groupId: group,
        generationId: this.#generation,
        memberId: this.#memberId,
        ...(version >= 3 && { groupInstanceId: this.groupInstanceId }),
        protocolType: PROTOCOL_TYPE,
        protocolName: RANGE,
        assignments: leads ? rangeAssignments(memberIds, topic, partitionCount) : [],
      }),
      done: (response) => {
        if (attempt !== this.attempt) return;
        if (response.kind !== "responded") return this.#rejoinLater();
        const { errorCode, assignment } = response.body;
        if (errorCode === errorCodes.NONE)
          return this.#begin(decodeAssignment(assignment, topic), attempt, requestedAtMs);
        this.#noteError(errorCode);
        this.#rejoinLater();
      },
    });
  }

  /** Accepts an assignment and fetches its committed offsets. */
  #begin(partitions: readonly number[], attempt: number, requestedAtMs: number): void {
    const { group, topic, history } = this.options;
    const generation = this.#generation;
    const member = this.groupInstanceId ?? this.#memberId;
    const protocol = this.options.isInMixedGroup && { protocol: "mixed" as const };
    history.done(this.id, { f: "assigned", group, generation, member, topic, partitions, requestedAtMs, ...protocol });
    this.#assigned = partitions;
    this.#state = "resuming";
    this.#fetchCommitted(attempt);
  }

  #fetchCommitted(attempt: number): void {
    const partitions = this.#assigned;
    if (partitions.length === 0) {
      this.#state = "stable";
      return;
    }
    fetchCommitted({ ...this.context, partitions, generation: this.#generation }, (offsets) => {
      if (attempt !== this.attempt) return;
      if (offsets === null) return this.#retryLater(() => this.#fetchCommitted(attempt));
      this.#state = "stable";
      for (const [partition, offset] of offsets) {
        this.fetcher.assign(partition, offset < 0 ? null : offset, "committed");
      }
    });
  }

  #heartbeat(): void {
    if (this.#state === "joining") return;
    const attempt = this.attempt;
    this.link.send({
      api: heartbeat,
      body: (version) => ({
        groupId: this.options.group,
        generationId: this.#generation,
        memberId: this.#memberId,
        ...(version >= 3 && { groupInstanceId: this.groupInstanceId }),
      }),
      done: (response) => {
        if (attempt !== this.attempt || response.kind !== "responded") return;
        const { errorCode } = response.body;
        if (errorCode !== errorCodes.NONE) this.#onError(errorCode);
      },
    });
  }

  #commitPositions(): void {
    if (this.#state !== "stable") return;
    const attempt = this.attempt;
    this.committer.commit(this.#committing(), this.fetcher.positionsOf(this.#assigned), (error) => {
      if (attempt === this.attempt && error !== null && error !== errorCodes.NONE) this.#onError(error);
    });
  }

  #committing() {
    return { memberId: this.#memberId, generation: this.#generation, groupInstanceId: this.groupInstanceId };
  }

  /** Handles a heartbeat or commit error, which may end the assignment. */
  #onError(error: number): void {
    this.#noteError(error);
    if (!this.running) return;
    if (error === errorCodes.REBALANCE_IN_PROGRESS) {
      const positions = this.fetcher.positionsOf(this.#assigned);
      const attempt = this.#revokeAssignment();
      this.committer.commitNext(this.#committing(), positions, () => {
        if (attempt === this.attempt) this.#join();
      });
    } else if (error === errorCodes.UNKNOWN_MEMBER_ID || error === errorCodes.ILLEGAL_GENERATION) {
      this.#join();
    }
  }

  /** Stops reading and returns the number of the new attempt. */
  #revokeAssignment(): number {
    this.#state = "joining";
    this.#assigned = [];
    return this.dropPositions();
  }

  #noteError(error: number): void {
    this.link.noteError(error);
    if (error === errorCodes.UNKNOWN_MEMBER_ID) this.#memberId = "";
    if (error !== errorCodes.FENCED_INSTANCE_ID) return;
    this.#fenced = true;
    this.exit();
  }

  #rejoinLater(): void {
    if (this.running) this.#retryLater(() => this.#join());
  }

  /** Calls back after the backoff, unless another attempt has begun by then. */
  #retryLater(callback: () => void): void {
    const { attempt } = this;
    this.cluster.retryLater(() => {
      if (attempt === this.attempt) callback();
    });
  }

  #leave(): void {
    if (this.groupInstanceId !== null || this.#memberId === "") return this.exit();
    const memberId = this.#memberId;
    this.link.send({
      api: leaveGroup,
      body: (version) => {
        const groupId = this.options.group;
        if (version < 3) return { groupId, memberId };
        return { groupId, members: [{ memberId, groupInstanceId: null }] };
      },
      done: () => this.exit(),
    });
  }
}
