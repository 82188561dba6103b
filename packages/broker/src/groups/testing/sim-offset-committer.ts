import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { check } from "../../coordinator/testing/history.ts";
import type { AddPartitions, AddPartitionsRequest } from "../../partitions/produce/ports.ts";
import type { Timers } from "../../ports.ts";
import type { FetchOffsetsResult } from "../offset-messages.ts";
import type { GroupHistory } from "./group-history.ts";
import type { Destination } from "./sim-coordinators.ts";

/** Each transaction commits the same offset for these partitions, in separate requests. */
const PARTITIONS = [0, 1, 2];

type Result = "commit" | "abort";

/** Simulated transaction coordinators. A response may be stale when it arrives. */
export class SimTransactions implements AddPartitions {
  /** The epoch of the open transaction, by producer. */
  readonly open = new Map<number, number>();
  readonly #timers: Timers;
  readonly #random: SeededRandom;

  constructor(timers: Timers, random: SeededRandom) {
    this.#timers = timers;
    this.#random = random;
  }

  addPartitions({ producerId, producerEpoch }: AddPartitionsRequest, done: (errors: readonly number[]) => void): void {
    const agreed = this.open.get(producerId) === producerEpoch;
    const errors = [agreed ? errorCodes.NONE : errorCodes.INVALID_TXN_STATE];
    if (this.#random.percent(30)) this.#timers.set(this.#random.below(500), () => done(errors));
    else this.#timers.defer(() => done(errors));
  }
}

/**
 * Simulates a producer that commits a group's offsets in transactions, and checks that:
 *
 * - A transaction's offsets are all visible or all invisible, and those of an aborted one are never visible.
 * - A committed transaction is visible once its marker is acknowledged.
 * - A fetch that requires stable offsets flags those that an open transaction holds.
 */
export class SimOffsetCommitter {
  readonly groupId: string;
  readonly #producerId: number;
  readonly #topic: string;
  readonly #transactions: SimTransactions;
  readonly #history: GroupHistory;
  readonly #random: SeededRandom;
  readonly #committed = new Set([0]);
  /** Offset of the last transaction whose commit was acknowledged. */
  #leastVisible = 0;
  /** The transaction number is also its epoch and the offset that it commits. */
  #transaction = 0;
  #left: number[] = [];
  #result: Result | null = null;

  constructor(options: {
    groupId: string;
    producerId: number;
    transactions: SimTransactions;
    history: GroupHistory;
    random: SeededRandom;
  }) {
    this.groupId = options.groupId;
    this.#producerId = options.producerId;
    this.#topic = `offsets of ${options.producerId}`;
    this.#transactions = options.transactions;
    this.#history = options.history;
    this.#random = options.random;
  }

  get isIdle(): boolean {
    return !this.#transactions.open.has(this.#producerId) && this.#result === null;
  }

  act(to: Destination, partition: number): void {
    if (this.#result !== null) this.#sendEnd(to, partition, this.#result);
    else if (this.isIdle) this.#begin();
    else if (this.#left.length === 0) this.#end(this.#random.percent(70) ? "commit" : "abort");
    else if (this.#random.percent(5)) this.#end("abort");
    else this.#sendOffset(to, this.#random.pick(this.#left));
  }

  /** Fetches and checks the offsets, like an admin client or a consumer with a new assignment. */
  checkOffsets(to: Destination): void {
    const transaction = this.#transaction;
    const holds = this.#left.length === 0 && this.#result === null && transaction > 0 && !this.isIdle;
    const requireStable = this.#random.percent(50);
    const request = { groupId: this.groupId, topics: [{ topic: this.#topic, partitions: PARTITIONS }], requireStable };
    const leastVisible = this.#leastVisible;
    to.coordinator.fetchOffsets(request, (response) => {
      if (response.errorCode !== errorCodes.NONE || !to.isLeader()) return;
      const isStill = this.#transaction === transaction && this.#result === null;
      this.#check(response, { leastVisible, mustBeUnstable: requireStable && holds && isStill });
    });
  }

  #check({ topics }: FetchOffsetsResult, is: { leastVisible: number; mustBeUnstable: boolean }): void {
    const partitions = topics[0]!.partitions;
    const shown = partitions.map(({ committed }) => committed?.offset ?? 0);
    const [offset = 0] = shown;
    check(new Set(shown).size === 1, `${this.#topic}: a transaction is partially visible: ${shown}`);
    check(this.#committed.has(offset), `${this.#topic}: uncommitted offset ${offset} is visible`);
    check(offset >= is.leastVisible, `${this.#topic}: ${offset} is visible after ${is.leastVisible} was committed`);
    const isUnstable = partitions.every((partition) => partition.isUnstable);
    check(isUnstable || !is.mustBeUnstable, `${this.#topic} is pending in a transaction but reported as stable`);
    if (isUnstable) this.#history.mark("offsets held by a transaction");
  }

  #begin(): void {
    this.#transaction++;
    this.#left = [...PARTITIONS];
    this.#transactions.open.set(this.#producerId, this.#transaction);
  }

  #sendOffset(to: Destination, partition: number): void {
    const transaction = this.#transaction;
    const offset = {
      topic: this.#topic,
      topicId: ZERO_UUID,
      partition,
      offset: transaction,
      leaderEpoch: -1,
      metadata: "",
    };
    const request = {
      groupId: this.groupId,
      memberId: "",
      groupInstanceId: null,
      generationId: -1,
      transactionalId: this.#topic,
      producerId: this.#producerId,
      producerEpoch: transaction,
      transactionVersion: 2,
      offsets: [offset],
    };
    to.coordinator.commitInTransaction(request, ([error]) => {
      const isRejected = error === errorCodes.INVALID_TXN_STATE || error === errorCodes.INVALID_PRODUCER_EPOCH;
      const isOpen = this.#transactions.open.get(this.#producerId) === transaction;
      check(!isOpen || !isRejected, `${this.#topic}: an open transaction was rejected`);
      if (isRejected) this.#history.mark("too late for a transaction");
      if (isOpen && error === errorCodes.NONE) this.#left = this.#left.filter((other) => other !== partition);
    });
  }

  /** From now on, markers are sent until one is acknowledged. */
  #end(result: Result): void {
    this.#result = result;
    this.#transactions.open.delete(this.#producerId);
    if (result === "commit") this.#committed.add(this.#transaction);
  }

  #sendEnd(to: Destination, partition: number, result: Result): void {
    const transaction = this.#transaction;
    const end = {
      producerId: this.#producerId,
      producerEpoch: transaction + 1,
      coordinatorEpoch: 1,
      transactionVersion: 2,
      result,
    };
    to.coordinator.endTransaction(partition, end, (error) => {
      if (error !== errorCodes.NONE || this.#transaction !== transaction || this.#result === null) return;
      if (result === "commit") this.#leastVisible = transaction;
      this.#result = null;
      this.#history.mark(result === "commit" ? "transaction committed" : "transaction aborted");
    });
  }
}
