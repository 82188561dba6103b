import { errorCodes } from "@chronik/kafka-protocol";
import { SeededRandom } from "@chronik/testkit";
import { partitionOfKey } from "../../../coordinator/partition-of-key.ts";
import { check } from "../../../coordinator/testing/history.ts";
import { LogModel } from "../../../coordinator/testing/log-model.ts";
import { SimLeadership } from "../../../coordinator/testing/sim-leadership.ts";
import type { Logger } from "../../../ports.ts";
import { ManualTurns } from "../../../testing/turns.ts";
import { decodeTransaction, encodeTransaction } from "../stored-transaction.ts";
import { TransactionCoordinator } from "../transaction-coordinator.ts";
import { EPOCH_MAX, isEnding } from "../transaction-metadata.ts";
import { TransactionState } from "../transaction-state.ts";
import { MarkedPartitions } from "./marked-partitions.ts";
import { transaction } from "./metadata.ts";
import { SimProducer } from "./sim-producer.ts";
import { TRANSACTION_OPTIONS } from "./transaction-bench.ts";
import { TransactionHistory } from "./transaction-history.ts";

const NODE_COUNT = 3;
const PARTITION_COUNT = 2;
const IDS = ["a", "b", "c"];
const PRODUCERS_PER_ID = 2;

