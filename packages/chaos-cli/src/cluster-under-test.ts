import { apiVersions } from "@chronik/kafka-protocol";
import type { Address, ClusterAccess } from "./address.ts";
import { Brokers } from "./brokers.ts";
import type { ClusterMetadata } from "./metadata.ts";
import { isInSync, type PartitionMetadata, toPartitionMetadata } from "./partition-metadata.ts";
import { waitFor } from "./wait-for.ts";

/** A lifecycle action applied to a node. */
export type NodeAction = "started" | "killed" | "stopped" | "paused" | "resumed";

/** What can happen to a node of a running cluster. */
export type ExternalAction = NodeAction | "ready" | "disconnected" | "reconnected";

/** Cuts a running node off from the network, and reconnects it. */
export interface Network {
  /** Resolves when the other nodes have noticed. */
  disconnect(nodeId: number): Promise<void>;
  reconnect(nodeId: number): Promise<void>;
}

export interface ClusterUnderTestOptions {
  readonly access: ClusterAccess;
  readonly waitMsMax: number;
  /** Pause between two requests to a node while waiting. */
  readonly pollMs?: number;
  readonly signal: AbortSignal;
}

/** A condition to poll for. */
interface WaitCondition<Value> {
  readonly what: string;
  readonly timeoutMs: number;
  is(value: Value): boolean;
}

const METADATA_MS_MAX = 500;
/** The level of the feature `transaction.version` from which brokers use the protocol of KIP-890. */
const KIP_890_LEVEL = 2;

/** A cluster of any broker, whose nodes can fail. It is observed through the Kafka protocol only. */
export abstract class ClusterUnderTest {
  readonly access: ClusterAccess;
  /** How long the cluster may take to recover from a fault. */
  readonly waitMsMax: number;
  /** Set for a cluster that was already running, whose settings the scenario cannot choose. */
  readonly external: { readonly sessionTimeoutMs: number; readonly network?: Network | undefined } | undefined =
    undefined;
  /** When the latest kill or suspension took effect, as given by `performance.now()`. */
  faultMs = 0;
  readonly #brokers: Brokers;
  readonly #polling: Pick<ClusterUnderTestOptions, "pollMs" | "signal">;

  protected constructor({ access, waitMsMax, ...polling }: ClusterUnderTestOptions) {
    this.access = access;
    this.waitMsMax = waitMsMax;
    this.#brokers = new Brokers(access);
    this.#polling = polling;
  }

  abstract get nodeIds(): number[];
  abstract address(nodeId: number): Address;
  /** Resolves when all these nodes serve clients. Each of these methods defaults to all nodes. */
  abstract start(nodeIds?: readonly number[]): Promise<void>;
  abstract kill(nodeIds?: readonly number[]): Promise<void>;
  /** Returns a description of each node that did not shut down cleanly. */
  abstract stop(nodeIds?: readonly number[]): Promise<string[]>;
  abstract pause(nodeId: number): void | Promise<void>;
  abstract resume(nodeId: number): void | Promise<void>;
  /** Returns the nodes that are expected to respond. */
  protected abstract responsiveNodes(): number[];

  /** The `host:port` addresses to give to a client. */
  get bootstrapServers(): string[] {
    return [...this.access.bootstrapServers];
  }

  /** Waits until the next fault cannot add to an earlier one for the cluster's other users, if it has any. */
  async waitForHealth(): Promise<void> {}

  /** Fetches each node's view of the cluster, ordered by node id. @throws Error if a node does not respond. */
  views(): Promise<ClusterMetadata[]> {
    return Promise.all(this.nodeIds.map((nodeId) => this.view(nodeId)));
  }

  /** Fetches one node's view of the cluster. */
  async view(nodeId: number, timeoutMs: number = METADATA_MS_MAX): Promise<ClusterMetadata> {
    const { brokers, controllerId } = await this.#brokers.metadata([], this.address(nodeId), timeoutMs);
    return { brokerIds: brokers.map((broker) => broker.nodeId).sort((a, b) => a - b), controllerId };
  }

  /** Fetches one node's view of a topic's partitions. */
  async partitions(topic: string, nodeId: number): Promise<readonly PartitionMetadata[]> {
    const { topics } = await this.#brokers.metadata([topic], this.address(nodeId), METADATA_MS_MAX);
    if (topics[0]?.errorCode !== 0) throw new Error(`error ${topics[0]?.errorCode} for topic ${topic}`);
    return toPartitionMetadata(topics[0].partitions);
  }

  /** Fetches one node's view of a topic's first partition. */
  async partition(topic: string, nodeId: number): Promise<PartitionMetadata> {
    return (await this.partitions(topic, nodeId))[0]!;
  }

  /** Waits until some running node's view of the topic's first partition meets the condition. */
  async waitForPartition(topic: string, condition: WaitCondition<PartitionMetadata>): Promise<PartitionMetadata> {
    const is = ([first]: readonly PartitionMetadata[]) => first !== undefined && condition.is(first);
    return (await this.waitForPartitions(topic, { ...condition, is }))[0]!;
  }

  /** Waits until some running node's view of the topic's partitions meets the condition. */
  waitForPartitions(
    topic: string,
    condition: WaitCondition<readonly PartitionMetadata[]>,
  ): Promise<readonly PartitionMetadata[]> {
    return waitFor({ ...condition, ...this.#polling }, async () => {
      const views = this.responsiveNodes().map((nodeId) => this.partitions(topic, nodeId));
      for (const view of await Promise.allSettled(views)) {
        if (view.status === "fulfilled" && condition.is(view.value)) return view.value;
      }
      return undefined;
    });
  }

  /** Waits until every running node reports a leader and a full ISR for every partition. */
  waitForSync(topic: string): Promise<readonly PartitionMetadata[]> {
    return this.#waitFor(`all replicas of ${topic} to be in sync`, async () => {
      const views = await Promise.all(this.responsiveNodes().map((nodeId) => this.partitions(topic, nodeId)));
      return views.every((partitions) => partitions.every(isInSync)) ? views[0] : undefined;
    });
  }

  /** Returns the node that coordinates a group or a transactional id. */
  coordinator(kind: "group" | "transaction", key: string): Promise<number> {
    return this.#waitFor(`a coordinator of ${key}`, async () => (await this.#brokers.coordinator(kind, key)).nodeId);
  }

  /** Whether the cluster has enabled the transaction protocol of KIP-890. */
  hasKip890(): Promise<boolean> {
    const software = { clientSoftwareName: "chronik-chaos", clientSoftwareVersion: "1" };
    return this.#waitFor("the cluster's features", async () => {
      const { finalizedFeatures } = await this.#brokers.requestAny(apiVersions, software, { versionMax: 3 });
      const level = finalizedFeatures.find(({ name }) => name === "transaction.version")?.maxVersionLevel ?? 0;
      return level >= KIP_890_LEVEL;
    });
  }

  /** Closes the connections to the nodes. */
  close(): void {
    this.#brokers.close();
  }

  #waitFor<Result>(what: string, poll: () => Promise<Result | undefined>): Promise<Result> {
    return waitFor({ what, timeoutMs: this.waitMsMax, ...this.#polling }, poll);
  }
}
