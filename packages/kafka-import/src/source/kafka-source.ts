import { randomBytes } from "node:crypto";
import { realpathSync } from "node:fs";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { type KafkaLogDir, type KafkaReplica, readKafkaLogDir, replicaName } from "./kafka-log-dir.ts";
import { type KafkaMetadata, type KafkaPartitionState, type KafkaTopic, readKafkaMetadata } from "./kafka-metadata.ts";
import { compareEnds, furthestReplica } from "./log-end.ts";

/** A partition to import. */
export interface SourcePartition {
  /** Null if no directory contains a replica. */
  readonly replica: KafkaReplica | null;
  /** Whether, according to the metadata or the saved ISR, the replica may lack acknowledged records. */
  readonly mayLackRecords: boolean;
  readonly leaderEpoch: number;
}

export interface SourceTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly SourcePartition[];
  readonly replicationFactor: number;
}

/** Everything that the source directories contain of one cluster. */
export interface KafkaSource {
  readonly directories: readonly KafkaLogDir[];
  readonly clusterId: string | null;
  /** Null if the directories contain no KRaft metadata log. */
  readonly metadata: KafkaMetadata | null;
  readonly topics: readonly SourceTopic[];
  /** The number of brokers that are known to have replicas or a data directory. */
  readonly brokerCount: number;
  /** Replicas unknown to the cluster, because their topics were deleted or their partitions moved. */
  readonly strays: readonly string[];
}

/**
 * @throws UsageError if a path is not a Kafka log directory, or ImportRejectedError if they belong to different
 * clusters.
 */
export function openKafkaLogDirs(paths: readonly string[]): KafkaLogDir[] {
  const directories = new Map(paths.map(readKafkaLogDir).map((directory) => [realpathSync(directory.path), directory]));
  const clusters = new Map([...directories.values()].map((directory) => [directory.clusterId, directory.path]));
  if (clusters.size > 1) {
    const named = Array.from(clusters, ([id, path]) => `${path} (${id ?? "unnamed"})`).join(" and ");
    throw new ImportRejectedError(
      `these directories belong to different clusters: ${named}. Import each cluster separately`,
    );
  }
  return [...directories.values()];
}

/**
 * @param unwanted Names of topics to exclude.
 * @throws ImportRejectedError if the metadata log cannot be read.
 */
export function readKafkaSource(directories: readonly KafkaLogDir[], unwanted: readonly string[]): KafkaSource {
  const without = new Set(unwanted);
  const metadata = readNewestMetadata(directories);
  const replicas = directories.flatMap((directory) => directory.replicas).filter(({ topic }) => !without.has(topic));
  const known = metadata === null ? topicsOf(replicas) : [...metadata.topics.values()];
  const wanted = known.filter(({ name }) => !without.has(name)).sort((one, other) => (one.name < other.name ? -1 : 1));
  const ids = new Map(wanted.map(({ name, topicId }) => [name, topicId]));
  const isOf = ({ topic, topicId }: KafkaReplica) => ids.has(topic) && (topicId ?? ids.get(topic)) === ids.get(topic);
  const byName = Map.groupBy(replicas.filter(isOf), replicaName);
  const strays = new Set(replicas.filter((replica) => !isOf(replica)).map(replicaName));
  const topics = wanted.map((topic) => sourceTopic(topic, byName));
  const brokerCount = new Set([
    // A dedicated controller has only a metadata log.
    ...directories.filter((each) => each.replicas.length > 0 || each.metadataDir === null).map(({ nodeId }) => nodeId),
    ...known.flatMap(({ partitions }) => [...partitions.values()].flatMap((state) => state.replicas)),
  ]).size;
  return { directories, clusterId: directories[0]!.clusterId, metadata, topics, brokerCount, strays: [...strays] };
}

/** Every broker has a copy of the metadata log. The most advanced copy contains all committed records. */
function readNewestMetadata(directories: readonly KafkaLogDir[]): KafkaMetadata | null {
  const copies = directories.flatMap(({ metadataDir }) => (metadataDir === null ? [] : [metadataDir]));
  let newest: KafkaMetadata | null = null;
  for (const copy of copies) {
    const metadata = readKafkaMetadata(copy);
    if (newest === null || compareEnds(metadata.end, newest.end) > 0) newest = metadata;
  }
  return newest;
}

function sourceTopic(
  { name, topicId, partitions }: KafkaTopic,
  byName: ReadonlyMap<string, readonly KafkaReplica[]>,
): SourceTopic {
  const count = Math.max(...partitions.keys()) + 1;
  return {
    name,
    topicId,
    partitions: Array.from({ length: count }, (_, number): SourcePartition => {
      const state = partitions.get(number);
      const replicas = byName.get(`${name}-${number}`) ?? [];
      const replica = furthestReplica(replicas);
      const mayLackRecords = state !== undefined && replicas.length > 0 && mayLack(replicas, state);
      const leaderEpoch = Math.max(0, state?.leaderEpoch ?? 0, replica?.epochs.at(-1)?.epoch ?? 0);
      return { replica, mayLackRecords, leaderEpoch };
    }),
    replicationFactor: Math.max(1, ...Array.from(partitions.values(), targetReplicaCount)),
  };
}

/** During a reassignment, the replicas include both the old and the new ones. */
function targetReplicaCount({ replicas, removingReplicas }: KafkaPartitionState): number {
  return replicas.length - removingReplicas.length;
}

/**
 * All acknowledged records are present if all replicas were found, or one that has them all: a member of the ISR or
 * ELR, or of the last known ELR once all brokers have stopped (KIP-966). A broker that has crashed may have lost writes
 * that it had not synced, so it counts only together with the others.
 */
export function mayLack(found: readonly KafkaReplica[], state: KafkaPartitionState): boolean {
  const { replicas, isr, eligibleLeaderReplicas, lastKnownElr } = state;
  const eligible = [...isr, ...(eligibleLeaderReplicas ?? [])];
  const complete = eligible.length > 0 ? eligible : (lastKnownElr ?? []);
  const owners = new Set(found.map(({ owner }) => owner.nodeId));
  const hasComplete = found.some(({ owner }) => owner.isClean && complete.includes(owner.nodeId));
  return !hasComplete && !replicas.every((node) => owners.has(node));
}

/** Derives topics and their replicas from directory names if there is no metadata log. */
function topicsOf(replicas: readonly KafkaReplica[]): KafkaTopic[] {
  return Array.from(
    Map.groupBy(replicas, ({ topic }) => topic),
    ([name, own]) => {
      const topicId = own.find((replica) => replica.topicId !== null)?.topicId ?? randomBytes(16).toString("hex");
      const unknown = {
        removingReplicas: [],
        isr: [],
        eligibleLeaderReplicas: null,
        lastKnownElr: null,
        leaderEpoch: 0,
      };
      const partitions = Array.from(
        Map.groupBy(own, ({ partition }) => partition),
        ([number, copies]) => {
          const current = copies.filter((copy) => (copy.topicId ?? topicId) === topicId);
          const state = { ...unknown, replicas: [...new Set(current.map(({ owner }) => owner.nodeId))] };
          return [number, state] as const;
        },
      );
      return { name, topicId, partitions: new Map(partitions) };
    },
  );
}
