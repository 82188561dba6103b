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
import { type AdoptedCluster, adoptMetadata } from "./adopt-metadata.ts";
import { readBrokerDefaults } from "./broker-defaults.ts";
import { DESCRIBE_COMMAND, readDescribedConfigs } from "./described-configs.ts";
import { checkPartitions } from "./expected-partitions.ts";
import { findLosses, type Loss } from "./losses.ts";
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
  /** Import the available data even if something is missing or corrupt, or cannot be checked. */
  readonly acceptLoss?: true;
}

/** The node that the import creates. */
export interface ImportTarget {
  /** Absolute path of the new data directory. */
  readonly path: string;
  readonly node: AdoptingNode;
}

export interface ImportPlan extends ImportTarget {
  readonly source: KafkaSource;
  readonly losses: readonly Loss[];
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
  const losses = [...findLosses(checked, cluster.topicConfigs, supplied), ...cluster.losses];
  const parent = existingParent(target.path);
  // Hard links cannot cross devices.
  const links = !options.copy && directories.every(({ path }) => statSync(path).dev === statSync(parent).dev);
  const sizes = sizesOf(source, cluster, { copiesAll: !links });
  const freeBytes = nodeDisk.volume!(parent).usableBytes;
  return { ...target, ...sizes, source, losses, options, cluster, coordinators, freeBytes, links };
}

/** @throws ImportRejectedError if the plan has losses and `acceptLoss` is not set. */
export function requireComplete({ losses, options }: ImportPlan): void {
  if (options.acceptLoss || losses.length === 0) return;
  const remedies = [...new Set(losses.map(({ remedy }) => remedy))];
  throw new ImportRejectedError(
    `the import would be incomplete, as its plan shows. ${remedies.join(". ")}. Or import the available data with ` +
      "--accept-loss",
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
