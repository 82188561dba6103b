/**
 * The metadata of a cluster of one node that begins with what another broker had: topics, configurations, and who may do what. It is made of the same
 * commands that clients' requests become, so nothing gets in that a request could not ask for.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { encodeConfiguration, type NodeId } from "@chronik/raft-core";
import type { Defer, Disk, Timers } from "@chronik/wal";
import { openRaftLog } from "../cluster/raft/raft-log.ts";
import { dynamicNodeConfig, isUnknownConfig } from "../config/dynamic-node-configs.ts";
import { isDynamicListenerConfig } from "../config/listener-configs.ts";
import { aclProblem } from "../handlers/authorization/acl-problems.ts";
import { type Acl, writeAcl } from "../handlers/authorization/acls.ts";
import { judgeAlteration } from "../handlers/quota-alterations.ts";
import type { AccessChange } from "../metadata/access.ts";
import { applyCommand } from "../metadata/apply/apply-command.ts";
import type { MetadataCommand } from "../metadata/command.ts";
import { FEATURE_LEVEL } from "../metadata/feature-level.ts";
import { ALL_NODES, EMPTY_IMAGE, type MetadataImage, type TopicId } from "../metadata/image.ts";
import { isInternalName } from "../metadata/internal-topics.ts";
import { METADATA_RULES } from "../metadata/metadata-rules.ts";
import { raftIdOf } from "../metadata/raft-id.ts";
import { mechanismOf, scramChanges } from "../metadata/scram-credentials.ts";
import { encodeSnapshot } from "../metadata/snapshot-codec.ts";
import { validateTopicConfigs } from "../metadata/validate-topic-configs.ts";
import type { ScramCredential } from "../ports.ts";

/** A topic as another broker had it. */
export interface AdoptedTopic {
  readonly topicId: TopicId;
  readonly name: string;
  /** The leader epoch of each partition: clients remember them, and take no earlier one. */
  readonly leaderEpochs: readonly number[];
  /** It begins with one, and gets the others as nodes join. */
  readonly replicationFactor: number;
  readonly configs: ReadonlyMap<string, string>;
}

/** A configuration that cannot be taken over, and why. */
export interface DroppedConfig {
  readonly name: string;
  readonly value: string;
  readonly reason: string;
}

export interface AdoptingNode {
  readonly nodeId: NodeId;
  readonly directoryId: string;
  /** Of nobody else: a new UUID. The first start finds that this life has ended in order, where the WAL was closed with it. */
  readonly incarnation: string;
}

/** The term in which all of it was decided. */
const TERM = 1;

export class AdoptedMetadata {
  readonly #node: AdoptingNode;
  #image: MetadataImage = EMPTY_IMAGE;

  constructor(node: AdoptingNode) {
    this.#node = node;
    this.#require({ kind: "setFeatureLevel", level: FEATURE_LEVEL });
    const identity = { ...node, previousNodeEpoch: 0, stoppedIncarnation: null };
    this.#require({ kind: "registerNode", ...identity, endpoints: [], rack: null, failed: [] });
  }

