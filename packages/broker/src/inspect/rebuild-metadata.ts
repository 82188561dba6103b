/**
 * Rebuilds the metadata of a single node whose Raft log is lost or corrupt (ADR 56). It applies the intact entries, and
 * adds the topics and partitions for which there are logs.
 */
import type { Disk } from "@chronik/wal";
import { type LogIdentity, salvageRaftLog } from "@chronik/wal/internal";
import { type Elsewhere, elsewhereIn, recordedElsewhere, recordedRaftEnd } from "../controller/index.ts";
import {
  encodeSnapshot,
  isProtectedByDefault,
  type MetadataImage,
  type PartitionImage,
  readOnlyMetadata,
  storedTopic,
  storedTopics,
  type TopicImage,
  withStoredTopics,
} from "../metadata/index.ts";
import { AdoptedMetadata, type AdoptingNode } from "./adopted-metadata.ts";

const RETENTION = ["retention.ms", "retention.bytes"];

/** `hasPeers` and `hasTier` hold if the intact entries or the node's memory say so. */
export interface RebuiltMetadata extends Elsewhere {
  readonly metadata: AdoptedMetadata;
  /** Whether no entry is missing. */
  readonly isComplete: boolean;
  /** The topics that only their logs account for. They have no configurations. */
  readonly addedTopics: readonly string[];
  /** The topics whose retention is turned off, with the overrides that they had. */
  readonly unlimited: readonly { readonly name: string; readonly overrides: ReadonlyMap<string, string> }[];
}

/**
 * Computes the new metadata, and changes nothing.
 *
 * @param logs The node's logs, with the leader epoch of the last batch of each.
 * @throws RaftLogError, MetadataError if an intact entry is invalid.
 */
export function rebuildMetadata(
  { disk, dataDir }: { readonly disk: Disk; readonly dataDir: string },
  node: AdoptingNode,
  logs: readonly (LogIdentity & { readonly lastEpoch: number })[],
): RebuiltMetadata {
  const metadata = new AdoptedMetadata(node);
  const { image, lastIndex, hasGap } = salvage(disk, dataDir, metadata.image);
  const recorded = recordedRaftEnd({ disk, dataDir, directoryId: node.directoryId })?.lastIndex ?? 0;
  const isComplete = !hasGap && recorded > 0 && lastIndex >= recorded;
  const epochs = new Map<string, { readonly name: string; readonly byPartition: number[] }>();
  for (const { topicId, topic: name, partition, lastEpoch } of logs) {
    epochs.getOrInsertComputed(topicId, () => ({ name, byPartition: [] })).byPartition[partition] = lastEpoch;
  }
  const topics: TopicImage[] = [];
  const unlimited: RebuiltMetadata["unlimited"][number][] = [];
  for (const topic of storedTopics(image)) {
    const partitions = withLogs(topic.partitions, epochs.get(topic.topicId)?.byPartition ?? []);
    // A lost entry may have extended the retention.
    const isUnlimited = !isComplete && !isProtectedByDefault(topic) && topic.deleted === undefined;
    const configs = isUnlimited ? new Map([...topic.configs, ...noRetention()]) : topic.configs;
    topics.push({ ...topic, partitions, configs });
    if (isUnlimited) unlimited.push({ name: topic.name, overrides: retentionOf(topic) });
  }
  const remembered = recordedElsewhere(disk, dataDir);
  const hasPeers = remembered.hasPeers || [...image.nodes.keys()].some((nodeId) => nodeId !== node.nodeId);
  // Former peers must not follow this node: they would delete their logs, which the new metadata does not assign.
  metadata.restore(withStoredTopics(image, topics), { isSameCluster: !hasPeers });
  const addedTopics: string[] = [];
  for (const [topicId, { name, byPartition }] of epochs) {
    if (storedTopic(image, topicId) !== undefined) continue;
    const leaderEpochs = withLogs([], byPartition).map(({ leaderEpoch }) => leaderEpoch);
    metadata.addLostTopic({ topicId, name, leaderEpochs, configs: noRetention() });
    addedTopics.push(name);
  }
  const hasTier = remembered.hasTier || elsewhereIn(image).hasTier;
  return { metadata, hasPeers, hasTier, isComplete, addedTopics, unlimited };
}

/** @param empty Stands in for the first entries, without which no topic can be created. */
function salvage(
  disk: Disk,
  dataDir: string,
  empty: MetadataImage,
): { readonly image: MetadataImage; readonly lastIndex: number; readonly hasGap: boolean } {
  const { snapshot, entries } = salvageRaftLog(disk, `${dataDir}/raft`);
  const log = readOnlyMetadata();
  const image = (): MetadataImage => {
    log.flush();
    return log.image;
  };
  const startEmpty = (): void => log.restore(encodeSnapshot({ image: empty, appliedRequests: [] }));
  if (snapshot !== null && snapshot.data.length > 0) log.restore(snapshot.data);
  let lastIndex = snapshot?.index ?? 0;
  let hasGap = false;
  for (const entry of entries) {
    hasGap ||= entry.index !== lastIndex + 1;
    lastIndex = entry.index;
    if (hasGap && image().nodes.size === 0) startEmpty();
    if (entry.kind === "command" && entry.index > log.appliedIndex) log.apply(entry);
  }
  if (image().nodes.size === 0) startEmpty();
  return { image: image(), lastIndex, hasGap };
}

/** Adds the partitions that have a log, and drops the state of elections, which lost entries may have ended. */
function withLogs(partitions: readonly PartitionImage[], lastEpochs: readonly number[]): PartitionImage[] {
  return Array.from({ length: Math.max(partitions.length, lastEpochs.length) }, (_, partition) => {
    const empty = { partition, replicas: [], isr: [], leader: -1, leaderEpoch: 0, partitionEpoch: 0 };
    const { awaitsDirectoryId, failed, unproven, ...known }: PartitionImage = partitions[partition] ?? empty;
    return { ...known, leaderEpoch: Math.max(known.leaderEpoch, lastEpochs[partition] ?? 0) };
  });
}

function noRetention(): Map<string, string> {
  return new Map(RETENTION.map((name) => [name, "-1"]));
}

function retentionOf({ configs }: TopicImage): ReadonlyMap<string, string> {
  return new Map([...configs].filter(([name]) => RETENTION.includes(name)));
}
