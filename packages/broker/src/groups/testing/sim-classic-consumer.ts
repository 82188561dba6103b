import { consumerProtocolAssignment, consumerProtocolSubscription, errorCodes } from "@chronik/kafka-protocol";
import { check } from "../../coordinator/testing/history.ts";
import type { JoinResult, SyncRequest, SyncResult } from "../group-messages.ts";
import type { Owner } from "./consumer-history.ts";
import { joinRequest } from "./coordinator-bench.ts";
import { type ConsumerContext, REBALANCE_TIMEOUT_MS, SESSION_TIMEOUT_MS } from "./sim-consumer.ts";
import type { Destination } from "./sim-coordinators.ts";
import { COORDINATOR_ERRORS, SimRequests } from "./sim-requests.ts";
import { ORDERS } from "./sim-topics.ts";

const VERSION = 3;
const { ILLEGAL_GENERATION, MEMBER_ID_REQUIRED, NONE, REBALANCE_IN_PROGRESS, UNKNOWN_MEMBER_ID } = errorCodes;

/** Simulates a consumer of `orders` with `group.protocol=classic`, which is either eager or cooperative (KIP-429). */
export class SimClassicConsumer implements Owner {
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly subscription = { topicNames: [ORDERS], topicRegex: "" };
  memberId = "";
  epoch = -1;
  readonly #context: ConsumerContext;
  readonly #isCooperative: boolean;
  #partitions: readonly number[] = [];
  /** The next request: a JoinGroup, a Heartbeat, or the SyncGroup for this response. */
  #next: "join" | "heartbeat" | JoinResult = "join";
  /** When it sent the last request that confirmed its assignment. */
  #confirmedMs = Number.NEGATIVE_INFINITY;
  #isRemovedByOperator = false;
  readonly #requests = new SimRequests();

  constructor(options: { groupId: string; instanceId: string | null; around: ConsumerContext }) {
    this.groupId = options.groupId;
    this.instanceId = options.instanceId;
    this.#context = options.around;
    this.#isCooperative = options.around.random.percent(50);
  }

  get name(): string {
    return `classic ${this.instanceId ?? "member"} ${this.memberId}`;
  }

