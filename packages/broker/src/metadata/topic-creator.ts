import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { BrokerOptions } from "../config/index.ts";
import { shareGroupOptions, TOPIC_CONFIGS, UNCLEAN_ELECTIONS } from "../config/index.ts";
import type { Random } from "../ports.ts";
import type { CommandResult, CreateTopic, MetadataCommand } from "./command.ts";
import { inheritedRetention, retentionToPin } from "./deletion-protection.ts";
import {
  isCoordinatorTopic,
  OFFSETS_TOPIC,
  SCHEMAS_TOPIC,
  SHARE_STATE_TOPIC,
  TRANSACTIONS_TOPIC,
} from "./internal-topics.ts";
import { schemasTopicRequest } from "./schemas-topic-request.ts";
import { newTopicId } from "./topic-id.ts";
import type { TopicRequest } from "./topic-request.ts";

export type TopicDefaults = Pick<
  BrokerOptions,
  | "declaredTopics"
  | "partitionCountDefault"
  | "replicationFactorDefault"
  | "offsetsTopicPartitionCount"
  | "offsetsTopicReplicationFactor"
  | "shareGroups"
  | "topicDefaults"
> & { readonly transactions: InternalTopicDefaults };

type InternalTopicDefaults = Pick<
  BrokerOptions["transactions"],
  "topicPartitionCount" | "topicReplicationFactor" | "topicMinInsyncReplicas"
>;

/** The current cluster properties on which new topics depend. */
export interface ClusterTraits {
  /** Whether to spread replicas over racks. */
  readonly racksCount: boolean;
  /** Number of machines with known nodes, including nodes that have never started. */
  readonly machineCount: number;
}

/** The default replication factor. In a smaller cluster, topics grow to it as machines join. */
export const REPLICATION_FACTOR_STANDARD = 3;

type Propose = (
  command: MetadataCommand,
  options: { timeoutMs: number },
  done: (result: CommandResult) => void,
) => void;

/** Turns topic requests into metadata commands. Concurrent auto-creations of one topic share a proposal. */
export class TopicCreator {
  readonly #random: Random;
  readonly #propose: Propose;
  readonly #currentDefaults: () => TopicDefaults;
  readonly #cluster: () => ClusterTraits;
  readonly #autoCreating = new Map<string, ((result: CommandResult) => void)[]>();

  constructor(options: {
    random: Random;
    propose: Propose;
    defaults: () => TopicDefaults;
    cluster: () => ClusterTraits;
  }) {
    this.#random = options.random;
    this.#propose = options.propose;
    this.#currentDefaults = options.defaults;
    this.#cluster = options.cluster;
  }

