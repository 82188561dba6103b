import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { check } from "../../coordinator/testing/history.ts";
import type { HeartbeatRequest, HeartbeatResult } from "../consumer/heartbeat-messages.ts";
import { LEAVE_GROUP_EPOCH, LEAVE_STATIC_MEMBER_EPOCH } from "../consumer/member.ts";
import { partitionsOf, type TopicPartitions } from "../consumer/owned-partitions.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import type { ConsumerHistory, Owner } from "./consumer-history.ts";
import type { Destination } from "./sim-coordinators.ts";
import { COORDINATOR_ERRORS, SimRequests } from "./sim-requests.ts";
import { ORDERS } from "./sim-topics.ts";

export const SESSION_TIMEOUT_MS = 15_000;
export const REBALANCE_TIMEOUT_MS = 10_000;

/** The simulation's services for a member. */
export interface ConsumerContext {
  readonly random: SeededRandom;
  readonly history: ConsumerHistory;
  nowMs(): number;
  readonly topicNames: readonly string[];
  /** Id of the topic whose offsets are committed. */
  readonly ordersId: string;
  ordersPartitionCount(): number;
  /** Called with each assignment that a member receives. */
  onAssignment(groupId: string, response: HeartbeatResult & { readonly assignment: readonly TopicPartitions[] }): void;
}

interface Subscription {
  readonly topicNames: readonly string[];
  readonly topicRegex: string;
  readonly assignor: string | null;
}

/** A past ownership, for which a commit may still be in flight. */
interface Before {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly partition: number;
}

const { FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID } = errorCodes;

const COMMIT_REJECTIONS: ReadonlySet<number> = new Set([
  errorCodes.STALE_MEMBER_EPOCH,
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.GROUP_ID_NOT_FOUND,
]);

/**
 * Simulates a consumer with `group.protocol=consumer`. It sends heartbeats, accepts partitions immediately and revokes
 * them after a delay. It can lose responses, crash and restart.
 */
export class SimConsumer implements Owner {
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly #context: ConsumerContext;
  readonly #random: SeededRandom;
  readonly #history: ConsumerHistory;
  /** From version 1 on, clients generate their member ids. */
  readonly #isModern: boolean;
  #memberId = "";
  #epoch = 0;
  #subscription: Subscription;
  /** Entries have the form `topicId partition`. */
  readonly #owned = new Set<string>();
  readonly #toRevoke = new Set<string>();
  /** The fields last sent to this coordinator. Reset when a response is lost. */
  #lastSent: { readonly to: GroupCoordinator; readonly subscription: Subscription; readonly owned: string } | null =
    null;
  /** Whether the last heartbeat got a response from the actual coordinator. */
  #isUpToDate = false;
  #lastResponseMs = 0;
  /** Earliest time at which the coordinator may have requested a revocation. */
  #unsettledSinceMs: number | null = null;
  /** The last request sent before the member was removed; null if it has rejoined since. */
  #removedBefore: number | null = null;
  #before: Before | null = null;
  readonly #requests = new SimRequests();

  constructor(options: { groupId: string; instanceId: string | null; around: ConsumerContext }) {
    this.groupId = options.groupId;
    this.instanceId = options.instanceId;
    this.#context = options.around;
    this.#random = options.around.random;
    this.#history = options.around.history;
    this.#isModern = this.#random.percent(80);
    this.#subscription = this.#subscribe();
    this.restart();
  }

  get name(): string {
    return `${this.instanceId ?? "member"} ${this.#memberId}`;
  }

  get memberId(): string {
    return this.#memberId;
  }

  get epoch(): number {
    return this.#epoch;
  }

  get subscription(): Subscription {
    return this.#subscription;
  }

  /** Entries have the form `topicId partition`. */
  get owned(): ReadonlySet<string> {
    return this.#owned;
  }

