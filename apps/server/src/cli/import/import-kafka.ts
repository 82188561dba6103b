/**
 * `chronik import`. Reads the source directories and prints a plan before anything is written. It then imports the
 * logs, writes the metadata log and a cleanly closed WAL, and finishes the data directory last, so that an interrupted
 * import never looks complete. Kafka's files are never modified.
 */
import { resolve } from "node:path";
import { createInterface } from "node:readline/promises";
import { kafkaBatchFraming } from "@chronik/broker";
import { drawKafkaUuid } from "@chronik/broker/node";
import type { Output } from "@chronik/cli";
import { note } from "@chronik/cli";
import { nodeClock, systemErrorCode, UsageError } from "@chronik/common";
import { type AdoptedLog, adoptLogs, Wal, type WalError } from "@chronik/wal";
import { nodeDisk } from "../../adapters/node-disk.ts";
import { nodeRandom } from "../../adapters/node-random.ts";
import { nodeTimers } from "../../adapters/node-timers.ts";
import { type AdoptedCluster, adoptMetadata } from "./adopt-metadata.ts";
import { readBrokerDefaults } from "./broker-defaults.ts";
import { readCoordinatorLogs } from "./coordinator-logs.ts";
import { DESCRIBE_COMMAND, readDescribedConfigs } from "./described-configs.ts";
import { FilePlacer } from "./file-placer.ts";
import { type ImportedLogs, importLogs } from "./import-logs.ts";
import { ImportRejectedError } from "./import-rejected-error.ts";
import type { KafkaLogDir } from "./kafka-log-dir.ts";
import { requireStopped, untilNextCheckpoint } from "./kafka-running.ts";
import { openKafkaLogDirs, readKafkaSource } from "./kafka-source.ts";
import { Progress } from "./progress.ts";
import { type ImportPlan, printPlan, printResult, sizesOf, sizeText } from "./report.ts";
import { syncTree } from "./sync-tree.ts";
import { freeBytes, isOnSameDevice, requireFree, requireOutside, TargetDirectory } from "./target-directory.ts";
import type { SuppliedConfigs } from "./topic-configs.ts";

export interface ImportFlags {
  /** The data directory to create. */
  readonly data?: string;
  readonly nodeId?: number;
  readonly without: readonly string[];
  /** Files with the output of `kafka-configs --describe`. */
  readonly topicConfigs?: readonly string[];
  /** The broker's `server.properties`. */
  readonly config?: string;
  readonly copy?: true;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly acceptLoss?: true;
}

/** An output that can be flushed before the confirmation prompt. */
type PlanOutput = Output & { flush?(): void };

/**
 * Imports the log directories of a stopped Apache Kafka broker into a new data directory. Returns the exit code.
 *
 * @param watch See {@link requireStopped}.
 * @throws UsageError, ImportRejectedError, or the file system's error.
 */
export async function importKafka(
  paths: readonly string[],
  flags: ImportFlags,
  output: PlanOutput,
  watch: () => Promise<void> = watchForActivity,
): Promise<number> {
  const directories = openKafkaLogDirs(paths);
  const nodeId = flags.nodeId ?? Math.min(...directories.map((directory) => directory.nodeId));
  const path = resolve(flags.data ?? `.chronik/node-${nodeId}`);
  requireOutside(
    path,
    directories.map((directory) => directory.path),
  );
  requireFree(path);
  const supplied = readSuppliedConfigs(flags, directories);
  await requireStopped(directories, watch);
  const source = readKafkaSource(directories, flags.without);
  const node = { nodeId, directoryId: drawKafkaUuid(), incarnation: nodeRandom.uuid() };
  const cluster = adoptMetadata(source, node, supplied);
  const replicas = source.topics.flatMap(({ partitions }) => partitions.flatMap(({ replica }) => replica ?? []));
  const coordinators = readCoordinatorLogs(replicas);
  const links = !flags.copy && directories.every((directory) => isOnSameDevice(path, directory.path));
  const sizes = sizesOf(source, cluster, { copiesAll: !links });
  const plan = { source, cluster, coordinators, path, sizes, freeBytes: freeBytes(path), links, config: flags.config };
  printPlan(plan, output);
  requireComplete(plan, flags);
  output.flush?.();
  if (flags.dryRun || !(await confirm(flags))) {
    output.line("Nothing was written.");
    return flags.dryRun ? 0 : 1;
  }
  const clusterId = source.clusterId ?? drawKafkaUuid();
  await writeDataDir(plan, { node, clusterId, acceptLoss: flags.acceptLoss === true }, output);
  return 0;
}

