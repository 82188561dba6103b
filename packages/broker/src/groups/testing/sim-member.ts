import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { check } from "../../coordinator/testing/history.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import type { JoinResult, SyncResult } from "../group-messages.ts";
import { joinRequest } from "./coordinator-bench.ts";
import { type GroupHistory, TOPIC_PARTITIONS } from "./group-history.ts";
import type { Destination } from "./sim-coordinators.ts";
import { COORDINATOR_ERRORS, SimRequests } from "./sim-requests.ts";

type FetchResult = Parameters<Parameters<GroupCoordinator["fetchOffsets"]>[1]>[0];

const { UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS, FENCED_INSTANCE_ID, GROUP_ID_NOT_FOUND } =
  errorCodes;

/** Errors that make a consumer rejoin its group. */
const REJOIN_ERRORS: ReadonlySet<number> = new Set([
  UNKNOWN_MEMBER_ID,
  ILLEGAL_GENERATION,
  REBALANCE_IN_PROGRESS,
  FENCED_INSTANCE_ID,
  GROUP_ID_NOT_FOUND,
]);

/** Simulates a classic consumer that joins, syncs, sends heartbeats and commits. It can time out, crash and restart. */
export class SimMember {
  readonly groupId: string;
  readonly groupInstanceId: string | null;
  readonly #history: GroupHistory;
  readonly #random: SeededRandom;
  readonly #modern: boolean;
  #memberId = "";
  #joined: JoinResult | null = null;
  /** The previous generation, whose commits may still be in flight. */
  #before: JoinResult | null = null;
  #partitions: readonly number[] | null = null;
  #metadata = 0;
  readonly #requests = new SimRequests();

  constructor(options: {
    groupId: string;
    groupInstanceId: string | null;
    history: GroupHistory;
    random: SeededRandom;
  }) {
    this.groupId = options.groupId;
    this.groupInstanceId = options.groupInstanceId;
    this.#history = options.history;
    this.#random = options.random;
    this.#modern = options.random.percent(80);
  }

  /** Null while it has no assignment. */
  get partitions(): readonly number[] | null {
    return this.#partitions;
  }

  /** Simulates a crash: the member loses its state and connections. */
  restart(): void {
    this.#requests.abandon();
    this.#memberId = "";
    this.#joinAgain();
    this.#before = null;
  }

  /** Drops the pending request if its node has died. */
  notice(): void {
    if (this.#requests.isLost) this.#requests.abandon();
  }

  act(to: Destination, { calm }: { calm: boolean }): void {
    if (!calm && this.#before !== null && this.#random.percent(5)) this.#commitLate(to, this.#before);
    if (this.#requests.isWaiting) {
      if (!calm && this.#random.percent(5)) this.#requests.abandon();
    } else if (this.#joined === null) this.#join(to);
    else if (this.#partitions === null) this.#sync(to, this.#joined);
    else this.#work(to, this.#joined, this.#random.below(calm ? 80 : 100));
  }

  #work(to: Destination, joined: JoinResult, what: number): void {
    if (what < 40) this.#heartbeat(to, joined);
    else if (what < 80) this.#commit(to, joined);
    else if (what < 90) {
      this.#metadata++;
      this.#joinAgain();
    } else if (what < 93) this.#leave(to);
    else this.#fetch(to);
  }

  #join(to: Destination): void {
    const request = joinRequest({
      groupId: this.groupId,
      memberId: this.#memberId,
      groupInstanceId: this.groupInstanceId,
      clientId: "member",
      protocols: [{ name: "range", metadata: Uint8Array.of(this.#metadata % 256) }],
      knowsMemberIdRequired: this.#modern,
      knowsSkipAssignment: this.#modern,
      rebalanceTimeoutMs: 20_000,
    });
    const complete = this.#requests.track(to, (response: JoinResult) => this.#onJoin(response));
    to.coordinator.join(request, complete);
  }

  #onJoin(response: JoinResult): void {
    const { errorCode } = response;
    if (errorCode === errorCodes.MEMBER_ID_REQUIRED) this.#memberId = response.memberId;
    else if (errorCode !== errorCodes.NONE) this.#onError(errorCode);
    else {
      this.#memberId = response.memberId;
      this.#joined = response;
      if (response.skipAssignment) this.#history.mark("skipped assignment");
    }
  }

  #sync(to: Destination, joined: JoinResult): void {
    const leads = joined.leader === joined.memberId && !joined.skipAssignment;
    const memberIds = joined.members.map(({ memberId }) => memberId);
    const assignments = leads ? this.#assign(memberIds) : [];
    const protocol = { protocolType: "consumer", protocolName: "range" };
    const { groupId, groupInstanceId } = this;
    const { memberId, generationId } = joined;
    const complete = this.#requests.track(to, (response: SyncResult) => this.#onSync(response, generationId));
    to.coordinator.sync({ groupId, groupInstanceId, memberId, generationId, ...protocol, assignments }, complete);
  }

  /** Randomized, so that a second assignment in one generation is detected. */
  #assign(memberIds: readonly string[]): { memberId: string; assignment: Uint8Array }[] {
    const partitions = this.#random.shuffled(TOPIC_PARTITIONS);
    return memberIds.map((memberId, i) => ({
      memberId,
      assignment: Uint8Array.from(partitions.filter((_, p) => p % memberIds.length === i)),
    }));
  }

  #onSync(response: SyncResult, generationId: number): void {
    if (response.errorCode !== errorCodes.NONE) return this.#onError(response.errorCode);
    this.#partitions = [...response.assignment];
    const identity = this.groupInstanceId ?? this.#memberId;
    this.#history.assigned({ groupId: this.groupId, generationId, identity }, this.#partitions);
  }

  #heartbeat(to: Destination, joined: JoinResult): void {
    const error = to.coordinator.heartbeat({ ...this.#from(joined), groupId: this.groupId });
    if (error !== errorCodes.NONE) this.#onError(error);
    else if (!to.isLeader()) this.#history.mark("response from a deposed leader");
  }

  #commit(to: Destination, joined: JoinResult): void {
    const done = this.#requests.track(to, (error: number) => {
      if (error !== errorCodes.NONE) this.#onError(error);
    });
    this.#sendCommit(to, joined, done);
  }

