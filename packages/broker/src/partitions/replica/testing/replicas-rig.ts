import { encodeBatch, stampBaseOffset, stampPartitionLeaderEpoch } from "@chronik/kafka-protocol";
import { type PartitionLog, type ReplicationMessage, type TimerHandle, Wal } from "@chronik/wal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { FakeLogger, FakeMetadata } from "../../../controller/duties/testing/fake-metadata.ts";
import { connectionIncarnation } from "../../../controller/quorum/incarnation.ts";
import { byTopic } from "../../../metadata/command.ts";
import { registerNode, type TestCluster, TOPIC_ID } from "../../../metadata/testing/cluster.ts";
import { BrokerStats } from "../../../node/broker-stats.ts";
import type { BrokerPorts } from "../../../ports.ts";
import { checkProducedBatch } from "../append/produced-batch.ts";
import { ReplicaManager } from "../lifecycle/replica-manager.ts";
import { kafkaBatchFraming } from "../log/batch-framing.ts";
import type { Partition } from "../partition.ts";
import { PARTITION_CONFIG } from "./test-partition.ts";

const SELF = 1;
const RULES = { bytesMax: 1e6, zstd: true, appendTimeMs: null, keysNeeded: null };
const JOURNAL = { fileBytes: 64 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };

/** Node 1's replicas on a simulated disk, with a metadata log whose proposals the test commits. */
export class ReplicasRig {
  readonly scheduler = new SimScheduler(new SeededRandom(1));
  readonly disk = new SimDisk(this.scheduler);
  readonly metadata = new FakeMetadata();
  readonly logger = new FakeLogger();
  /** Messages sent to other nodes. */
  readonly sent: ReplicationMessage[] = [];
  readonly leaderships: string[] = [];
  readonly stats = new BrokerStats();
  wal: Wal;
  replicas: ReplicaManager;

  /** Places `orders-0` on these nodes and registers node 1. */
  constructor(...nodes: number[]) {
    this.metadata.cluster.register(1, 2, 3).topicOn(...nodes);
    this.metadata.onChange((_, image) => this.replicas.imageChanged(image));
    this.wal = this.#openWal();
    this.replicas = this.#manage();
    this.#start();
  }

  get partition(): Partition {
    return this.replicas.partition(TOPIC_ID, 0)!;
  }

  get log(): PartitionLog {
    return this.partition.replica.log;
  }

  /** The local log's state, its end offset, and the epoch in which this node leads. */
  get here(): [state: string, logEndOffset: number, leadingEpoch: number | undefined] {
    return [this.log.state, this.log.logEndOffset, this.partition.leadingEpoch];
  }

  /** Returns and clears the subscriptions sent to leaders. */
  takeSubscriptions(): { leaderEpoch: number; logEndOffset: number }[] {
    const sent = this.sent.splice(0);
    return sent.flatMap((message) => {
      if (message.kind !== "subscribe") return [];
      const { leaderEpoch, logEndOffset } = message;
      return [{ leaderEpoch, logEndOffset }];
    });
  }

  /** Kills the process and starts a new one, which registers with its failed replicas. */
  restart(options?: Parameters<ReplicaManager["start"]>[1]): void {
    this.replicas.stop();
    this.scheduler.clear();
    this.disk.restartProcess();
    this.wal = this.#openWal();
    const failed = byTopic([...this.wal.partitions()].filter(({ state }) => state !== "online"));
    const { nodeEpoch: previousNodeEpoch, incarnation } = this.metadata.cluster.node(SELF);
    const command = registerNode(SELF, { incarnation: `${incarnation}+`, previousNodeEpoch, failed });
    this.metadata.cluster.do(command);
    this.replicas = this.#manage();
    this.#start(options);
  }

  /** Connects another node's registered process to this one. */
  connect(node: number): void {
    const incarnation = connectionIncarnation(this.metadata.cluster.node(node).incarnation);
    this.replicas.onConnection({ node, channel: "replication", direction: "incoming", state: "up", incarnation });
  }

