import { existsSync, statSync } from "node:fs";
import { dirname } from "node:path";
import type { AdoptingNode } from "@chronik/broker/recovery";
import { UsageError } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { type CoordinatorFindings, readCoordinatorLogs } from "../source/coordinator-logs.ts";
import type { KafkaLogDir } from "../source/kafka-log-dir.ts";
import { requireStopped } from "../source/kafka-running.ts";
import { type KafkaSource, readKafkaSource } from "../source/kafka-source.ts";
import { neededSegments } from "../source/segment-files.ts";
import { listed } from "../text.ts";
import { type AdoptedCluster, adoptMetadata } from "./adopt-metadata.ts";
import { readBrokerDefaults } from "./broker-defaults.ts";
import { DESCRIBE_COMMAND, readDescribedConfigs } from "./described-configs.ts";
import { type CheckedSource, checkPartitions } from "./expected-partitions.ts";
import type { SuppliedConfigs } from "./topic-configs.ts";

export interface ImportOptions {
  /** Topics to exclude. */
  readonly without: readonly string[];
  /** Files with the output of `kafka-configs --describe` and `kafka-topics --describe`. */
  readonly topicConfigs?: readonly string[];
  /** Path of the broker's `server.properties`. */
  readonly config?: string;
  /** Copy all files instead of hard-linking immutable segments. */
  readonly copy?: true;
  /** Import the available data even if partitions are missing or corrupt. */
  readonly acceptLoss?: true;
}

/** The node that the import creates. */
export interface ImportTarget {
  /** Absolute path of the new data directory. */
  readonly path: string;
  readonly node: AdoptingNode;
}

export interface ImportPlan extends ImportTarget, CheckedSource {
  readonly options: ImportOptions;
  readonly cluster: AdoptedCluster;
  readonly coordinators: CoordinatorFindings;
  readonly totalBytes: number;
  /** Upper bound of the bytes to copy. With reflinks, less is copied. */
  readonly copiedBytesMax: number;
  readonly freeBytes: number;
  /** Whether hard links may be used. */
  readonly links: boolean;
}

/**
 * Reads the directories of a stopped broker and decides what to import. Writes nothing.
 *
 * @param watch See {@link requireStopped}.
 * @throws UsageError, ImportRejectedError, or the file system's error.
 */
export async function planImport(
  directories: readonly KafkaLogDir[],
  target: ImportTarget,
  options: ImportOptions,
  watch: () => Promise<void>,
): Promise<ImportPlan> {
  const supplied = readSuppliedConfigs(options, directories);
  await requireStopped(directories, watch);
  const found = readKafkaSource(directories, options.without);
  const replicas = found.topics.flatMap(({ partitions }) => partitions.flatMap(({ replica }) => replica ?? []));
  const coordinators = readCoordinatorLogs(replicas);
  const checked = checkPartitions(found, { ...coordinators, described: supplied.described, without: options.without });
  const { source } = checked;
  const cluster = adoptMetadata(source, target.node, supplied);
  const parent = existingParent(target.path);
  // Hard links cannot cross devices.
  const links = !options.copy && directories.every(({ path }) => statSync(path).dev === statSync(parent).dev);
  const sizes = sizesOf(source, cluster, { copiesAll: !links });
  const freeBytes = nodeDisk.volume!(parent).usableBytes;
  return { ...target, ...sizes, ...checked, options, cluster, coordinators, freeBytes, links };
}

/** @throws ImportRejectedError if data would be missing and `acceptLoss` is not set. */
export function requireComplete({ source, missingTopics, options }: ImportPlan): void {
  if (options.acceptLoss) return;
  if (missingTopics.length > 0) {
    throw new ImportRejectedError(
      `--topic-configs lists topics that are not in these directories: ${listed(missingTopics)}. Add the directories ` +
        "of the other brokers, exclude deleted topics with --without, or import the available data with --accept-loss",
    );
  }
  const partitions = source.topics.flatMap((topic) => topic.partitions);
  const incomplete = partitions.filter(({ replica, mayLackRecords }) => replica === null || mayLackRecords).length;
  if (incomplete === 0) return;
  throw new ImportRejectedError(
    `${incomplete} of ${partitions.length} partitions are missing or incomplete in these directories. Add the ` +
      "directories of the other brokers, or import the available data with --accept-loss",
  );
}

function readSuppliedConfigs(
  { topicConfigs = [], config }: ImportOptions,
  directories: readonly KafkaLogDir[],
): SuppliedConfigs {
  if (config !== undefined && directories.every(({ metadataDir }) => metadataDir === null)) {
    throw new UsageError(
      `--config ${config} requires a KRaft metadata log, because ZooKeeper may override the file; ` +
        `use --topic-configs with the output of: ${DESCRIBE_COMMAND}`,
    );
  }
  return {
    described: readDescribedConfigs(topicConfigs),
    brokerDefaults: config === undefined ? new Map() : readBrokerDefaults(config),
  };
}

function sizesOf(
  { topics }: KafkaSource,
  { topicConfigs }: AdoptedCluster,
  { copiesAll }: { readonly copiesAll: boolean },
): Pick<ImportPlan, "totalBytes" | "copiedBytesMax"> {
  let totalBytes = 0;
  let copiedBytesMax = 0;
  for (const { name, partitions } of topics) {
    // Compacted segments are rewritten to fill their offset gaps.
    const isCompacted = topicConfigs.get(name)?.configs.get("cleanup.policy")?.includes("compact") ?? false;
    for (const { replica } of partitions) {
      if (replica === null) continue;
      const sizes = neededSegments(replica).map(({ sizeBytes }) => sizeBytes);
      const all = sizes.reduce((sum, size) => sum + size, 0);
      totalBytes += all;
      copiedBytesMax += copiesAll || isCompacted ? all : sizes.at(-1)!;
    }
  }
  return { totalBytes, copiedBytesMax };
}

function existingParent(path: string): string {
  return existsSync(path) ? path : existingParent(dirname(path));
}
