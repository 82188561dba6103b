import type { TimerHandle } from "@chronik/wal";
import { BufferPool } from "@chronik/wal/internal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import type { BrokerOptions } from "../config/broker-options.ts";
import { STANDARD_TOPIC_CONFIG } from "../config/effective-topic-config.ts";
import { mirrorSubsystem } from "../mirror/index.ts";
import { BrokerNode, type BrokerNodeInit } from "../node/broker-node.ts";
import type { StorageTuning } from "../node/storage.ts";
import { nodeHashing } from "../nodejs/node-hashing.ts";
import type { BrokerPorts, Random, Timers } from "../ports.ts";
import { RecordingLogger } from "./recording-connection.ts";

/** Small files: a simulated disk holds all of them in memory. */
const JOURNAL = { fileBytes: 256 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };
const STORAGE = { journal: JOURNAL, raftJournal: JOURNAL, raftFrameBytesMax: 64 * 1024 };

/** One incarnation of the node. None of its callbacks run after it is killed. */
interface Incarnation {
  readonly logger: RecordingLogger;
  node: BrokerNode;
  alive: boolean;
}

export interface SimNodeOptions {
  readonly seed: number;
  /** Overrides of the default options. */
  readonly options?: Partial<BrokerOptions>;
  readonly ports?: Partial<BrokerPorts>;
  /** Overrides of the WAL defaults. */
  readonly wal?: StorageTuning["wal"];
  readonly createBackup?: BrokerNodeInit["createBackup"];
}

/** A single-node cluster on a simulated disk and clock. The simulator package covers larger clusters. */
export class SimNode {
  readonly scheduler: SimScheduler;
  readonly disk: SimDisk;
  readonly fatal: Error[] = [];
  readonly #random: SeededRandom;
  readonly #directoryId: string;
  #incarnation: Incarnation | null = null;

  readonly #own: SimNodeOptions;
  readonly #storage: StorageTuning;