  /** Appends `count` single-record batches as leader, and returns the error codes. */
  append(count = 1): number[] {
    const errors: number[] = [];
    for (; count > 0; count--) {
      const records = [{ timestamp: 1, key: null, value: new Uint8Array(100) }];
      const checked = checkProducedBatch(encodeBatch({ records }), RULES);
      if (checked.kind === "refused") throw new Error(`rejected: ${checked.message}`);
      const wait = { acks: "leader", deadlineMs: Number.POSITIVE_INFINITY } as const;
      const outcome = this.partition.append(checked.batch, wait, (error) => errors.push(error));
      if (outcome.kind === "refused") errors.push(outcome.error);
    }
    this.scheduler.drain();
    return errors;
  }

  /** Makes writes to the log's files fail until the returned function is called. */
  plant(): () => void {
    return this.disk.plant({ on: "write", path: "/orders-0/", code: "EIO" });
  }

  /** Fails the log on a batch that the journal has accepted. */
  breakLog(): void {
    const lift = this.plant();
    if (this.partition.leadingEpoch === undefined) {
      const bytes = encodeBatch({ records: [{ timestamp: 1, key: null, value: new Uint8Array(1) }] });
      stampBaseOffset(bytes, 0, this.log.logEndOffset);
      stampPartitionLeaderEpoch(bytes, 0, this.metadata.cluster.partition().leaderEpoch);
      this.partition.replica.appendAsFollower(bytes, () => {});
      this.scheduler.drain();
    } else this.append();
    lift();
  }

  commit(): void {
    this.metadata.commit();
    this.scheduler.drain();
  }

  reject(error: number): void {
    this.metadata.reject(error);
    this.scheduler.drain();
  }

  change(action: (cluster: TestCluster) => void): void {
    this.metadata.change(action);
    this.scheduler.drain();
  }

  #start(options?: Parameters<ReplicaManager["start"]>[1]): void {
    this.replicas.start(this.metadata.image, options);
    this.scheduler.drain();
  }

  #openWal(): Wal {
    const { timers, defer } = this.scheduler;
    return Wal.open({
      disk: this.disk,
      directory: "/data",
      framing: kafkaBatchFraming,
      timers,
      wallClock: this.scheduler,
      defer,
      options: { journal: JOURNAL },
      onFailure: (error) => {
        throw error;
      },
      onPartitionFault: ({ topicId, partition }, error) => this.replicas.partition(topicId, partition)?.fail(error),
    });
  }

  #manage(): ReplicaManager {
    const { metadata } = this;
    const replicas = new ReplicaManager({
      self: SELF,
      ports: this.#ports(),
      wal: this.wal,
      stats: this.stats,
      replicaLagMaxMs: 30_000,
      partitionConfig: () => PARTITION_CONFIG,
      proposeIsr: () => {},
      proposeOffers: ({ nodeEpoch, replicas }, done) => {
        const command = { kind: "offerReplicas", nodeId: SELF, nodeEpoch, replicas } as const;
        metadata.propose(command, { timeoutMs: Number.POSITIVE_INFINITY }, done);
      },
      proposeFailed: ({ nodeEpoch, failed }, done) => {
        const command = { kind: "failReplicas", nodeId: SELF, nodeEpoch, failed } as const;
        metadata.propose(command, { timeoutMs: Number.POSITIVE_INFINITY }, done);
      },
    });
    replicas.addLeadershipListener({
      becameLeader: (_topic, _partition, leaderEpoch) => this.leaderships.push(`leads in ${leaderEpoch}`),
      resigned: () => this.leaderships.push("resigned"),
    });
    return replicas;
  }

  #ports(): BrokerPorts {
    const { scheduler, disk, logger } = this;
    const { timers, defer } = scheduler;
    const unused = () => {
      throw new Error("replicas do not use this port");
    };
    return {
      clock: { monotonicMs: () => scheduler.nowMs(), nowMs: () => scheduler.nowMs() },
      timers: { set: (delayMs, callback): TimerHandle => timers.set(delayMs, callback), defer },
      random: { below: unused, uuid: unused },
      disk,
      logger,
      decompression: { decompress: unused },
      gzip: unused,
      network: {
        raft: { send: unused },
        replication: { send: (_, message) => this.sent.push(message) > 0 },
        setPeers: unused,
        ask: unused,
      },
    };
  }
}