  /** Entries have the form `topicId partition`. */
  get owned(): ReadonlySet<string> {
    return new Set(this.#partitions.map((partition) => `${this.#context.ordersId} ${partition}`));
  }

  get mayBeRemoved(): boolean {
    return this.#isRemovedByOperator || this.#context.nowMs() - this.#confirmedMs >= REBALANCE_TIMEOUT_MS;
  }

  /** Simulates a crash and restart. */
  restart(): void {
    this.#requests.abandon();
    this.#onError(UNKNOWN_MEMBER_ID);
  }

  /** Simulates a clean shutdown and restart. A static member does not leave. */
  leave(to: Destination): void {
    const leaving = { memberId: this.memberId, groupInstanceId: null, reason: null };
    this.restart();
    if (this.instanceId === null) to.coordinator.removeMembers(this.groupId, [leaving], () => undefined);
  }

  /** Drops the pending request if its node has died. */
  notice(): void {
    if (this.#requests.isLost) this.#requests.abandon();
  }

  removedByOperator(): void {
    this.#isRemovedByOperator = true;
  }

  act(to: Destination, { calm }: { calm: boolean }): void {
    if (this.#requests.isWaiting) {
      if (!calm && this.#context.random.percent(5)) this.#requests.abandon();
    } else if (this.#next === "join") this.#join(to);
    else if (this.#next === "heartbeat") this.#heartbeat(to);
    else this.#sync(to, this.#next);
  }

  #join(to: Destination): void {
    if (!this.#isCooperative) this.#keep([]);
    const ownedPartitions = [{ topic: ORDERS, partitions: this.#partitions }];
    const subscription = { topics: [ORDERS], ownedPartitions, generationId: this.epoch };
    const request = joinRequest({
      ...this.#identity(),
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      protocols: [{ name: "range", metadata: consumerProtocolSubscription.encode(subscription, VERSION) }],
      knowsMemberIdRequired: true,
    });
    const onResponse = this.#requests.track<JoinResult>(to, (response) => {
      if (response.errorCode !== NONE && response.errorCode !== MEMBER_ID_REQUIRED) {
        return this.#onError(response.errorCode);
      }
      this.memberId = response.memberId;
      if (response.errorCode !== NONE) return;
      this.epoch = response.generationId;
      this.#next = response;
    });
    to.coordinator.join(request, onResponse);
  }

  #sync(to: Destination, joined: JoinResult): void {
    const { history, nowMs } = this.#context;
    const sentMs = nowMs();
    const leads = joined.leader === this.memberId && !joined.skipAssignment;
    const assignments = leads ? assign(joined, this.#context.ordersPartitionCount()) : [];
    const { protocolType, protocolName } = joined;
    this.#next = "join";
    const onResponse = this.#requests.track<SyncResult>(to, ({ errorCode, assignment }) => {
      if (errorCode !== NONE) return this.#onError(errorCode);
      const topics =
        assignment.length === 0 ? [] : consumerProtocolAssignment.decode(assignment).value.assignedPartitions;
      const partitions = topics.find(({ topic }) => topic === ORDERS)?.partitions ?? [];
      this.#next = this.#partitions.every((partition) => partitions.includes(partition)) ? "heartbeat" : "join";
      this.#keep(partitions);
      if (!to.isLeader()) return;
      this.#confirmedMs = sentMs;
      for (const partition of this.owned) history.given(this, `${this.groupId} ${partition}`);
    });
    to.coordinator.sync({ ...this.#identity(), protocolType, protocolName, assignments }, onResponse);
  }

  #heartbeat(to: Destination): void {
    const error = to.coordinator.heartbeat(this.#identity());
    if (error !== NONE) return this.#onError(error);
    // A loading coordinator accepts any heartbeat.
    if (to.isLeader() && to.coordinator.list().errorCode === NONE) this.#confirmedMs = this.#context.nowMs();
  }

  #onError(error: number): void {
    if (COORDINATOR_ERRORS.has(error)) return;
    this.#next = "join";
    if (error === REBALANCE_IN_PROGRESS) return;
    const isFenced = error === UNKNOWN_MEMBER_ID || error === errorCodes.FENCED_INSTANCE_ID;
    check(isFenced || error === ILLEGAL_GENERATION, `${this.name} received unexpected error ${error}`);
    this.#keep([]);
    this.epoch = -1;
    if (!isFenced) return;
    this.memberId = "";
    this.#isRemovedByOperator = false;
  }

  #keep(partitions: readonly number[]): void {
    const { history, ordersId } = this.#context;
    for (const partition of this.#partitions) {
      if (!partitions.includes(partition)) history.givenUp(this, `${this.groupId} ${ordersId} ${partition}`);
    }
    this.#partitions = partitions;
  }

  #identity() {
    const { groupId, memberId, instanceId: groupInstanceId, epoch: generationId } = this;
    return { groupId, memberId, groupInstanceId, generationId };
  }
}

/** Assigns round-robin, and withholds a partition until every other member has revoked it. */
function assign({ members }: JoinResult, partitionCount: number): SyncRequest["assignments"] {
  const owned = members.map(({ metadata }) => consumerProtocolSubscription.decode(metadata).value.ownedPartitions);
  const isOwnedByOther = (partition: number, index: number) =>
    owned.some((topics, other) => other !== index && topics[0]?.partitions.includes(partition));
  return members.map(({ memberId }, index) => {
    const partitions = [...Array(partitionCount).keys()].filter(
      (partition) => partition % members.length === index && !isOwnedByOther(partition, index),
    );
    const assignedPartitions = [{ topic: ORDERS, partitions }];
    return { memberId, assignment: consumerProtocolAssignment.encode({ assignedPartitions }, VERSION) };
  });
}