  /** Sends a delayed commit from before the member rejoined. The response is ignored. */
  #commitLate(to: Destination, before: JoinResult): void {
    this.#history.mark("commit of an old generation");
    this.#sendCommit(to, before, () => undefined);
  }

  #sendCommit(to: Destination, joined: JoinResult, done: (error: number) => void): void {
    const { groupId } = this;
    const partition = this.#random.pick(TOPIC_PARTITIONS);
    const offset = this.#history.offsets.issue(groupId, partition);
    const newestAtIssue = this.#history.newestGeneration(groupId);
    const from = this.#from(joined);
    const complete = ([error]: readonly number[]) => {
      if (error === errorCodes.NONE) this.#history.acknowledged({ ...from, groupId, partition, offset }, newestAtIssue);
      else this.#history.mark("commit rejected");
      done(error!);
    };
    const committed = { topic: "orders", topicId: ZERO_UUID, partition, offset, leaderEpoch: -1, metadata: "" };
    const request = { ...from, groupId, retentionMs: -1, knowsGroupIdNotFound: true, offsets: [committed] };
    to.coordinator.commitOffsets(request, complete);
  }

  #fetch(to: Destination): void {
    const { groupId } = this;
    const topics = [{ topic: "orders", partitions: TOPIC_PARTITIONS }];
    const requireStable = this.#random.percent(50);
    const complete = this.#requests.track(to, (response: FetchResult) => {
      if (response.errorCode !== errorCodes.NONE) return this.#onError(response.errorCode);
      if (!to.isLeader()) return;
      for (const { partition, committed } of response.topics[0]!.partitions) {
        this.#history.offsets.seen(groupId, partition, committed?.offset ?? 0);
      }
    });
    to.coordinator.fetchOffsets({ groupId, topics, requireStable }, complete);
  }

  #leave(to: Destination): void {
    const { memberId } = this.#from(this.#joined!);
    to.coordinator.leave(this.groupId, [{ memberId, groupInstanceId: this.groupInstanceId, reason: null }]);
    this.restart();
  }

  #onError(error: number): void {
    if (error === FENCED_INSTANCE_ID) this.#history.mark("fenced");
    if (error === FENCED_INSTANCE_ID || error === UNKNOWN_MEMBER_ID || error === GROUP_ID_NOT_FOUND) {
      this.#memberId = "";
    }
    check(REJOIN_ERRORS.has(error) || COORDINATOR_ERRORS.has(error), `a member received unexpected error ${error}`);
    if (REJOIN_ERRORS.has(error)) this.#joinAgain();
  }

  #joinAgain(): void {
    if (this.#partitions !== null) this.#before = this.#joined;
    this.#joined = null;
    this.#partitions = null;
  }

  #from({ memberId, generationId }: JoinResult) {
    return { memberId, generationId, groupInstanceId: this.groupInstanceId };
  }
}