  /** What of its configurations no topic can have, which it goes without; or why there can be no such topic. */
  addTopic(topic: AdoptedTopic): { readonly dropped: readonly DroppedConfig[] } | { readonly refusal: string } {
    const { topicId, name, leaderEpochs, replicationFactor } = topic;
    const { configs, dropped } = possibleConfigs(topic.configs);
    const refusal = this.#apply({
      kind: "createTopic",
      topicId,
      name,
      partitionCount: leaderEpochs.length,
      replicationFactor,
      replicationFactorMin: 1,
      placementSeed: 0,
      assignments: null,
      configs,
      ...(isInternalName(name) && { internal: true }),
    });
    if (refusal !== null) return { refusal };
    const { topics } = this.#image;
    const made = topics.get(topicId)!;
    const partitions = made.partitions.map((each) => {
      const leaderEpoch = leaderEpochs[each.partition]!;
      return { ...each, leaderEpoch, partitionEpoch: leaderEpoch };
    });
    this.#image = { ...this.#image, topics: topics.with(topicId, { ...made, partitions }) };
    return { dropped };
  }

  /** Null, or why there can be no such entry. */
  addAcl(acl: Acl): string | null {
    const stored = writeAcl(acl);
    return aclProblem(acl) ?? this.#change([{ kind: "acls", key: stored, value: stored }]);
  }

  /** `mechanism`: Kafka's number. Null, or why there can be no such credential. */
  addScramCredential(mechanism: number, user: string, credential: ScramCredential): string | null {
    const name = mechanismOf(mechanism);
    return name === undefined
      ? `mechanism ${mechanism} is not known`
      : this.#change(scramChanges(name, user, credential));
  }

  /** Null, or why there can be no such quota. */
  addQuota(
    entity: readonly { readonly entityType: string; readonly entityName: string | null }[],
    name: string,
    value: number,
  ): string | null {
    const judged = judgeAlteration({ entity: [...entity], ops: [{ key: name, value, remove: false }] });
    if ("error" in judged) return judged.message;
    return this.#change(Array.from(judged.values, ([key, text]) => ({ kind: "clientQuotas", key, value: text })));
  }

  /** For this node, or for all. Null, or why it cannot be set. */
  setNodeConfig(whose: "this" | "all", name: string, value: string): string | null {
    const known = dynamicNodeConfig(name);
    if (known === undefined) return "it does not change while a node runs: set it where the node is configured";
    // What they name lies on the machine of the other broker.
    if (isDynamicListenerConfig(name)) return "it is about files of the listener: set it where the node is configured";
    if (isUnknownConfig(name)) return "it is not known";
    const parsed = known.definition.parse(value);
    if (!parsed.ok) return `${value} ${parsed.problem}`;
    const nodeId = whose === "all" ? ALL_NODES : this.#node.nodeId;
    const changes = [{ name, operation: "set" as const, value }];
    return this.#apply({ kind: "alterNodeConfigs", nodeId, replace: false, changes });
  }

  /** No producer id below is given out. */
  beginProducerIdsAt(next: number): void {
    this.#image = { ...this.#image, nextProducerId: Math.max(next, this.#image.nextProducerId) };
  }

  /** Writes it into a data folder that has no metadata log. `done` is called once, when that is durable or could not be written. */
  write(
    at: { readonly disk: Disk; readonly dataFolder: string; readonly defer: Defer; readonly timers: Timers },
    done: (error: Error | null) => void,
  ): void {
    const { disk, dataFolder, defer, timers } = at;
    const log = openRaftLog({ disk, folder: `${dataFolder}/raft`, defer, timers, onFailure: () => {} });
    const index = this.#image.appliedIndex;
    const data = encodeSnapshot({ image: this.#image, appliedRequests: [] });
    const others = { votersOutgoing: [], learners: [], learnersNext: [], witnesses: [], autoLeave: false };
    const configuration = encodeConfiguration({ voters: [raftIdOf(this.#node.nodeId)], ...others });
    const snapshot = { index, term: TERM, configuration, data };
    log.append(
      { compaction: { snapshot }, entries: [], hardState: { term: TERM, vote: 0, commit: index } },
      (error) => {
        if (error === null) return log.close(done);
        log.abandon();
        done(error);
      },
    );
  }

  #change(changes: readonly AccessChange[]): string | null {
    return this.#apply({ kind: "alterAccess", changes });
  }

  #apply(command: MetadataCommand): string | null {
    const { image, result } = applyCommand(this.#image, command, this.#image.appliedIndex + 1, METADATA_RULES);
    this.#image = image;
    return result.error === errorCodes.NONE ? null : (result.message ?? `error ${result.error}`);
  }

  #require(command: MetadataCommand): void {
    const refusal = this.#apply(command);
    if (refusal !== null) throw new Error(refusal);
  }
}

function possibleConfigs(given: ReadonlyMap<string, string>): {
  readonly configs: readonly { readonly name: string; readonly value: string }[];
  readonly dropped: readonly DroppedConfig[];
} {
  const configs: { name: string; value: string }[] = [];
  const dropped: DroppedConfig[] = [];
  for (const [name, value] of given) {
    const reason = validateTopicConfigs([...configs, { name, value }], FEATURE_LEVEL);
    if (reason === null) configs.push({ name, value });
    else dropped.push({ name, value, reason });
  }
  return { configs, dropped };
}