  get #defaults(): TopicDefaults {
    return this.#currentDefaults();
  }

  /** The default replication factor to show to clients, which may request it explicitly. */
  get replicationFactorDefault(): number {
    const configured = this.#defaults.replicationFactorDefault;
    return configured ?? Math.min(REPLICATION_FACTOR_STANDARD, this.#cluster().machineCount);
  }

  /** The command for a request, with the node's defaults filled in. */
  command(asked: TopicRequest): MetadataCommand & { kind: "createTopic" } {
    const request = this.#withInternalDefaults(asked);
    const partitionCountDefault = request.name === SCHEMAS_TOPIC ? 1 : this.#defaults.partitionCountDefault;
    return {
      kind: "createTopic",
      name: request.name,
      topicId: newTopicId(this.#random),
      partitionCount: request.partitionCount === -1 ? partitionCountDefault : request.partitionCount,
      ...this.#replication(request),
      ...this.#placement(),
      ...(this.#stateTopic(request.name) !== undefined && { internal: true }),
      assignments: request.assignments,
      configs: [...request.configs, ...this.#pinnedRetention(request)],
    };
  }

  /** A coordinator's topic has the same defaults whether a client creates it in advance or its first use does. */
  #withInternalDefaults(request: TopicRequest): TopicRequest {
    if (!isCoordinatorTopic(request.name)) return request;
    const standard = this.#automatic(request.name);
    const unset = standard.configs.filter(({ name }) => !request.configs.some((config) => config.name === name));
    const partitionCount = request.partitionCount === -1 ? standard.partitionCount : request.partitionCount;
    return { ...request, partitionCount, configs: [...request.configs, ...unset] };
  }

  #pinnedRetention({ name, configs }: TopicRequest): TopicRequest["configs"] {
    const topic = { name, configs: new Map(configs.map((config) => [config.name, config.value])) };
    return retentionToPin(topic, inheritedRetention(this.#defaults.topicDefaults));
  }

  /** The command that adds partitions to a topic. */
  growth(wanted: {
    readonly topicId: string;
    readonly partitionCount: number;
    readonly assignments: readonly (readonly NodeId[])[] | null;
  }): MetadataCommand & { kind: "createPartitions" } {
    return { kind: "createPartitions", ...this.#placement(), ...wanted };
  }

  /** Creates a topic as it was declared, or with the defaults. Concurrent callers for the same name share the result. */
  autoCreate(name: string, timeoutMs: number, done: (result: CommandResult) => void): void {
    const waiting = this.#autoCreating.get(name);
    if (waiting !== undefined) {
      waiting.push(done);
      return;
    }
    this.#autoCreating.set(name, [done]);
    this.#propose(this.command(this.#automatic(name)), { timeoutMs }, (result) => {
      const callers = this.#autoCreating.get(name) ?? [];
      this.#autoCreating.delete(name);
      // Another node created it first, which counts as success.
      const existed = result.error === errorCodes.TOPIC_ALREADY_EXISTS;
      for (const caller of callers) caller(existed ? { error: errorCodes.NONE, message: null } : result);
    });
  }

  #placement(): { readonly placementSeed: number; readonly overRacks?: true } {
    const placementSeed = this.#random.below(2 ** 31);
    return this.#cluster().racksCount ? { placementSeed, overRacks: true } : { placementSeed };
  }

  /**
   * With the default factor, a topic need not wait for all its machines. It starts with at least a majority, which is
   * up whenever the command can be committed, and at least `min.insync.replicas`.
   */
  #replication(request: TopicRequest): Pick<CreateTopic, "replicationFactor" | "replicationFactorMin"> {
    const { replicationFactor: asked, assignments } = request;
    if (asked !== -1 || assignments !== null) return { replicationFactor: asked };
    const { machineCount } = this.#cluster();
    const replicationFactor = request.desiredReplicationFactor ?? this.#replicationFactor(request.name);
    const possible = Math.min(replicationFactor, machineCount);
    const majority = Math.floor(machineCount / 2) + 1;
    const replicationFactorMin = Math.min(possible, Math.max(majority, this.#minInsyncReplicas(request)));
    return { replicationFactor, replicationFactorMin };
  }

  #replicationFactor(name: string): number {
    if (name === OFFSETS_TOPIC) return this.#defaults.offsetsTopicReplicationFactor;
    const configured = this.#stateTopic(name)?.topicReplicationFactor ?? this.#defaults.replicationFactorDefault;
    return configured ?? REPLICATION_FACTOR_STANDARD;
  }

  /** Returns the settings of the transaction or share state topic, and undefined for any other name. */
  #stateTopic(name: string): InternalTopicDefaults | undefined {
    if (name === SHARE_STATE_TOPIC) return shareGroupOptions(this.#defaults);
    return name === TRANSACTIONS_TOPIC ? this.#defaults.transactions : undefined;
  }

  #minInsyncReplicas({ configs }: TopicRequest): number {
    const own = configs.find(({ name }) => name === "min.insync.replicas");
    const parsed = own && TOPIC_CONFIGS["min.insync.replicas"].parse(own.value);
    // An invalid value is rejected when the command is applied.
    return parsed?.ok ? parsed.value : this.#defaults.topicDefaults.minInsyncReplicas;
  }

  #automatic(name: string): TopicRequest {
    if (name === SCHEMAS_TOPIC) return schemasTopicRequest(this.#defaults.offsetsTopicReplicationFactor);
    const { offsetsTopicPartitionCount, declaredTopics } = this.#defaults;
    const stateTopic = this.#stateTopic(name);
    const asked = { name, replicationFactor: -1, assignments: null };
    if (name === OFFSETS_TOPIC) return { ...asked, partitionCount: offsetsTopicPartitionCount, configs: [] };
    if (stateTopic === undefined) {
      const declared = declaredTopics?.find((topic) => topic.name === name);
      return {
        ...asked,
        partitionCount: declared?.partitions ?? -1,
        replicationFactor: declared?.replicas ?? -1,
        configs: declared?.configs ?? [],
      };
    }
    const configs = [
      { name: "min.insync.replicas", value: String(stateTopic.topicMinInsyncReplicas) },
      { name: UNCLEAN_ELECTIONS, value: "false" },
    ];
    return { ...asked, partitionCount: stateTopic.topicPartitionCount, configs };
  }
}
