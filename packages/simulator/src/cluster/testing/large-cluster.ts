import { createTopics, encodeBatch, produce } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type PendingResponse, TestClient } from "./test-client.ts";
import { TestCluster } from "./test-cluster.ts";

/**
 * More voters would only add latency. The other nodes replicate the metadata log without voting. See
 * docs/operations/add-a-node.md.
 */
export const VOTERS_MAX = 5;
const REPLICATION_FACTOR = 3;
/** A node accepts at most 4,096 pending metadata changes, and a compacted log retains only its last 1,000 entries. */
const TOPICS_PER_REQUEST = 500;
/** Polling interval while waiting, in simulated time. */
const POLL_MS = 5;
const WAIT_MS_MAX = 600_000;

interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

type Produced = PendingResponse<typeof produce>;

export interface LargeClusterSize {
  readonly nodes: number;
  readonly partitions: number;
  readonly topics: number;
}

/** A cluster with many nodes and many empty partitions. All waiting is in simulated time. */
export class LargeCluster {
  readonly world: TestCluster;
  readonly #client: TestClient;
  readonly #size: LargeClusterSize;
  /** Index of the last entry counted in `#logBytes`. */
  #notedIndex = 0;
  #logBytes = 0;

  constructor(size: LargeClusterSize) {
    const { nodes } = size;
    const voters = Array.from({ length: Math.min(VOTERS_MAX, nodes) }, (_, index) => index + 1);
    this.world = new TestCluster({ seed: 1, knobs: { nodeCount: nodes, joinersVote: false, broker: { voters } } });
    this.#client = new TestClient(this.world);
    this.#size = size;
  }

  /** The leader of the metadata log. */
  get controller(): NodeId {
    return this.#readyNode().loop.basicStatus().leader;
  }

  /** Index of the last applied metadata log entry. */
  get appliedIndex(): number {
    return this.#readyNode().metadata.appliedIndex;
  }

  /** Total size of all metadata log entries so far, excluding Raft and disk overhead. */
  get logBytes(): number {
    this.#noteLog();
    return this.#logBytes;
  }

  get snapshotBytes(): number {
    return this.#readyNode().metadata.snapshot().length;
  }

  /** Partitions that the node leads, according to the metadata. */
  ledBy(node: NodeId): PartitionName[] {
    return [...this.#readyNode().metadata.image.topics.values()].flatMap(({ name, partitions }) =>
      partitions.filter(({ leader }) => leader === node).map(({ partition }) => ({ topic: name, partition })),
    );
  }

  /** Creates the topics and waits until all replicas exist. */
  createTopics(): void {
    const { partitions, topics: topicCount } = this.#size;
    const topics = Array.from({ length: topicCount }, (_, index) => {
      const numPartitions = Math.floor(partitions / topicCount) + (index < partitions % topicCount ? 1 : 0);
      return {
        name: `topic-${index}`,
        numPartitions,
        replicationFactor: REPLICATION_FACTOR,
        assignments: [],
        configs: [],
      };
    });
    for (let at = 0; at < topicCount; at += TOPICS_PER_REQUEST) {
      const body = { topics: topics.slice(at, at + TOPICS_PER_REQUEST), validateOnly: false };
      const response = this.#client.ask(1, createTopics, body, { withinMs: WAIT_MS_MAX });
      const failed = response?.topics.find(({ errorCode }) => errorCode !== 0);
      if (response === undefined || failed !== undefined)
        throw new Error(`topic creation failed: ${JSON.stringify(failed)}`);
      this.#noteLog();
    }
    this.#until("all replicas exist", () => this.#replicaCount() === partitions * REPLICATION_FACTOR);
  }

  /** Produces to the current leader of each partition until every one has acknowledged a record with acks=all. */
  produceTo(partitions: readonly PartitionName[]): void {
    let left = partitions;
    let asked: { readonly of: readonly PartitionName[]; readonly pending: Produced }[] = [];
    this.#until("every partition has acknowledged a record", () => {
      const acknowledged = new Set(asked.flatMap(({ pending }) => acknowledgedBy(pending)));
      left = left.filter((name) => !acknowledged.has(keyOf(name)));
      asked = asked.filter(({ pending }) => !pending.settled);
      const inFlight = new Set(asked.flatMap(({ of }) => of));
      asked.push(...this.#produce(left.filter((name) => !inFlight.has(name))));
      return left.length === 0;
    });
  }

  /** Waits until all replicas of all partitions are in sync. */
  untilInSync(): void {
    this.#until("all replicas are in sync", () =>
      [...this.#readyNode().metadata.image.topics.values()].every(({ partitions }) =>
        partitions.every(({ isr, replicas }) => isr.length === replicas.length),
      ),
    );
  }

  #produce(partitions: readonly PartitionName[]): { of: PartitionName[]; pending: Produced }[] {
    const { cluster } = this.world;
    const { image } = this.#readyNode().metadata;
    const byLeader = new Map<NodeId, PartitionName[]>();
    for (const name of partitions) {
      const { leader } = image.topics.get(image.topicIdByName.get(name.topic)!)!.partitions[name.partition]!;
      if (cluster.simNode(leader)?.step !== "ready") continue;
      byLeader.set(leader, [...(byLeader.get(leader) ?? []), name]);
    }
    return [...byLeader].map(([leader, of]) => {
      const topicData = of.map(({ topic, partition }) => {
        return { name: topic, partitionData: [{ index: partition, records: ONE_RECORD.slice() }] };
      });
      const body = { acks: -1, timeoutMs: 5000, topicData };
      return { of, pending: this.#client.send(leader, produce, body, { version: 9 }) };
    });
  }

  #replicaCount(): number {
    const { cluster } = this.world;
    return cluster.readyNodes.reduce((sum, id) => sum + [...cluster.inspect(id)!.replicas.all()].length, 0);
  }

  /** Must be called regularly, because the log is compacted. */
  #noteLog(): void {
    const { raftLog } = this.#readyNode();
    const from = this.#notedIndex + 1;
    if (raftLog.firstIndex() > from) throw new RangeError(`entry ${from} was compacted before it was counted`);
    const entries = raftLog.entries({ from, to: raftLog.lastIndex() + 1, bytesMax: Number.POSITIVE_INFINITY });
    for (const { index, data } of entries) {
      this.#logBytes += data.length;
      this.#notedIndex = index;
    }
  }

  #readyNode() {
    const { cluster } = this.world;
    return cluster.inspect(cluster.readyNodes[0]!)!;
  }

  #until(what: string, condition: () => boolean): void {
    const { queue } = this.world;
    const deadlineMs = queue.nowMs + WAIT_MS_MAX;
    while (!condition()) {
      if (queue.nowMs >= deadlineMs) throw new Error(`not within ${WAIT_MS_MAX} ms of simulated time: ${what}`);
      queue.runFor(POLL_MS);
    }
  }
}

const ONE_RECORD = encodeBatch({ records: [{ timestamp: 1000, key: null, value: Uint8Array.of(1) }] });

function keyOf({ topic, partition }: PartitionName): string {
  return `${topic}-${partition}`;
}

function acknowledgedBy({ response }: Produced): string[] {
  return (response?.responses ?? []).flatMap(({ name, partitionResponses }) =>
    partitionResponses
      .filter(({ errorCode }) => errorCode === 0)
      .map(({ index }) => keyOf({ topic: name, partition: index })),
  );
}
