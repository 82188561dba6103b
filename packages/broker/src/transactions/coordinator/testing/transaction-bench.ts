import { errorInfo } from "@chronik/kafka-protocol";
import { SeededRandom } from "@chronik/testkit";
import type { TransactionOptions } from "../../../config/broker-options.ts";
import { type Box, box } from "../../../coordinator/testing/box.ts";
import { LogModel } from "../../../coordinator/testing/log-model.ts";
import type { TopicPartition } from "../../../partitions/produce/ports.ts";
import type { Clock } from "../../../ports.ts";
import { RecordingLogger } from "../../../testing/recording-connection.ts";
import { ManualTurns } from "../../../testing/turns.ts";
import { TransactionCoordinator } from "../transaction-coordinator.ts";
import type { ProducerIdentity } from "../transaction-metadata.ts";
import type { TransactionResult } from "../transitions.ts";
import { FakeDelivery } from "./fake-delivery.ts";

export const TRANSACTION_OPTIONS: TransactionOptions = {
  timeoutMsMax: 900_000,
  abortIntervalMs: 10_000,
  idExpirationMs: 604_800_000,
  idExpirationIntervalMs: 3_600_000,
  topicPartitionCount: 1,
  topicReplicationFactor: 1,
  topicMinInsyncReplicas: 1,
  topicSegmentBytes: 1024 * 1024,
};

const WALL_START_MS = 1_767_225_600_000;
/** Partition count of every topic. */
const PARTITION_COUNT = 4;

/** Test fixture: two transaction coordinators that share one modeled log. */
export class TransactionBench {
  readonly turns = new ManualTurns();
  readonly log = new LogModel(this.turns);
  readonly logger = new RecordingLogger();
  readonly delivery = new FakeDelivery(this.turns);
  readonly nodes: readonly TransactionCoordinator[];
  transactionVersion: number;
  /** Error codes for the next producer id allocations. */
  readonly producerIdErrors: number[] = [];
  /** Offset of the wall clock. */
  wallSkewMs = 0;
  /** Partitions of `__consumer_offsets`; 0 while the topic does not exist. */
  offsetsPartitionCount = PARTITION_COUNT;
  #nextProducerId = 100;

  constructor({ transactionVersion = 2 }: { transactionVersion?: number } = {}) {
    this.transactionVersion = transactionVersion;
    this.nodes = [0, 1].map((node) => this.#coordinator(node));
  }

  /** Moves the partition to a node, notifies the coordinators and loads the state. */
  lead(node: number, keep = 0): TransactionCoordinator {
    const before = this.log.leaderOf(0);
    const leaderEpoch = this.log.elect(0, node, keep);
    this.nodes[before]?.resigned(0);
    this.nodes[node]!.becameLeader(0, leaderEpoch);
    this.turns.endTurn();
    return this.nodes[node]!;
  }

  get #clock(): Clock {
    return {
      monotonicMs: () => this.turns.nowMs,
      nowMs: () => WALL_START_MS + this.wallSkewMs + this.turns.nowMs,
    };
  }

  #coordinator(node: number): TransactionCoordinator {
    const clock = this.#clock;
    const groups = { partitionCount: () => this.offsetsPartitionCount, ensureInternalTopic: () => this.#makeOffsets() };
    return new TransactionCoordinator({
      ports: {
        clock,
        retentionTime: clock,
        timers: this.turns,
        random: new SeededRandom(1),
        logger: this.logger,
        log: this.log.seenBy(node),
        delivery: this.delivery,
        allocateProducerId: (done) => {
          const error = this.producerIdErrors.shift() ?? 0;
          this.turns.defer(() => done(error, error === 0 ? this.#nextProducerId++ : -1));
        },
        uncleanElectionEpoch: () => undefined,
      },
      directory: { partitionCount: () => 1 },
      groups,
      partitionCount: (topic) => (topic === "missing" ? undefined : PARTITION_COUNT),
      options: TRANSACTION_OPTIONS,
    });
  }

  #makeOffsets(): void {
    this.offsetsPartitionCount = PARTITION_COUNT;
  }
}

/** A client whose requests complete in the same event loop turn. Errors are returned by name. */
export class TransactionClient {
  readonly #bench: TransactionBench;
  readonly transactionalId: string;
  /** From `transaction.version` 2 on, the client takes its epoch from each EndTxn response. */
  readonly transactionVersion: number;
  at: TransactionCoordinator;
  identity: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

  constructor(bench: TransactionBench, at: TransactionCoordinator, transactionalId = "x") {
    this.#bench = bench;
    this.at = at;
    this.transactionalId = transactionalId;
    this.transactionVersion = bench.transactionVersion;
  }

  init(request: { timeoutMs?: number; expected?: ProducerIdentity } = {}): string {
    const { timeoutMs = 60_000, expected = null } = request;
    const { transactionalId } = this;
    return this.#identified((respond) => this.at.initProducerId({ transactionalId, timeoutMs, expected }, respond));
  }

  add(...partitions: TopicPartition[]): string {
    return this.#resultOf(this.startAdd(...partitions));
  }

  /** Like {@link add}, without waiting for the response. */
  startAdd(...partitions: TopicPartition[]): Box<number> {
    const { transactionalId, transactionVersion, identity } = this;
    const added = partitions.length === 0 ? [{ topic: "t", partition: 0 }] : partitions;
    const request = { transactionalId, transactionVersion, ...identity, verifyOnly: false, partitions: added };
    return box((respond) =>
      this.at.addPartitions(request, (errors) => respond(errors.find((error) => error !== 0) ?? 0)),
    );
  }

  end(result: TransactionResult, identity: ProducerIdentity = this.identity): string {
    const { transactionalId, transactionVersion } = this;
    const request = { transactionalId, transactionVersion, ...identity, result };
    return this.#identified((respond) => this.at.end(request, respond));
  }

  /** The status and identity reported by the coordinator, or the error name. */
  get state(): string {
    const found = this.at.describe(this.transactionalId);
    if (typeof found === "number") return errorInfo(found)!.name;
    return `${found.status} ${found.producerId}/${found.producerEpoch}`;
  }

  #identified(call: (respond: (response: ProducerIdentity & { errorCode: number }) => void) => void): string {
    const given = box(call);
    this.#bench.turns.endTurn();
    if (given.response === undefined) return "waits";
    const { errorCode, producerId, producerEpoch } = given.response;
    if (errorCode !== 0) return errorInfo(errorCode)!.name;
    this.identity = { producerId, producerEpoch };
    return `${producerId}/${producerEpoch}`;
  }

  #resultOf(given: Box<number>): string {
    this.#bench.turns.endTurn();
    return given.response === undefined ? "waits" : errorInfo(given.response)!.name;
  }
}
