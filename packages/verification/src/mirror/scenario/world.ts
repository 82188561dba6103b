import type { BrokerError } from "@chronik/broker";
import type { NodeAssembly } from "@chronik/broker/internal";
import {
  type ClusterKnobs,
  defaultOptions,
  RandomStreams,
  type SimCluster,
  SMALL_STORAGE,
} from "@chronik/simulator/internal";
import { SeededRandom } from "@chronik/testkit";
import { demand, Invariants } from "../../invariants/index.ts";
import { requireIntactBatches } from "../../invariants/intact-batches.ts";
import type { ObservedNode } from "../../invariants/observed.ts";
import { observedPartsOf, throwAsViolation } from "../../scenario/sim-world.ts";
import { MirrorRig, type Side } from "../mirror-rig.ts";
import { ServedRecords } from "./served-records.ts";
import { TOPICS } from "./topics.ts";

const MIB = 1024 * 1024;

/** The two clusters of a seed, whose nodes restart automatically, and the checks that run after each of their steps. */
export class MirrorWorld {
  readonly rig: MirrorRig;
  readonly served = new ServedRecords();
  /** The ids of the source's topics, by the name of their mirror, from its first fetch on. */
  readonly sourceTopicIds = new Map<string, string>();
  /** The highest high watermark that a replica of the mirrored output topic has had. */
  outputEndOffset = 0;
  /** Once set, a node that dies restarts at once. */
  isCalm = false;
  readonly #streams: RandomStreams;
  readonly #invariants: Invariants;
  readonly #observed = new WeakMap<NodeAssembly, ObservedNode>();

  constructor(seed: number, keepTrace: boolean) {
    this.#streams = new RandomStreams(seed);
    const random = this.random("clusters");
    const [sourceCount, targetCount] = random.pick([
      [3, 3],
      [3, 1],
      [3, 1],
      [1, 3],
      [1, 3],
    ] as const);
    this.rig = new MirrorRig({
      seed,
      keepTrace,
      // Other scenarios cover the fragmentation of messages, which multiplies the events.
      network: { fragmentBytesMax: 0 },
      source: knobsOf(sourceCount, random),
      target: knobsOf(targetCount, random),
      hooks: {
        onStep: (node) => this.#observe(node),
        onDeath: (node) => this.#restartLater(node),
        onFatal: (node, error) => this.#judgeFatal(node, error as BrokerError),
        onReplicated: requireIntactBatches,
        onThrow: throwAsViolation,
      },
    });
    this.#invariants = new Invariants({
      bounds: { journalPendingBytesMax: 64 * MIB, requestBytesMax: MIB },
      diskOf: (node) => this.rig.target.cluster.machine(node).disk,
      isCompacted: (topic) => topic === TOPICS.table || topic.startsWith("__"),
      isRelaxed: () => false,
      mayLose: () => false,
      isUncleanByDefault: false,
      clockRateMax: 1,
      time: this.rig.lifecycle,
    });
    this.rig.onFetched = (response) => {
      this.served.add(response);
      this.#noteMirrorTopics();
    };
  }

  /** Returns a new generator that depends only on the seed and the name. */
  random(name: string): SeededRandom {
    return new SeededRandom(this.#streams.stream(name).seed());
  }

  /** Adds a line to the trace. */
  note(text: string): void {
    this.rig.worlds.source.trace.event(0, "scenario", 0, 0, () => text);
  }

  /** The mirror may delete exactly what the source has reported as deleted. */
  #noteMirrorTopics(): void {
    for (const { name, topicId, mirror, partitions } of this.rig.target.image?.topics.values() ?? []) {
      if (mirror === undefined) continue;
      this.sourceTopicIds.set(name, mirror.sourceTopicId);
      for (const { partition } of partitions) {
        const { startOffset } = this.served.of(mirror.sourceTopicId, partition);
        this.#invariants.deletions.requested({ topicId, partition }, startOffset);
      }
    }
  }

  #sideOf(node: number): Side {
    return node <= this.rig.source.cluster.ids.length ? "source" : "target";
  }

  #clusterOf(node: number): SimCluster {
    return this.rig[this.#sideOf(node)].cluster;
  }

  /** The source is an ordinary cluster, whose invariants `npm run sim` checks. */
  #observe(node: number): void {
    const assembly = this.rig.target.cluster.inspect(node);
    if (assembly === null) return;
    try {
      this.#invariants.afterStep(node, this.#observed.getOrInsertComputed(assembly, observedPartsOf));
    } catch (error) {
      throwAsViolation(node, error);
    }
    for (const { topic, highWatermark } of assembly.services.replicas.all()) {
      if (topic === TOPICS.output) this.outputEndOffset = Math.max(this.outputEndOffset, highWatermark);
    }
  }

  #restartLater(node: number): void {
    const delayMs = this.isCalm ? 20 : this.random("restarts").pick([20, 300, 1500, 3000]);
    this.rig.lifecycle.after(delayMs, () => this.#clusterOf(node).machine(node).start());
  }

  #judgeFatal(node: number, error: BrokerError): void {
    const cluster = this.#clusterOf(node);
    // A full disk may prevent a start, but a running node must survive it.
    const lacksSpaceToStart = cluster.machine(node).diskIsLimited && cluster.inspect(node) === null;
    demand(
      lacksSpaceToStart && error.code !== "invariantViolated",
      "a node exits with an unexpected fatal error",
      () => `node ${node}: ${error.stack}`,
    );
  }
}

function knobsOf(nodeCount: number, random: SeededRandom): ClusterKnobs {
  const { topicDefaults, transactions } = defaultOptions(nodeCount);
  // Two replicas leave a node to which a partition can be reassigned.
  const replicationFactorDefault = Math.min(nodeCount, random.pick([2, 3]));
  const minInsyncReplicas = Math.max(1, replicationFactorDefault - 1);
  return {
    nodeCount,
    reportsFreeSpace: true,
    storage: { ...SMALL_STORAGE, raftSnapshotEntries: random.pick([20, 10_000]) },
    broker: {
      acls: { superUsers: new Set(["User:ANONYMOUS"]), allowsEveryoneWithoutAcl: false },
      autoCreateTopics: false,
      replicationFactorDefault,
      topicDefaults: { ...topicDefaults, minInsyncReplicas, segmentBytes: 2048 },
      offsetsTopicPartitionCount: 2,
      transactions: { ...transactions, topicPartitionCount: 1 },
      logCleaner: { keyBytesMax: 64 * 1024, backoffMs: 500 },
      retentionCheckIntervalMs: 500,
    },
  };
}
