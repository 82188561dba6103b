import { BrokerStats } from "@chronik/broker";
import { connectionIncarnation } from "@chronik/broker/internal";
import {
  MemoryPartitionLog,
  type MetadataCommand,
  type MetadataImage,
  type Partition,
  ReplicaManager,
  TOPIC_ID,
} from "@chronik/broker/testing";
import type { PartitionLog, ReplicationMessage } from "@chronik/wal";
import type { CommandDone, Entry } from "./metadata-history.ts";

export const LAG_MS_MAX = 30_000;

/** The environment of a modeled process. */
export interface ModelEnvironment {
  nowMs(): number;
  /** Returns false if the recipient is down. */
  send(from: ModelNode, to: number, message: ReplicationMessage): boolean;
  propose(by: ModelNode, command: MetadataCommand, done: CommandDone): void;
}

interface Timer {
  readonly delayMs: number;
  readonly callback: () => void;
}

/** Stores a node's replica of the model's only partition. Outlives the node's processes. */
export class ModelDisk {
  readonly directoryId: string;

  constructor(directoryId: string) {
    this.directoryId = directoryId;
  }

  log: MemoryPartitionLog | undefined = undefined;

  *partitions(): IterableIterator<PartitionLog> {
    if (this.log !== undefined) yield this.log;
  }

  partition(): PartitionLog | undefined {
    return this.log;
  }

  createPartition(partition: { topicId: string; topic: string; partition: number }): PartitionLog {
    this.log = new MemoryPartitionLog(partition);
    return this.log;
  }

  deletePartition(): void {
    this.log = undefined;
  }

  setAside(): void {
    throw new Error("a modeled node never has an unknown log");
  }
}

/** One incarnation of a node: the broker's real replica manager, starting from registration. */
export class ModelNode {
  readonly id: number;
  readonly disk: ModelDisk;
  readonly incarnation: string;
  readonly replicas: ReplicaManager;
  image: MetadataImage;
  /** Number of metadata log entries applied. */
  applied: number;
  /** The high watermarks that it has exposed. */
  readonly shown = new Map<Partition, number>();
  #timers: Timer[] = [];
  #deferred: (() => void)[] = [];

  constructor(options: {
    id: number;
    incarnation: string;
    disk: ModelDisk;
    image: MetadataImage;
    applied: number;
    minInsyncReplicas: number;
    environment: ModelEnvironment;
  }) {
    this.id = options.id;
    this.incarnation = options.incarnation;
    this.disk = options.disk;
    this.image = options.image;
    this.applied = options.applied;
    this.replicas = this.#makeReplicas(options.environment, options.minInsyncReplicas);
  }

  get connection(): number {
    return connectionIncarnation(this.incarnation);
  }

  get partition(): Partition | undefined {
    return this.replicas.partition(TOPIC_ID, 0);
  }

  /** One turn of the event loop. */
  turn(work: () => void): void {
    work();
    while (this.#deferred.length > 0) {
      const deferred = this.#deferred;
      this.#deferred = [];
      for (const callback of deferred) callback();
    }
  }

  /** Applies the next metadata log entry. */
  apply({ image, settles }: Entry): void {
    this.applied++;
    this.image = image;
    this.turn(() => {
      this.replicas.imageChanged(image);
      if (settles?.proposal.by === this) settles.proposal.done(settles.result);
    });
  }

  /**
   * Fires every pending timer once. The order is irrelevant, because followers have only retry timers, leaders have
   * only follower checks, and no node is both.
   */
  wait(): void {
    this.#cancelled.clear();
    const timers = this.#timers.splice(0).sort((one, other) => one.delayMs - other.delayMs);
    for (const timer of timers) {
      // An earlier timer may have canceled it.
      if (!this.#cancelled.has(timer)) this.turn(timer.callback);
    }
  }

  readonly #cancelled = new Set<Timer>();

  #makeReplicas(environment: ModelEnvironment, minInsyncReplicas: number): ReplicaManager {
    const config = {
      minInsyncReplicas,
      maxMessageBytes: 1e6,
      unsyncedRecordsMax: 0,
      segmentBytes: 1e6,
      segmentMs: 1e9,
      logAppendTime: false,
      compaction: null,
      retention: null,
    };
    const unused = () => {
      throw new Error("replicas need no such port");
    };
    const ignore = () => {};
    return new ReplicaManager({
      self: this.id,
      wal: this.disk,
      stats: new BrokerStats(),
      replicaLagMaxMs: LAG_MS_MAX,
      partitionConfig: () => config,
      proposeIsr: ({ key, leaderEpoch, partitionEpoch, isr }, done) => {
        const members = isr.map((nodeId) => ({ nodeId, nodeEpoch: this.image.nodes.get(nodeId)?.nodeEpoch ?? 0 }));
        const change = { ...key, leader: this.id, leaderEpoch, partitionEpoch, isr: members };
        environment.propose(this, { kind: "changeIsr", ...change }, done);
      },
      proposeOffers: (offers, done) =>
        environment.propose(this, { kind: "offerReplicas", nodeId: this.id, ...offers }, done),
      proposeFailed: (failed, done) =>
        environment.propose(this, { kind: "failReplicas", nodeId: this.id, ...failed }, done),
      ports: {
        clock: { monotonicMs: () => environment.nowMs(), nowMs: () => environment.nowMs() },
        timers: {
          set: (delayMs, callback) => {
            const timer = { delayMs, callback };
            this.#timers.push(timer);
            return { cancel: () => this.#cancel(timer) };
          },
          defer: (callback) => this.#deferred.push(callback),
        },
        random: { below: unused, uuid: unused },
        disk: new Proxy({}, { get: unused }) as never,
        logger: { debug: ignore, info: ignore, warn: ignore, error: ignore },
        decompression: { decompress: unused },
        gzip: unused,
        network: {
          raft: { send: unused },
          replication: {
            send: (to, message) => environment.send(this, to, message),
          },
          setPeers: unused,
          ask: unused,
        },
      },
    });
  }

  #cancel(timer: Timer): void {
    this.#timers = this.#timers.filter((other) => other !== timer);
    this.#cancelled.add(timer);
  }
}
