import type { NodeId } from "@chronik/raft-core";
import type { Quorum } from "../cluster/quorum/quorum.ts";
import type { BrokerOptions } from "../config/broker-options.ts";
import type { NodeHealth } from "../health/node-health.ts";
import type { MetadataRules } from "../metadata/apply/rules.ts";
import type { CommandResult, MetadataCommand } from "../metadata/command.ts";
import type { MetadataImage } from "../metadata/image.ts";
import type { LiveConfig } from "../metadata/live-config.ts";
import type { ProducerIds } from "../metadata/producer-ids.ts";
import type { TopicCreator } from "../metadata/topic-creator.ts";
import type { ReplicaManager } from "../partition/replica-manager.ts";
import type { BrokerPorts } from "../ports.ts";

/** Counters maintained by the handlers. */
export interface RequestCounts {
  /** Records that producers appended. */
  recordsIn: number;
  /** Bytes of the batches that producers appended. */
  bytesIn: number;
  /** Bytes of the batches sent to consumers. */
  bytesOut: number;
  produceRequests: number;
  fetchRequests: number;
}

/** The dependencies of the handlers. */
export interface Services {
  readonly options: BrokerOptions;
  /** The settings that can change at runtime. */
  readonly config: LiveConfig;
  readonly ports: BrokerPorts;
  readonly replicas: ReplicaManager;
  readonly producerIds: ProducerIds;
  readonly quorum: Quorum;
  readonly health: Pick<NodeHealth, "report">;
  readonly stats: RequestCounts;
  readonly topics: TopicCreator;
  /** The rules for applying commands, used to validate one without proposing it. */
  readonly metadataRules: MetadataRules;
  /** The latest metadata that this node has applied. */
  image(): MetadataImage;
  /** Calls back after every change of {@link image}, until the returned function is called. */
  onImage(listener: () => void): () => void;
  /** Calls back once {@link image} has every change that was committed before, or with false if no quorum responds. */
  readonly syncMetadata: (done: (isCurrent: boolean) => void) => void;
  /**
   * Returns the node to which clients should send admin requests: the known leader of the metadata log. Without a
   * leader it is this node, which accepts them and waits for one, because some clients fail if no controller is named.
   */
  controllerId(): NodeId;
  /** Proposes a command to the metadata log. Calls `done` when it is applied locally, or with REQUEST_TIMED_OUT. */
  propose(command: MetadataCommand, options: { timeoutMs: number }, done: (result: CommandResult) => void): void;
}
