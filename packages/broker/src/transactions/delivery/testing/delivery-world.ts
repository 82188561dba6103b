import { errorCodes } from "@chronik/kafka-protocol";
import { createTopic, TestCluster } from "../../../metadata/testing/cluster.ts";
import type { AddPartitions, TopicPartition } from "../../../partitions/produce/ports.ts";
import type { TransactionEnd } from "../../../partitions/replica/transactions/transaction-end.ts";
import { peerDispatcher } from "../../../peers/index.ts";
import type { PeerNetwork } from "../../../ports.ts";
import { RecordingLogger } from "../../../testing/recording-connection.ts";
import { ManualTurns } from "../../../testing/turns.ts";
import { KnownPartitions } from "../known-partitions.ts";
import { MarkerDelivery } from "../marker-delivery.ts";
import { MarkerReceiver } from "../marker-receiver.ts";
import type { PeerRequestPorts } from "../peer-request-batcher.ts";
import { PeerTransactionHandler } from "../peer-transaction-handler.ts";
import type { EndTransaction } from "../ports.ts";

const LATENCY_MS = 1;

/** What the network does with a request. */
export type Fate = "arrives" | "questionLost" | "answerLost" | { readonly lateMs: number };

interface Written {
  readonly node: number;
  readonly at: string;
  readonly producerId: number;
}

/** Three nodes that each lead one partition of `orders`, connected by a network whose faults the test controls. */
export class DeliveryWorld {
  readonly turns = new ManualTurns();
  readonly logger = new RecordingLogger();
  readonly cluster = new TestCluster().register(1, 2, 3);
  /** All markers, in write order. */
  readonly written: Written[] = [];
  /** Requests sent over the network. */
  readonly asked: { readonly to: number }[] = [];
  /** Decides the fate of each request. */
  fate: (to: number) => Fate = () => "arrives";
  /** The error code that a node returns for a marker, or null for no response. */
  error: (node: number, at: TopicPartition, end: TransactionEnd) => number | null = () => errorCodes.NONE;
  /** The transactions that node 2 coordinates. */
  transactions: AddPartitions = { addPartitions: () => {} };
  readonly #handlers = new Map<number, PeerTransactionHandler>();

  constructor() {
    const assignments = [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ];
    this.cluster.do(createTopic({ partitionCount: 3, replicationFactor: 3, assignments }));
    for (const node of [1, 2, 3]) this.#handlers.set(node, this.#handlerOf(node));
  }

  /** Ports of node 1. */
  readonly peers: PeerRequestPorts = {
    timers: this.turns,
    logger: this.logger,
    network: { ask: (...args) => this.#ask(...args) },
    addressOf: (node) => ({ host: "node", port: node }),
  };

  /** Creates the marker delivery of node 1. */
  markerDelivery(): MarkerDelivery {
    const { peers, cluster } = this;
    return new MarkerDelivery({
      self: 1,
      incarnation: "1-first",
      peers,
      image: () => cluster.image,
      local: this.#partitionsOf(1),
      endPosition: () => undefined,
    });
  }

  /** Lists a producer's markers as `node: partition`. */
  markersOf(producerId: number): string[] {
    return this.written.filter((marker) => marker.producerId === producerId).map(({ node, at }) => `${node}: ${at}`);
  }

  #handlerOf(node: number): PeerTransactionHandler {
    const { turns: timers, logger, cluster } = this;
    const leadingEpoch = ({ topic, partition }: TopicPartition) => {
      const found = cluster.topic(topic).partitions[partition];
      return found?.leader === node ? found.leaderEpoch : undefined;
    };
    return new PeerTransactionHandler({
      timers,
      logger,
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
    this.asked.push({ to });
    const fate = this.fate(to);
    const arrivalMs = typeof fate === "object" ? fate.lateMs : LATENCY_MS;
    const timer = this.turns.set(options!.timeoutMs!, () => done(new Error("request timed out")));
    if (fate === "questionLost") return;
    this.turns.set(arrivalMs, () =>
      peerDispatcher(this.#handlers.get(to)!.peerHandlers)(bytes, (response) => {
        if (fate !== "arrives") return;
        timer.cancel();
        this.turns.set(LATENCY_MS, () => done(response));
      }),
    );
  };
}
