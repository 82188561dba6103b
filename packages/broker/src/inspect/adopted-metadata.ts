import { errorCodes } from "@chronik/kafka-protocol";
import { encodeConfiguration, type NodeId } from "@chronik/raft-core";
import { type Defer, type Disk, type JournalOptions, type Timers, Wal } from "@chronik/wal";
import { type AdoptedLog, adoptLogs } from "@chronik/wal/internal";
import {
  arrayOf,
  checkFunction,
  checkName,
  checkNodeId,
  checkObject,
  checkString,
  INT32_MAX,
  integer,
  mapOf,
  members,
  rule,
} from "../checks.ts";
import {
  AUTHORIZER,
  dynamicNodeConfig,
  isDynamicListenerConfig,
  isUnknownConfig,
  REQUIRES_CREDENTIALS,
  STANDARD_AUTHORIZER,
  validateGroupConfig,
} from "../config/index.ts";
import { openRaftLog, validateAlteration } from "../controller/index.ts";
import type { AccessChange, MetadataCommand } from "../metadata/index.ts";
import {
  ALL_NODES,
  applyCommand,
  EMPTY_IMAGE,
  encodeSnapshot,
  FEATURE_LEVEL,
  isCoordinatorTopic,
  METADATA_RULES,
  type MetadataImage,
  mapPartitions,
  mechanismOf,
  partitionId,
  REMOTE_STORAGE,
  REPLICATION_FACTOR_STANDARD,
  raftIdOf,
  scramChanges,
  setStatement,
  type TopicId,
  topicNamed,
  validateTopicConfigs,
  withLoss,
  withoutTopic,
} from "../metadata/index.ts";
import { kafkaBatchFraming } from "../partitions/index.ts";
import type { BrokerPorts, ScramCredential } from "../ports.ts";
import { type Acl, aclProblem, writeAcl } from "../security/index.ts";
import { advanceCounters, LEADER_EPOCH_GAP } from "./advance-counters.ts";
import { checkAdoptionTarget, checkWritePorts } from "./check-arguments.ts";
import { storedRaftLog } from "./stored-metadata.ts";

/** A topic imported from another broker. */
export interface AdoptedTopic {
  readonly topicId: TopicId;
  readonly name: string;
  /** The leader epoch of each partition. Clients remember epochs and reject lower ones. */
  readonly leaderEpochs: readonly number[];
  /** The topic starts with one replica and gains the others as nodes join. */
  readonly replicationFactor: number;
  readonly configs: ReadonlyMap<string, string>;
}

/** A configuration that cannot be imported, and why. */
export interface DroppedConfig {
  readonly name: string;
  readonly value: string;
  readonly reason: string;
}

/** The node that takes over an imported data directory. */
export interface AdoptingNode {
  readonly nodeId: NodeId;
  readonly directoryId: string;
  /** A new UUID. If the WAL is closed with the same one, the first start sees a clean shutdown. */
  readonly incarnation: string;
}

export interface AdoptionTarget extends Pick<BrokerPorts, "disk" | "timers" | "clock"> {
  readonly dataDir: string;
  /** Default: the WAL's defaults. */
  readonly journal?: Partial<JournalOptions> | undefined;
}

/** The Raft term of the imported snapshot. */
const TERM = 1;

const checkNode = members<AdoptingNode>({ nodeId: checkNodeId, directoryId: checkName, incarnation: checkName });
/** Rejects wrong types only. Values that Kafka's rules forbid are reported as a refusal. */
const checkTopic = members<AdoptedTopic>({
  topicId: rule("32 lowercase hexadecimal digits", (id) => typeof id === "string" && /^[0-9a-f]{32}$/.test(id)),
  name: checkString,
  leaderEpochs: arrayOf(integer(-1, INT32_MAX)),
  replicationFactor: integer(-1),
  configs: mapOf(checkString, checkString),
});

/**
 * Builds the metadata of a single-node cluster from another broker's topics, configurations and access rules. It
 * applies the same commands as client requests do, so an import cannot create state that a request could not.
 */
export class AdoptedMetadata {
  readonly #node: AdoptingNode;
  #image: MetadataImage = EMPTY_IMAGE;
  #isSameCluster = false;

  constructor(node: AdoptingNode) {
    checkNode(node, "node");
    this.#node = node;
    this.#require({ kind: "setFeatureLevel", level: FEATURE_LEVEL });
    const identity = { ...node, previousNodeEpoch: 0, stoppedIncarnation: null };
    this.#require({ kind: "registerNode", ...identity, endpoints: [], rack: null, failed: [] });
  }

  /** The metadata so far. For Chronik's own tools; it may change in any release. */
  get image(): MetadataImage {
    return this.#image;
  }

