import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { partitionOfKey } from "../../coordinator/partition-of-key.ts";
import { LogModel } from "../../coordinator/testing/log-model.ts";
import { SimLeadership } from "../../coordinator/testing/sim-leadership.ts";
import type { AddPartitions } from "../../partitions/produce/ports.ts";
import type { Logger } from "../../ports.ts";
import type { ManualTurns } from "../../testing/turns.ts";
import { GroupCoordinator } from "../group-coordinator.ts";
import type { GroupOptions } from "../group-options.ts";
import { ShardImage } from "../shard-image.ts";
import { decodeRecord, type StoredRecord } from "../stored-record.ts";
import type { TopicNames } from "../topic-names.ts";
import { shareServices } from "./share-services.ts";

export const NODE_COUNT = 3;
/** Partition count of `__consumer_offsets`. */
export const PARTITION_COUNT = 2;

/** Where a client sends its next request. */
export interface Destination {
  readonly coordinator: GroupCoordinator;
  /** Whether the node currently coordinates the group. */
  readonly isLeader: () => boolean;
  /** Whether the node has crashed, so that its responses are lost. */
  readonly isDead: () => boolean;
}

interface NodeProcess {
  coordinator: GroupCoordinator;
  /** Incremented at each restart. */
  incarnation: number;
}

const SILENT: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** Three group coordinators that share one replicated log. */
export class SimCoordinators {
  readonly log: LogModel;
  readonly leadership: SimLeadership;
  readonly #random: SeededRandom;
  readonly #turns: ManualTurns;
  readonly #options: {
    readonly groups: GroupOptions;
    readonly topics: (node: number) => TopicNames;
    readonly transactions: AddPartitions;
  };
  readonly #nodes: NodeProcess[];
  readonly #replayed = Array.from({ length: PARTITION_COUNT }, () => ({ image: new ShardImage(), batchCount: 0 }));
  /** Called for each committed record when {@link replay} reaches it. */
  onCommitted: (record: StoredRecord) => void = () => undefined;

  constructor(options: {
    random: SeededRandom;
    turns: ManualTurns;
    groups: GroupOptions;
    topics: (node: number) => TopicNames;
    transactions: AddPartitions;
  }) {
    this.#random = options.random;
    this.#turns = options.turns;
    this.#options = options;
    this.log = new LogModel(options.turns);
    this.log.autoCommit = false;
    this.leadership = new SimLeadership(this.log, options.random, (node) => this.node(node));
    this.#nodes = Array.from({ length: NODE_COUNT }, (_, node) => ({
      coordinator: this.#coordinator(node),
      incarnation: 0,
    }));
  }

  start(): void {
    for (let partition = 0; partition < PARTITION_COUNT; partition++) this.leadership.failover(partition, 0);
  }

  node(node: number): GroupCoordinator {
    return this.#nodes[node]!.coordinator;
  }

  /** Returns the group's coordinator if `right` is set, otherwise a random node. */
  destination(groupId: string, { right }: { right: boolean }): Destination {
    const partition = partitionOfKey(groupId, PARTITION_COUNT);
    const node = right ? this.log.leaderOf(partition) : this.#random.below(NODE_COUNT);
    const { coordinator, incarnation } = this.#nodes[node]!;
    return {
      coordinator,
      isLeader: () => this.log.leaderOf(partition) === node,
      isDead: () => this.#nodes[node]!.incarnation !== incarnation,
    };
  }

  /** Simulates `kill -9`: pending requests get no response, and other nodes take over. */
  restartNode(node: number): void {
    const { coordinator } = this.#nodes[node]!;
    this.#nodes[node] = { coordinator: this.#coordinator(node), incarnation: this.#nodes[node]!.incarnation + 1 };
    coordinator.close();
    this.leadership.forget(node);
    for (let partition = 0; partition < PARTITION_COUNT; partition++) {
      if (this.log.leaderOf(partition) !== node) continue;
      this.leadership.failover(partition, (node + 1 + this.#random.below(NODE_COUNT - 1)) % NODE_COUNT);
    }
  }

  /** Returns the state that a coordinator would load now. */
  replay(partition: number): ShardImage {
    const replayed = this.#replayed[partition]!;
    for (const batch of this.log.committed(partition, replayed.batchCount)) {
      if (batch.kind === "end") replayed.image.applyEnd(batch.end);
      else {
        for (const record of batch.records) {
          const stored = decodeRecord(record)!;
          replayed.image.apply(stored, batch.producer);
          this.onCommitted(stored);
        }
      }
    }
    replayed.batchCount = this.log.committedCount(partition);
    return replayed.image;
  }

  #coordinator(node: number): GroupCoordinator {
    const turns = this.#turns;
    const skewMs = (this.#random.below(3) - 1) * 400 * 24 * 3600 * 1000;
    const clock = { monotonicMs: () => turns.nowMs, nowMs: () => 1_767_225_600_000 + skewMs + turns.nowMs };
    const ports = {
      clock,
      retentionTime: clock,
      timers: turns,
      random: this.#random,
      logger: SILENT,
      log: this.log.seenBy(node),
    };
    const directory = {
      coordinator: () => errorCodes.COORDINATOR_NOT_AVAILABLE,
      ensureInternalTopic: () => undefined,
      partitionCount: () => PARTITION_COUNT,
    };
    const { groups, topics, transactions } = this.#options;
    const shares = shareServices(turns);
    return new GroupCoordinator({ ports, directory, topics: topics(node), options: groups, transactions, shares });
  }
}
