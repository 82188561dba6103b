import type { Clock } from "@chronik/broker";
import {
  ALL_NODES,
  type MetadataImage,
  mapPartitions,
  SCHEMA_ID_GAP,
  SEGMENT_SHARE,
  SUPERSEDED,
  type TopicImage,
  volumeSizeOf,
} from "@chronik/broker/internal";
import { AdoptedMetadata, type AdoptingNode } from "@chronik/broker/recovery";
import type { Decompression } from "@chronik/kafka-protocol";
import type { Disk, JournalOptions } from "@chronik/wal";
import { DirectoryNames, type Task, wait } from "@chronik/wal/internal";
import { mapChains } from "../bucket/chain-reader.ts";
import { chainKey } from "../bucket/point.ts";
import { encodeSealed } from "../sealed/sealed-index.ts";
import type { RestoreClaims } from "./claims.ts";
import { committedProducers } from "./committed-producers.ts";
import { withTopicsNamed } from "./deleted-topics.ts";
import { LogRestore } from "./log-restore.ts";
import { withGaps } from "./offset-gaps.ts";
import { configOf, isRestoredEmpty, originalDefaults, type RestorePlan, restoredPartitions } from "./plan.ts";
import { isFinalPointOf, revivedOffsets } from "./revived-topics.ts";

/** Retention deletes whole segments, so restored ones are not as large as they may be. */
const SEGMENT_BYTES_MAX = 128 * 1024 * 1024;
/** What the last step writes. It is repeated after an interruption. */
const LAST_FILES = ["raft", "journal", "checkpoint", "checkpoint.copy", "checkpoint.next"];

export interface RestoreTarget {
  readonly disk: Disk;
  /** Must be empty or hold an interrupted restore of this plan. The caller locks it and writes `meta.properties`. */
  readonly dataDir: string;
  readonly node: AdoptingNode;
  readonly claims: RestoreClaims;
  readonly clock: Clock;
  readonly decompression: Decompression;
  /** Makes all files in the directory durable. */
  readonly sync: (done: (error: Error | null) => void) => void;
  readonly journal?: Partial<JournalOptions> | undefined;
  /** Whether the new node has its own value for a setting, over which the original's must not take precedence. */
  readonly isOverridden?: (name: string) => boolean;
  /** Whether no client of the original will connect, so that the logs need no gaps. */
  readonly isTestNode?: boolean;
  readonly onRestored?: (bytes: number) => void;
}

/** Writes the data directory of a single-node cluster. It only reads the backup. */
export function* restoreCluster(plan: RestorePlan, target: RestoreTarget): Task {
  const { bucket, point } = plan;
  const revived = plan.topics.filter(({ deleted }) => deleted !== undefined);
  const topics = target.isTestNode ? plan.topics : yield* withGaps(plan, target.clock.nowMs());
  const image = withTopicsNamed(
    plan.image,
    topics.map(({ deleted: _, ...topic }) => topic),
  );
  const { disk, dataDir, clock, journal, onRestored = () => {}, isOverridden = () => false } = target;
  const producers = yield* committedProducers(plan, plan.topics, target.decompression);
  for (const name of LAST_FILES) disk.remove(`${dataDir}/${name}`);
  // The directory may be case-insensitive.
  const names = new DirectoryNames(true);
  let stream = 0;
  const bytesMax = Math.min(SEGMENT_BYTES_MAX, Math.ceil(volumeSizeOf(target, dataDir) * SEGMENT_SHARE));
  const restores = topics.flatMap((topic) => {
    const segmentBytes = Math.min(bytesMax, Number(configOf(originalDefaults(plan), topic, "segment.bytes")));
    return restoredPartitions(plan, topic).map(({ local: chain }, partition) => {
      const folderName = names.choose({ topic: topic.name, partition }, ++stream);
      const identity = { topicId: topic.topicId, topic: topic.name, partition, ...(folderName && { folderName }) };
      names.add(identity);
      const committed = new Set(producers[chainKey(identity)]);
      const gapEndOffset = topic.partitions[partition]!.restoreGaps?.at(-1)?.endOffset;
      const contents = { bucket, chain, committed, gapEndOffset };
      return { ...contents, identity, disk, dataDir, segmentBytes, nowMs: plan.name.timeMs, onRestored };
    });
  });
  const logs = yield* mapChains(restores, function* (init, aheadFactor) {
    const appended = yield* revivedOffsets(init, revived);
    return yield* new LogRestore({ ...init, appended }).run(aheadFactor);
  });
  yield* wait<null>((done) => target.sync(done));
  const metadata = new AdoptedMetadata(target.node);
  const dynamic = new Map([...(image.nodeConfigs.get(ALL_NODES) ?? [])].filter(([name]) => !isOverridden(name)));
  // It concerns the original's cluster instance, and would make the new one reject all writes.
  dynamic.delete(SUPERSEDED);
  metadata.restore({
    ...withBorrowedRecords(plan, withClaims(image, target.claims)),
    nodeConfigs: new Map(dynamic.size === 0 ? [] : [[ALL_NODES, dynamic]]),
  });
  // A partial point does not list which of its partitions are older than the others. Deleted topics never make a point
  // partial, and are whole only in their final one.
  const mayLackRecords = (topic: TopicImage) =>
    topic.deleted === undefined ? !plan.name.isComplete && !isRestoredEmpty(topic) : !isFinalPointOf(point, topic);
  metadata.recordLosses(logs.filter(({ topicId }) => mayLackRecords(plan.image.topics.get(topicId)!)));
  // Otherwise a node without the original's configuration file could delete what the original retained.
  for (const [name, value] of Object.entries(point.header.topicDefaults)) {
    if (!dynamic.has(name) && !isOverridden(name)) metadata.setNodeConfig("all", name, value);
  }
  yield* wait<null>((done, { timers }) => metadata.complete({ disk, dataDir, timers, clock, journal }, logs, done));
}

/** Points the tiered partitions to the records that stay in the backup. */
function withBorrowedRecords(plan: RestorePlan, image: MetadataImage): MetadataImage {
  const divisions = new Map(plan.topics.map((topic) => [topic.topicId, restoredPartitions(plan, topic)]));
  // No cluster has this directory, so the new one reads every span from the location.
  const home = { directory: "", location: plan.bucket.location };
  return mapPartitions(image, (partition, _, topicId) => {
    const { borrowed } = divisions.get(topicId)![partition.partition]!;
    if (borrowed === null) return partition;
    return { ...partition, tieredStartOffset: borrowed.spans[0]!.baseOffset, sealed: encodeSealed(borrowed, home) };
  });
}

function withClaims(image: MetadataImage, { notes, schemaId }: RestoreClaims): MetadataImage {
  // `AdoptedMetadata.restore` adds the gap again.
  const highestSchemaId = Math.max(image.highestSchemaId ?? 0, (schemaId ?? 0) - SCHEMA_ID_GAP);
  return { ...image, backupNotes: notes, ...(schemaId !== undefined && { highestSchemaId }) };
}