  /** Adds a topic. Returns the unsupported configurations that were dropped, or the reason for rejecting the topic. */
  addTopic(topic: AdoptedTopic): { readonly dropped: readonly DroppedConfig[] } | { readonly refusal: string } {
    checkTopic(topic, "topic");
    const { topicId, name, leaderEpochs, replicationFactor } = topic;
    const { configs, dropped } = supportedConfigs(topic.configs);
    const rejection = this.#apply({
      kind: "createTopic",
      topicId,
      name,
      partitionCount: leaderEpochs.length,
      replicationFactor,
      replicationFactorMin: 1,
      placementSeed: 0,
      assignments: null,
      configs,
      ...(isCoordinatorTopic(name) && { internal: true }),
    });
    if (rejection !== null) return { refusal: rejection };
    const { topics } = this.#image;
    const created = topics.get(topicId)!;
    const partitions = created.partitions.map((each) => {
      const leaderEpoch = leaderEpochs[each.partition]!;
      return { ...each, leaderEpoch, partitionEpoch: leaderEpoch };
    });
    this.#image = { ...this.#image, topics: topics.with(topicId, { ...created, partitions }) };
    return { dropped };
  }

  /**
   * Adds a topic whose creation was in a lost part of the metadata log, in place of any deleted one of that name.
   *
   * @throws Error if the topic is rejected.
   */
  addLostTopic(topic: Omit<AdoptedTopic, "replicationFactor">): void {
    const deleted = topicNamed(this.#image, topic.name);
    if (deleted !== undefined) this.#image = withoutTopic(this.#image, deleted);
    const leaderEpochs = topic.leaderEpochs.map((epoch) => epoch + LEADER_EPOCH_GAP);
    const configs = isCoordinatorTopic(topic.name) ? new Map() : topic.configs;
    const added = this.addTopic({ ...topic, leaderEpochs, configs, replicationFactor: REPLICATION_FACTOR_STANDARD });
    if ("refusal" in added) throw new Error(`topic ${topic.name} cannot be added to the metadata: ${added.refusal}`);
  }

  /** Adds an ACL. Returns null, or the reason for rejecting it. */
  addAcl(acl: Acl): string | null {
    const stored = writeAcl(acl);
    return aclProblem(acl) ?? this.#change([{ kind: "acls", key: stored, value: stored }]);
  }

  /** Adds a credential; `mechanism` is Kafka's numeric code. Returns null, or the reason for rejecting it. */
  addScramCredential(mechanism: number, user: string, credential: ScramCredential): string | null {
    const name = mechanismOf(mechanism);
    return name === undefined
      ? `mechanism ${mechanism} is not known`
      : this.#change(scramChanges(name, user, credential));
  }

  /** Adds a quota. Returns null, or the reason for rejecting it. */
  addQuota(
    entity: readonly { readonly entityType: string; readonly entityName: string | null }[],
    name: string,
    value: number,
  ): string | null {
    const judged = validateAlteration({ entity: [...entity], ops: [{ key: name, value, remove: false }] });
    if ("error" in judged) return judged.message;
    return this.#change(Array.from(judged.values, ([key, text]) => ({ kind: "clientQuotas", key, value: text })));
  }

  /** Sets a dynamic configuration for this node or all nodes. Returns null, or the reason for rejecting it. */
  setNodeConfig(scope: "this" | "all", name: string, value: string): string | null {
    const known = dynamicNodeConfig(name);
    if (known === undefined) return "it cannot be changed at runtime: set it in the node's configuration";
    // These name files on the other broker's machine.
    if (isDynamicListenerConfig(name)) return "it refers to the listener's files: set it in the node's configuration";
    if (isUnknownConfig(name)) return "it is an unknown configuration";
    const parsed = known.definition.parse(value);
    if (!parsed.ok) return `${value} ${parsed.problem}`;
    const nodeId = scope === "all" ? ALL_NODES : this.#node.nodeId;
    const changes = [{ name, operation: "set" as const, value }];
    return this.#apply({ kind: "alterNodeConfigs", nodeId, replace: false, changes });
  }

  /** Sets a configuration of a group. Returns null, or the reason for rejecting it. */
  setGroupConfig(groupId: string, name: string, value: string): string | null {
    const changes = [{ name, operation: "set" as const, value }];
    return (
      validateGroupConfig(name, value) ?? this.#apply({ kind: "alterGroupConfigs", groupId, replace: false, changes })
    );
  }

  /**
   * Takes over the metadata of a backup (`backup-image.ts`). Its counters are advanced past those that the original
   * cluster may have used since (ADR 42).
   *
   * @param options `isSameCluster`: whether the image is this node's own, so that its cluster instance id and
   * feature level are kept.
   */
  restore(backup: MetadataImage, { isSameCluster = false }: { readonly isSameCluster?: boolean } = {}): void {
    this.#isSameCluster = isSameCluster;
    const self = [this.#node.nodeId];
    const own = mapPartitions(backup, (partition) => ({ ...partition, replicas: self, isr: self, leader: self[0]! }));
    const { nodes, desiredRoles } = this.#image;
    // A new cluster gets the level of the version that restores it, and no hold that was set after the backup. To keep
    // a downgrade possible, the operator restores with the version that wrote the backup, and holds the level again.
    const { clusterInstanceId, appliedIndex, featureLevel } = isSameCluster ? backup : this.#image;
    const identity = { nodes, desiredRoles, featureLevel, ...(clusterInstanceId && { clusterInstanceId }) };
    this.#image = advanceCounters({ ...own, ...identity }, appliedIndex);
    if (!backup.sharedSettings?.has(REQUIRES_CREDENTIALS)) return;
    const changes = [setStatement(new Map([[REQUIRES_CREDENTIALS, "true"]]))];
    this.#require({ kind: "alterNodeConfigs", nodeId: this.#node.nodeId, replace: false, changes });
  }

  /**
   * Records that the logs may lack records that others refer to. As after an unclean election, a group then continues
   * at the end of a log that it was ahead of (ADR 51).
   */
  recordLosses(logs: readonly AdoptedLog[]): void {
    const byPartition = new Map(logs.map((log) => [partitionId(log), log]));
    this.#image = mapPartitions(this.#image, (each, _, topicId) => {
      const log = byPartition.get(partitionId({ topicId, partition: each.partition }));
      if (log === undefined) return each;
      const end = { endOffset: log.segments.at(-1)!.endOffset, lastEpoch: log.epochs.at(-1)?.epoch ?? -1 };
      return withLoss(each, end, FEATURE_LEVEL);
    });
  }

  /** Ensures that no producer id below `next` is allocated. */
  beginProducerIdsAt(next: number): void {
    integer(-1)(next, "next");
    this.#image = { ...this.#image, nextProducerId: Math.max(next, this.#image.nextProducerId) };
  }

  /**
   * Writes the metadata to a data directory that has no metadata log. Calls `done` once it is durable or has failed.
   */
  write(
    at: {
      readonly disk: Disk;
      readonly dataDir: string;
      readonly defer: Defer;
      readonly timers: Timers;
      /** The name of the log's directory. Default `raft`. */
      readonly name?: string;
    },
    done: (error: Error | null) => void,
  ): void {
    checkWritePorts(at, "at");
    checkFunction(done, "done");
    const { disk, defer, timers, name = "raft" } = at;
    const { dataDir } = at;
    checkName(dataDir, "dataDir");
    // What an interrupted call has written may be written again. A node that has run has voted, or has a later term.
    const { term, vote } = storedRaftLog(disk, dataDir, name).hardState();
    if (term > TERM || vote !== 0) {
      throw new Error(`${dataDir}/${name} already holds the metadata log of a node; choose an empty data directory`);
    }
    const log = openRaftLog({ disk, directory: `${dataDir}/${name}`, defer, timers, onFailure: () => {} });
    const index = this.#image.appliedIndex;
    const data = encodeSnapshot({
      image: this.#isSameCluster ? this.#image : withAclsEnforced(this.#image),
      appliedRequests: [],
    });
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

  /**
   * Completes a data directory whose logs are durable, with the metadata and a cleanly closed WAL, so that the first
   * start needs no recovery. Calls `done` once.
   */
  complete(at: AdoptionTarget, logs: readonly AdoptedLog[], done: (error: Error | null) => void): void {
    checkAdoptionTarget(at, "at");
    arrayOf(checkObject)(logs, "logs");
    checkFunction(done, "done");
    const { disk, dataDir: directory, timers, clock: wallClock, journal = {} } = at;
    const defer = (callback: () => void) => timers.defer(callback);
    let isDone = false;
    const finish = (error: Error | null) => {
      if (!isDone) done(error);
      isDone = true;
    };
    this.write({ disk, dataDir: directory, defer, timers }, (error) => {
      if (error !== null) return finish(error);
      try {
        adoptLogs({ disk, directory }, logs);
        const ports = { disk, directory, timers, wallClock, defer, framing: kafkaBatchFraming };
        Wal.open({ ...ports, options: { journal }, onFailure: finish }).close(finish, this.#node.incarnation);
      } catch (cause) {
        finish(cause as Error);
      }
    });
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
    const rejection = this.#apply(command);
    if (rejection !== null) throw new Error(rejection);
  }
}

/**
 * Neither Kafka's metadata nor an old backup records whether there was an authorizer. If there are ACLs, the new cluster
 * enforces them, unless its configuration turns the authorizer off.
 */
function withAclsEnforced(image: MetadataImage): MetadataImage {
  if (image.access.acls.size === 0 || image.sharedSettings?.has(AUTHORIZER)) return image;
  return { ...image, sharedSettings: new Map(image.sharedSettings).set(AUTHORIZER, STANDARD_AUTHORIZER) };
}

function supportedConfigs(given: ReadonlyMap<string, string>): {
  readonly configs: readonly { readonly name: string; readonly value: string }[];
  readonly dropped: readonly DroppedConfig[];
} {
  const configs: { name: string; value: string }[] = [];
  const dropped: DroppedConfig[] = [];
  for (const [name, value] of given) {
    const reason =
      name === REMOTE_STORAGE && value !== "false"
        ? "records in the other broker's tiered storage are not imported; set it again with remote.storage.url"
        : validateTopicConfigs([...configs, { name, value }], FEATURE_LEVEL);
    if (reason === null) configs.push({ name, value });
    else dropped.push({ name, value, reason });
  }
  return { configs, dropped };
}