  get mayBeRemoved(): boolean {
    const nowMs = this.#context.nowMs();
    const unsettledMs = nowMs - (this.#unsettledSinceMs ?? nowMs);
    const isLate = nowMs - this.#lastResponseMs >= SESSION_TIMEOUT_MS || unsettledMs >= REBALANCE_TIMEOUT_MS;
    return this.#removedBefore !== null || isLate;
  }

  /** Simulates a crash and restart. */
  restart(): void {
    this.#loseResponse();
    this.#loseAll();
    this.#memberId = this.#isModern ? this.#random.uuid() : "";
    this.#before = null;
  }

  /** Drops the pending request if its node has died. */
  notice(): void {
    if (this.#requests.isLost) this.#loseResponse();
  }

  /** Records that an admin client removed the member. */
  removedByOperator(): void {
    this.#removedBefore = this.#requests.current;
    this.#history.mark("removed by an operator");
  }

  act(to: Destination, { calm }: { calm: boolean }): void {
    // Within an epoch, members may commit for any partition, as in Kafka.
    const isLate = this.#before !== null && this.#before.memberEpoch < this.#epoch;
    if (!calm && isLate && this.#random.percent(5)) this.#sendCommit(to, this.#before!);
    if (this.#toRevoke.size > 0 && this.#random.percent(calm ? 50 : 20)) this.#revoke();
    if (this.#requests.isWaiting) {
      if (!calm && this.#random.percent(5)) this.#loseResponse();
      return;
    }
    const what = this.#epoch === 0 ? 0 : this.#random.below(calm ? 80 : 100);
    if (what < 60) this.#heartbeat(to);
    else if (what < 80) this.#commit(to);
    else if (what < 90) this.#fetch(to);
    else if (what < 96) this.#subscription = this.#subscribe();
    else this.leave(to);
  }

  #subscribe(): Subscription {
    const { topicNames } = this.#context;
    const some = topicNames.filter(() => this.#random.percent(50));
    const assignor = this.#random.pick([null, null, "uniform", "range"]);
    if (this.#random.percent(20)) return { topicNames: some, topicRegex: "p.*", assignor };
    return { topicNames: this.#random.percent(60) || some.length === 0 ? topicNames : some, topicRegex: "", assignor };
  }

  #heartbeat(to: Destination): void {
    const { groupId } = this;
    const owned = [...this.#owned].sort();
    const subscription = this.#subscription;
    const lastSent = this.#epoch === 0 || this.#lastSent?.to !== to.coordinator ? null : this.#lastSent;
    const isNew = lastSent?.subscription !== subscription;
    const request = {
      ...this.#identity(this.#epoch),
      rebalanceTimeoutMs: lastSent === null ? REBALANCE_TIMEOUT_MS : null,
      topicNames: isNew ? subscription.topicNames : null,
      topicRegex: isNew ? subscription.topicRegex : null,
      assignor: isNew ? subscription.assignor : null,
      owned: lastSent?.owned === owned.join() ? null : partitionsOf(owned.map(topicPartition)),
    };
    this.#lastSent = { to: to.coordinator, subscription, owned: owned.join() };
    const sentMs = this.#context.nowMs();
    this.#unsettledSinceMs ??= sentMs;
    const hasGivenUp = this.#toRevoke.size === 0;
    const lastResponseMs = this.#lastResponseMs;
    if (to.isLeader()) this.#lastResponseMs = sentMs;
    const onResponse = this.#requests.track<HeartbeatResult>(to, (response) => {
      if (response.errorCode !== errorCodes.NONE) return this.#onError(to, response.errorCode);
      const isTrue = to.isLeader();
      this.#isUpToDate = isTrue;
      this.#onHeartbeat(response, isTrue);
      if (isTrue && hasGivenUp && this.#toRevoke.size === 0) this.#unsettledSinceMs = null;
    });
    let isAtOnce = true;
    to.coordinator.heartbeatOfConsumer(request, (response) => {
      if (response.errorCode === errorCodes.NONE && response.assignment !== null)
        this.#context.onAssignment(groupId, { ...response, assignment: response.assignment });
      // A rejected heartbeat does not renew the session.
      else if (response.errorCode !== errorCodes.NONE && isAtOnce) this.#lastResponseMs = lastResponseMs;
      onResponse(response);
    });
    isAtOnce = false;
  }

  /** `isTrue`: the response is from the actual coordinator, not from a deposed one. */
  #onHeartbeat(response: HeartbeatResult, isTrue: boolean): void {
    if (isTrue && this.#epoch === 0 && this.#requests.current > (this.#removedBefore ?? 0)) this.#removedBefore = null;
    this.#memberId = response.memberId;
    this.#epoch = response.memberEpoch;
    if (!isTrue) this.#history.mark("response from a deposed leader");
    if (response.assignment !== null) this.#take(response.assignment, isTrue);
  }

  #take(assignment: readonly TopicPartitions[], isTrue: boolean): void {
    const given = new Set(
      assignment.flatMap(({ topicId, partitions }) => partitions.map((one) => `${topicId} ${one}`)),
    );
    this.#toRevoke.clear();
    for (const partition of this.#owned) if (!given.has(partition)) this.#toRevoke.add(partition);
    for (const partition of given) {
      this.#owned.add(partition);
      if (isTrue) this.#history.given(this, this.#inGroup(partition));
    }
  }

  #revoke(): void {
    this.#history.mark("partitions revoked");
    for (const partition of this.#toRevoke) this.#lose(partition);
    this.#toRevoke.clear();
  }

  #loseAll(): void {
    for (const partition of this.#owned) this.#lose(partition);
    this.#toRevoke.clear();
    this.#epoch = 0;
    this.#lastSent = null;
    this.#unsettledSinceMs = null;
  }

  #lose(partition: string): void {
    const [topicId, number] = partition.split(" ");
    if (topicId === this.#context.ordersId)
      this.#before = { memberId: this.#memberId, memberEpoch: this.#epoch, partition: Number(number) };
    this.#owned.delete(partition);
    this.#history.givenUp(this, this.#inGroup(partition));
  }

  #onError(to: Destination, error: number): void {
    this.#lastSent = null;
    if (COORDINATOR_ERRORS.has(error)) {
      this.#isUpToDate = false;
      return;
    }
    if (error === FENCED_MEMBER_EPOCH || error === UNKNOWN_MEMBER_ID) {
      const isFenced = error === FENCED_MEMBER_EPOCH;
      const isExplained = isFenced ? !this.#isUpToDate : this.#epoch === 0 || this.mayBeRemoved;
      check(isExplained || !to.isLeader(), `${this.name} was fenced without a reason: ${error}`);
      this.#history.mark("fenced");
      if (error === UNKNOWN_MEMBER_ID) this.#removedBefore = this.#requests.current;
      this.#loseAll();
      return;
    }
    // Any other error would be fatal for a real client.
    const isOfInstance = error === FENCED_INSTANCE_ID || error === UNRELEASED_INSTANCE_ID;
    check(isOfInstance || !to.isLeader(), `${this.name} received unexpected error ${error}`);
    if (error === UNRELEASED_INSTANCE_ID) this.#history.mark("instance id not released");
    this.restart();
  }

  /** Simulates a clean shutdown and restart. */
  leave(to: Destination): void {
    const isForAWhile = this.instanceId !== null && this.#random.percent(80);
    const identity = this.#identity(isForAWhile ? LEAVE_STATIC_MEMBER_EPOCH : LEAVE_GROUP_EPOCH);
    this.#loseAll();
    const rest = { rebalanceTimeoutMs: null, topicNames: null, topicRegex: null, assignor: null, owned: null };
    to.coordinator.heartbeatOfConsumer({ ...identity, ...rest }, ({ errorCode }) => {
      if (errorCode === errorCodes.NONE) this.#history.mark(isForAWhile ? "left temporarily" : "left");
    });
    this.restart();
  }

  #commit(to: Destination): void {
    const partitions = [...this.#owned].map((one) => one.split(" ")).filter(([id]) => id === this.#context.ordersId);
    if (partitions.length === 0) return;
    const partition = Number(this.#random.pick(partitions)[1]);
    this.#sendCommit(to, { memberId: this.#memberId, memberEpoch: this.#epoch, partition });
  }

  #sendCommit(to: Destination, { memberId, memberEpoch, partition }: Before): void {
    const { groupId, instanceId } = this;
    const { ordersId: topicId } = this.#context;
    const offset = this.#history.offsets.issue(groupId, partition);
    const owner = this.#history.ownerOf(this.#inGroup(`${topicId} ${partition}`));
    const mayBeRejected = owner !== this || this.mayBeRemoved || !to.isLeader() || memberEpoch !== this.#epoch;
    const onResponse = ([error]: readonly number[]) => {
      if (error === errorCodes.NONE) {
        check(owner === undefined || owner === this, `${this.name} has committed for a partition of ${owner?.name}`);
        this.#history.offsets.acknowledged(groupId, partition, offset);
        this.#history.mark("commit acknowledged");
        return;
      }
      check(
        COORDINATOR_ERRORS.has(error!) || COMMIT_REJECTIONS.has(error!),
        `${this.name} received unexpected commit error ${error}`,
      );
      if (!COMMIT_REJECTIONS.has(error!)) return;
      check(
        mayBeRejected,
        `${this.name} owns ${partition} in epoch ${memberEpoch}, but its commit was rejected: ${error}`,
      );
      this.#history.mark("commit rejected");
    };
    const offsets = [{ topic: ORDERS, topicId, partition, offset, leaderEpoch: -1, metadata: "" }];
    const from = { groupId, memberId, groupInstanceId: instanceId, generationId: memberEpoch };
    to.coordinator.commitOffsets({ ...from, retentionMs: -1, knowsGroupIdNotFound: true, offsets }, onResponse);
  }

  #fetch(to: Destination): void {
    const { groupId } = this;
    const partitions = [0, 1, 2, 3, 4, 5, 6, 7];
    const member = { memberId: this.#memberId, memberEpoch: this.#epoch };
    const request = {
      groupId,
      topics: [{ topic: ORDERS, partitions }],
      requireStable: this.#random.percent(50),
      member,
    };
    to.coordinator.fetchOffsets(request, ({ errorCode, topics }) => {
      if (errorCode !== errorCodes.NONE || !to.isLeader()) return;
      for (const { partition, committed } of topics[0]!.partitions) {
        this.#history.offsets.seen(groupId, partition, committed?.offset ?? 0);
      }
    });
  }

  /** Simulates a disconnect or timeout, after which the member cannot know what the coordinator received. */
  #loseResponse(): void {
    if (this.#requests.isWaiting) this.#history.mark("response lost");
    this.#requests.abandon();
    this.#isUpToDate = false;
    this.#lastSent = null;
  }

  #identity(
    memberEpoch: number,
  ): Omit<HeartbeatRequest, "rebalanceTimeoutMs" | "topicNames" | "topicRegex" | "assignor" | "owned"> {
    const { groupId, instanceId } = this;
    const client = { rackId: null, clientId: "consumer", clientHost: "/127.0.0.1" };
    return { groupId, memberId: this.#memberId, memberEpoch, instanceId, ...client, maySee: () => true };
  }

  #inGroup(partition: string): string {
    return `${this.groupId} ${partition}`;
  }
}

function topicPartition(partition: string): TopicPartitions {
  const [topicId = "", number] = partition.split(" ");
  return { topicId, partitions: [Number(number)] };
}
