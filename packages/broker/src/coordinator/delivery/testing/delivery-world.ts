import { errorCodes } from "@chronik/kafka-protocol";
import { createTopic, TestCluster } from "../../../metadata/testing/cluster.ts";
import type { TransactionEnd } from "../../../partition/transaction-end.ts";
import type { PeerNetwork } from "../../../ports.ts";
import { RecordingLogger } from "../../../testing/recording-connection.ts";
import { ManualTurns } from "../../../testing/turns.ts";
import type { PeerQuestions } from "../gathered-questions.ts";
import { KnownPartitions } from "../known-partitions.ts";
import { MarkerDelivery } from "../marker-delivery.ts";
import { MarkerReceiver } from "../marker-receiver.ts";
import type { AddPartitions, EndTransaction, TopicPartition } from "../ports.ts";
import { TransactionAnswers } from "../transaction-answers.ts";
import { decodeTransactionQuestion, type TransactionQuestion } from "../transaction-questions.ts";

const LATENCY_MS = 1;

/** What becomes of a question on its way. */
export type Fate = "arrives" | "questionLost" | "answerLost" | { readonly lateMs: number };

interface Written {
  readonly node: number;
  readonly at: string;
  readonly producerId: number;
}

/** Three nodes that lead one partition of `orders` each, and ask each other for transactions over a network that loses what the test says. */
export class DeliveryWorld {
  readonly turns = new ManualTurns();
  readonly logger = new RecordingLogger();
  readonly cluster = new TestCluster().register(1, 2, 3);
  /** Every marker, in the order in which they were written. */
  readonly written: Written[] = [];
  /** What was asked over the network. */
  readonly asked: { readonly to: number; readonly question: TransactionQuestion }[] = [];
  /** Of each question. */
  fate: (to: number, question: TransactionQuestion) => Fate = () => "arrives";
  /** What a node says of a marker; null where it says nothing. */
  error: (node: number, at: TopicPartition, end: TransactionEnd) => number | null = () => errorCodes.NONE;
  /** The transactions that node 2 coordinates. */
  transactions: AddPartitions = { addPartitions: () => {} };
  readonly #answers = new Map<number, TransactionAnswers>();

  constructor() {
    const assignments = [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ];
    this.cluster.do(createTopic({ partitionCount: 3, replicationFactor: 3, assignments }));
    for (const node of [1, 2, 3]) this.#answers.set(node, this.#answersOf(node));
  }

  /** For node 1. */
  readonly peers: PeerQuestions = {
    timers: this.turns,
    logger: this.logger,
    network: { ask: (...args) => this.#ask(...args) },
    addressOf: (node) => ({ host: "node", port: node }),
  };

  /** Of the coordinator on node 1. */
  markerDelivery(): MarkerDelivery {
    const { peers, cluster } = this;
    return new MarkerDelivery({
      ...{ self: 1, incarnation: "1-first", peers, image: () => cluster.image, local: this.#partitionsOf(1) },
      endPosition: () => undefined,
    });
  }

  /** Where the markers of a producer were written: `node: partition`. */
  markersOf(producerId: number): string[] {
    return this.written.filter((marker) => marker.producerId === producerId).map(({ node, at }) => `${node}: ${at}`);
  }

  #answersOf(node: number): TransactionAnswers {
    const { turns: timers, logger, cluster } = this;
    const leadingEpoch = ({ topic, partition }: TopicPartition) => {
      const found = cluster.topic(topic).partitions[partition];
      return found?.leader === node ? found.leaderEpoch : undefined;
    };
    return new TransactionAnswers({
      ...{ timers, logger },
      outcomes: { outcomeOf: () => "notFound" },
      logEndOffsets: () => [],
      markers: new MarkerReceiver({ timers, leadingEpoch, local: this.#partitionsOf(node) }),
      transactions: new KnownPartitions(() => cluster.image, {
        addPartitions: (request, done) => this.transactions.addPartitions(request, done),
      }),
    });
  }

  #partitionsOf(node: number): EndTransaction {
    return {
      endTransaction: (at, end, done) => {
        const error = this.error(node, at, end);
        if (error === errorCodes.NONE || error === null) {
          this.written.push({ node, at: `${at.topic}-${at.partition}`, producerId: end.producerId });
        }
        if (error !== null) this.turns.defer(() => done(error));
      },
    };
  }

  readonly #ask: PeerNetwork["ask"] = ({ port: to }, bytes, done, options) => {
    const question = decodeTransactionQuestion(bytes)!;
    this.asked.push({ to, question });
    const fate = this.fate(to, question);
    const arrivalMs = typeof fate === "object" ? fate.lateMs : LATENCY_MS;
    const timer = this.turns.set(options!.timeoutMs!, () => done(new Error("no answer in time")));
    if (fate === "questionLost") return;
    this.turns.set(arrivalMs, () =>
      this.#answers.get(to)!.asked(bytes, (answer) => {
        if (fate !== "arrives") return;
        timer.cancel();
        this.turns.set(LATENCY_MS, () => done(answer));
      }),
    );
  };
}