/** Simulates three transaction coordinators, their replicated log and producers, with faults chosen by the seed. */
export class TransactionSimulation {
  readonly history = new TransactionHistory();
  readonly #random: SeededRandom;
  readonly #turns = new ManualTurns();
  readonly #log = new LogModel(this.#turns);
  readonly #partitions: MarkedPartitions;
  readonly #nodes: TransactionCoordinator[];
  readonly #producers: SimProducer[];
  readonly #transactionVersion: number;
  readonly #leadership: SimLeadership;
  #nextProducerId = 100;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.#transactionVersion = seed % 3;
    this.#partitions = new MarkedPartitions(this.#random, this.#turns, this.history);
    this.#nodes = Array.from({ length: NODE_COUNT }, (_, node) => this.#coordinator(node));
    this.#leadership = new SimLeadership(this.#log, this.#random, (node) => this.#nodes[node]!);
    const world = { random: this.#random, timers: this.#turns, history: this.history, partitions: this.#partitions };
    this.#producers = IDS.flatMap((transactionalId) =>
      Array.from({ length: PRODUCERS_PER_ID }, (_, i) => {
        const knowsEpochs = this.#transactionVersion === 2 && this.#random.percent(80);
        const name = `${transactionalId}${i}`;
        return new SimProducer({ transactionalId, name, transactionVersion: knowsEpochs ? 2 : 0, world });
      }),
    );
    this.#useUpEpochs();
    this.#log.autoCommit = false;
    for (let partition = 0; partition < PARTITION_COUNT; partition++) this.#failover(partition, 0);
  }

  run(stepCount: number): void {
    for (let step = 0; step < stepCount; step++) {
      this.#step(this.#random.below(1000));
      this.#turns.endTurn();
      if (step % 10 === 0) this.#checkMemoryAgainstLog();
    }
  }

  /** Stops faults and producers, then checks that every transaction completes. */
  heal(): void {
    this.#leadership.heal();
    for (let round = 0; round < 200; round++) {
      for (let partition = 0; partition < PARTITION_COUNT; partition++) this.#log.commit(partition);
      this.#turns.advance(500);
    }
    this.#checkMemoryAgainstLog();
    for (const transactionalId of IDS) {
      const described = this.#leaderOf(transactionalId).describe(transactionalId);
      const status = typeof described === "number" ? String(described) : described.status;
      check(/^(Empty|Complete.*)$/.test(status), `${transactionalId} stays in ${status}`);
    }
    check(this.#partitions.open.length === 0, `no marker for ${this.#partitions.open}`);
  }

  #step(dice: number): void {
    const partition = this.#random.below(PARTITION_COUNT);
    if (dice < 600) this.#act();
    else if (dice < 850) this.#log.commit(partition, 1 + this.#random.below(4));
    else if (dice < 950) this.#turns.advance(this.#random.below(this.#random.percent(5) ? 15_000 : 500));
    else if (dice < 960) this.#random.pick(this.#producers).restart();
    else if (dice < 970) this.#failover(partition, this.#random.below(NODE_COUNT));
    else if (dice < 985) this.#failAppend();
    else this.#leadership.deliverOneChange();
  }

  #act(): void {
    const producer = this.#random.pick(this.#producers);
    // A constantly active second producer would keep fencing the first.
    if (this.#producers.indexOf(producer) % PRODUCERS_PER_ID !== 0 && this.#random.percent(95)) return;
    const isRight = this.#random.percent(90);
    producer.act(isRight ? this.#leaderOf(producer.transactionalId) : this.#random.pick(this.#nodes));
  }

  #leaderOf(transactionalId: string): TransactionCoordinator {
    return this.#nodes[this.#log.leaderOf(partitionOfKey(transactionalId, PARTITION_COUNT))]!;
  }

  #failAppend(): void {
    if (this.#leadership.failAppend()) this.history.mark("record in doubt");
  }

  #failover(partition: number, node: number): void {
    this.#leadership.failover(partition, node);
    const { transactions } = this.#replay(partition);
    if ([...transactions.values()].some(isEnding)) this.history.mark("loaded while a transaction ends");
  }

  /** Checks that a coordinator exposes exactly the committed state of its log. */
  #checkMemoryAgainstLog(): void {
    for (const transactionalId of IDS) {
      const partition = partitionOfKey(transactionalId, PARTITION_COUNT);
      const described = this.#leaderOf(transactionalId).describe(transactionalId);
      if (typeof described === "number" || this.#log.uncommittedCount(partition) > 0) continue;
      const stored = this.#replay(partition).transactions.get(transactionalId);
      const shortly = ({ status, producerId, producerEpoch }: typeof described) =>
        `${status} ${producerId}/${producerEpoch}`;
      const inLog = stored === undefined ? "nothing" : shortly(stored);
      check(shortly(described) === inLog, `${transactionalId}: memory ${shortly(described)}, log ${inLog}`);
    }
  }

  /** Returns the state that a coordinator would load now. */
  #replay(partition: number): TransactionState {
    const state = new TransactionState();
    for (const batch of this.#log.committed(partition, 0)) {
      if (batch.kind === "records") for (const record of batch.records) state.apply(decodeTransaction(record)!);
    }
    return state;
  }

  /** Starts the ids close to the maximum epoch. */
  #useUpEpochs(): void {
    for (const [index, transactionalId] of IDS.entries()) {
      const value = transaction({ producerId: index, producerEpoch: EPOCH_MAX - 4 - this.#random.below(20) });
      const partition = partitionOfKey(transactionalId, PARTITION_COUNT);
      this.#log.put(partition, encodeTransaction({ transactionalId, value }));
    }
  }

  #coordinator(node: number): TransactionCoordinator {
    const clock = { monotonicMs: () => this.#turns.nowMs, nowMs: () => 1_767_225_600_000 + this.#turns.nowMs };
    const logger: Logger = {
      debug: () => undefined,
      warn: () => undefined,
      error: (message) => check(false, message),
      info: (message) => {
        if (message.startsWith("a transaction took longer")) this.history.mark("timed out");
      },
    };
    return new TransactionCoordinator({
      ports: {
        clock,
        retentionTime: clock,
        timers: this.#turns,
        random: this.#random,
        logger,
        log: this.#log.seenBy(node),
        delivery: this.#partitions,
        allocateProducerId: (done) => {
          const delayMs = this.#random.below(50);
          this.#turns.set(delayMs, () => done(errorCodes.NONE, this.#nextProducerId++));
        },
        uncleanElectionEpoch: () => undefined,
      },
      directory: { partitionCount: () => PARTITION_COUNT },
      groups: { partitionCount: () => 1, ensureInternalTopic: () => undefined },
      partitionCount: () => 3,
      options: { ...TRANSACTION_OPTIONS, abortIntervalMs: 1000, idExpirationIntervalMs: 2 ** 31 - 1 },
    });
  }
}