function readSuppliedConfigs(
  { topicConfigs = [], config }: ImportFlags,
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

function watchForActivity(): Promise<void> {
  note("Kafka was not shut down cleanly; waiting a few seconds to check whether it is still running");
  return untilNextCheckpoint();
}

/** @throws ImportRejectedError if data would be missing and `--accept-loss` was not given. */
function requireComplete({ source }: ImportPlan, { acceptLoss }: ImportFlags): void {
  const partitions = source.topics.flatMap((topic) => topic.partitions);
  const incomplete = partitions.filter(({ replica, mayLackRecords }) => replica === null || mayLackRecords).length;
  if (acceptLoss || incomplete === 0) return;
  throw new ImportRejectedError(
    `${incomplete} of ${partitions.length} partitions are missing or incomplete in these directories. Add the ` +
      "directories of the other brokers, or import the available data with --accept-loss",
  );
}

async function confirm({ yes }: ImportFlags): Promise<boolean> {
  if (yes || !process.stdin.isTTY) return true;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return /^y(es)?$/i.test((await terminal.question("Start the import? [y/N] ")).trim());
  } finally {
    terminal.close();
  }
}

interface WriteOptions {
  readonly node: { readonly nodeId: number; readonly directoryId: string; readonly incarnation: string };
  readonly clusterId: string;
  readonly acceptLoss: boolean;
}

async function writeDataDir(plan: ImportPlan, options: WriteOptions, output: Output): Promise<void> {
  const { source, cluster, coordinators, path, links, sizes } = plan;
  const { node, clusterId, acceptLoss } = options;
  const target = await TargetDirectory.open(path);
  let placer: FilePlacer;
  let imported: ImportedLogs;
  try {
    placer = new FilePlacer(path, { links });
    if (!placer.clones) requireFreeSpace(plan);
    const progress = new Progress(sizes.totalBytes);
    const onRead = (bytes: number) => progress.read(bytes);
    imported = await importLogs(source, { dataDir: path, placer, acceptLoss, coordinators, onRead });
    await complete(path, { cluster, logs: imported.logs, incarnation: node.incarnation });
  } catch (error) {
    await target.discard();
    throw withAdvice(error, path);
  }
  await target.finish({ clusterId, nodeId: node.nodeId, directoryId: node.directoryId });
  printResult({ plan, placer, imported, nodeId: node.nodeId }, output);
}

/** Writes the metadata log and a cleanly closed WAL, so that the first start needs no recovery. */
async function complete(
  directory: string,
  { cluster, logs, incarnation }: { cluster: AdoptedCluster; logs: readonly AdoptedLog[]; incarnation: string },
): Promise<void> {
  const defer = (callback: () => void) => nodeTimers.defer(callback);
  const at = { disk: nodeDisk, dataFolder: directory, defer, timers: nodeTimers };
  await new Promise<void>((done, failed) => cluster.metadata.write(at, (error) => (error ? failed(error) : done())));
  await syncTree(directory);
  adoptLogs({ disk: nodeDisk, directory }, logs);
  await new Promise<void>((done, failed) => {
    const wal = Wal.open({
      ...{
        disk: nodeDisk,
        directory,
        framing: kafkaBatchFraming,
        timers: nodeTimers,
        wallClock: nodeClock,
        defer,
      },
      onFailure: (error: WalError) => failed(error),
    });
    wal.close((error) => (error ? failed(error) : done()), incarnation);
  });
}

function requireFreeSpace({ sizes, freeBytes: free, path }: ImportPlan): void {
  if (sizes.copiedBytesMax <= free) return;
  const sentence =
    `up to ${sizeText(sizes.copiedBytesMax)} must be copied, but only ` + `${sizeText(free)} is free for ${path}`;
  throw new ImportRejectedError(`${sentence}: free some space, or choose a directory on another disk with --data`);
}

function withAdvice(error: unknown, path: string): unknown {
  if (!["ENOSPC", "EDQUOT"].includes(systemErrorCode(error) ?? "")) return error;
  const sentence = `no space left for ${path}; the partial import was removed, and Kafka's directories are unchanged`;
  return new ImportRejectedError(`${sentence}. Free some space, or choose a directory on another disk with --data`, {
    cause: error,
  });
}
