import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { partitionOfKey } from "../../coordinator/partition-of-key.ts";
import { LogModel } from "../../coordinator/testing/log-model.ts";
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

interface SimNode {
  coordinator: GroupCoordinator;
  /** Incremented at each restart. */
  incarnation: number;
}

const SILENT: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** Three group coordinators that share one replicated log. A deposed leader learns of the failover with a delay. */
export class SimCoordinators {
  readonly log: LogModel;
  readonly #random: SeededRandom;
  readonly #turns: ManualTurns;
  readonly #options: {
    readonly groups: GroupOptions;
    readonly topics: (node: number) => TopicNames;
    readonly transactions: AddPartitions;
  };
  readonly #nodes: SimNode[];
  /** Lost leaderships that have not been reported to their node yet. */
  #undelivered: { node: number; partition: number; leaderEpoch: number }[] = [];
  readonly #led = new Map<string, number>();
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
    this.#nodes = Array.from({ length: NODE_COUNT }, (_, node) => ({
      coordinator: this.#coordinator(node),
      incarnation: 0,
    }));
  }

  start(): void {
    for (let partition = 0; partition < PARTITION_COUNT; partition++) this.failover(partition, 0);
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

  failover(partition: number, node: number): void {
    const before = this.log.leaderOf(partition);
    if (before !== -1) {
      const leaderEpoch = this.#led.get(`${before} ${partition}`) ?? 0;
      this.#undelivered.push({ node: before, partition, leaderEpoch });
      if (this.#random.percent(30)) this.deliverAllChanges();
    }
    const keep = this.#random.below(this.log.uncommittedCount(partition) + 1);
    const leaderEpoch = this.log.elect(partition, node, keep);
    this.#led.set(`${node} ${partition}`, leaderEpoch);
    this.#nodes[node]!.coordinator.becameLeader(partition, leaderEpoch);
  }

  deliverOneChange(): void {
    const change = this.#undelivered.shift();
    // The node may have been re-elected since, which already ended the old leadership.
    if (change === undefined || this.#led.get(`${change.node} ${change.partition}`) !== change.leaderEpoch) return;
    this.#nodes[change.node]!.coordinator.resigned(change.partition);
  }

  deliverAllChanges(): void {
    while (this.#undelivered.length > 0) this.deliverOneChange();
  }

  /** Simulates `kill -9`: pending requests get no response, and other nodes take over. */
  restartNode(node: number): void {
    const { coordinator } = this.#nodes[node]!;
    this.#nodes[node] = { coordinator: this.#coordinator(node), incarnation: this.#nodes[node]!.incarnation + 1 };
    coordinator.close();
    this.#undelivered = this.#undelivered.filter((undelivered) => undelivered.node !== node);
    for (let partition = 0; partition < PARTITION_COUNT; partition++) {
      if (this.log.leaderOf(partition) !== node) continue;
      this.#led.delete(`${node} ${partition}`);
      this.failover(partition, (node + 1 + this.#random.below(NODE_COUNT - 1)) % NODE_COUNT);
    }
  }

  /** Makes the next append fail. Returns true if it will be written anyway, without enough replicas. */
  failAppend(): boolean {
    const after = this.#random.percent(50);
    this.log.failures.push(after ? errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND : errorCodes.NOT_ENOUGH_REPLICAS);
    return after;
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