  constructor(options: SimNodeOptions) {
    this.#own = options;
    this.#storage = options.wal === undefined ? STORAGE : { ...STORAGE, wal: options.wal };
    this.#random = new SeededRandom(options.seed);
    this.scheduler = new SimScheduler(new SeededRandom(this.#random.seed()));
    this.disk = new SimDisk(this.scheduler);
    this.#directoryId = uuidFrom(this.#random);
  }

  get node(): BrokerNode {
    return this.#running().node;
  }

  get logger(): RecordingLogger {
    return this.#running().logger;
  }

  /** Starts it, and waits until it is registered. */
  start(): void {
    const incarnation: Incarnation = { logger: new RecordingLogger(), alive: true, node: undefined as never };
    incarnation.node = new BrokerNode({
      ports: { ...this.#ports(incarnation), ...this.#own.ports },
      options: { ...optionsOf(uuidFrom(this.#random), this.#directoryId), ...this.#own.options },
      storage: this.#storage,
      createBackup: this.#own.createBackup,
      createMirror: mirrorSubsystem,
      onFatal: (error) => this.fatal.push(error),
    });
    this.#incarnation = incarnation;
    incarnation.node.recover();
    incarnation.node.startRaft();
    let isRegistered = false;
    incarnation.node.whenLeaderKnown(() => {
      incarnation.node.register([{ listener: "PLAINTEXT", host: "localhost", port: 9092 }], () => {
        isRegistered = true;
      });
    });
    this.until(() => isRegistered);
  }

  /** Simulates a power failure: unsynced data may be lost. */
  cutPower(): void {
    this.#running().alive = false;
    this.#incarnation = null;
    this.disk.restart(this.#random.seed());
  }

  /** Tries an action, which may take simulated time itself, every 20 ms until it returns true. */
  eventually(action: () => boolean, withinMs = 30_000): void {
    const deadlineMs = this.scheduler.nowMs() + withinMs;
    while (!action()) {
      if (this.scheduler.nowMs() > deadlineMs)
        throw new Error(`not within ${withinMs} ms of simulated time: ${action}`);
      this.scheduler.advance(20);
    }
  }

  /** Steps the simulation until the condition holds. The condition must have no side effects. */
  until(condition: () => boolean, withinMs = 30_000): void {
    const deadlineMs = this.scheduler.nowMs() + withinMs;
    let holds = false;
    this.scheduler.until(() => {
      holds = condition();
      return holds || this.scheduler.nowMs() > deadlineMs;
    });
    if (!holds) throw new Error(`not within ${withinMs} ms of simulated time: ${condition}`);
  }

  advance(ms: number): void {
    this.scheduler.advance(ms);
  }

  #running(): Incarnation {
    if (this.#incarnation === null) throw new Error("the node is down");
    return this.#incarnation;
  }

  #ports(incarnation: Incarnation): BrokerPorts {
    const { scheduler } = this;
    const noPeers = () => {
      throw new Error("a single node has no peers");
    };
    return {
      clock: { monotonicMs: () => scheduler.nowMs(), nowMs: () => 1_700_000_000_000 + scheduler.nowMs() },
      timers: timersOf(scheduler, incarnation),
      random: randomFrom(this.#random),
      disk: this.disk,
      logger: incarnation.logger,
      decompression: {
        decompress: (codec) => {
          throw new Error(`no ${codec} here`);
        },
      },
      gzip: () => {
        throw new Error("nothing is compressed here");
      },
      hashing: nodeHashing,
      // Simulated batches are small, so every buffer is reused, unless an interceptor may keep it.
      buffers: this.#own.ports?.intercept === undefined ? new BufferPool({ bytesMin: 1 }) : undefined,
      network: { raft: { send: noPeers }, replication: { send: noPeers }, setPeers: noPeers, ask: noPeers },
    };
  }
}

function timersOf(scheduler: SimScheduler, incarnation: Incarnation): Timers {
  const guarded = (callback: () => void) => () => {
    if (incarnation.alive) callback();
  };
  return {
    set: (delayMs, callback): TimerHandle => scheduler.timers.set(delayMs, guarded(callback)),
    defer: (callback) => scheduler.defer(guarded(callback)),
  };
}

function randomFrom(parent: SeededRandom): Random {
  const random = new SeededRandom(parent.seed());
  return { below: (bound) => random.below(bound), uuid: () => uuidFrom(random) };
}

function uuidFrom(random: SeededRandom): string {
  return Array.from({ length: 32 }, () => random.below(16).toString(16)).join("");
}

function optionsOf(incarnation: string, directoryId: string): BrokerOptions {
  return {
    nodeId: 1,
    clusterId: "sim",
    incarnation,
    directoryId,
    rack: null,
    dataDir: "/data",
    voters: [1],
    peering: { address: { host: "localhost", port: 9192 }, voters: new Map(), bootstrapServers: [], autoJoin: false },
    topicDefaults: { ...STANDARD_TOPIC_CONFIG, segmentBytes: 1024 * 1024, retentionMs: -1 },
    autoCreateTopics: true,
    partitionCountDefault: 1,
    replicationFactorDefault: 1,
    offsetsTopicPartitionCount: 4,
    offsetsTopicReplicationFactor: 1,
    offsetsTopicSegmentBytes: 1024 * 1024,
    offsetsRetentionMinutes: null,
    offsetMetadataBytesMax: 4096,
    groupInitialRebalanceDelayMs: 0,
    groupSessionTimeoutMsMin: 100,
    groupSessionTimeoutMsMax: 1_800_000,
    groupSizeMax: 1000,
    consumerGroups: { sessionTimeoutMs: 3000, heartbeatIntervalMs: 300, sizeMax: 1000 },
    transactions: {
      timeoutMsMax: 900_000,
      abortIntervalMs: 1000,
      idExpirationMs: 604_800_000,
      idExpirationIntervalMs: 3_600_000,
      topicPartitionCount: 4,
      topicReplicationFactor: 1,
      topicMinInsyncReplicas: 1,
      topicSegmentBytes: 1024 * 1024,
    },
    shareGroups: { topicPartitionCount: 2, topicReplicationFactor: 1, topicMinInsyncReplicas: 1 },
    logCleaner: { keyBytesMax: 1024 * 1024, backoffMs: 15_000 },
    journalCommitDelayMsMax: 0,
    requestBytesMax: 100 * 1024 * 1024,
    retentionCheckIntervalMs: 1000,
    producerExpiration: { idleMsMax: 86_400_000, checkIntervalMs: 600_000 },
    replicaLagTimeMsMax: 10_000,
    brokerSessionTimeoutMs: 1000,
    leaderImbalanceCheckIntervalMs: 300_000,
    nodeConfigs: new Map(),
  };
}
