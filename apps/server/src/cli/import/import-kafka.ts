import { resolve } from "node:path";
import { createInterface } from "node:readline/promises";
import { kafkaBatchFraming } from "@chronik/broker";
import { drawKafkaUuid } from "@chronik/broker/node";
import { type AdoptedLog, adoptLogs, Wal, type WalError } from "@chronik/wal";
import { nodeClock } from "../../adapters/node-clock.ts";
import { nodeDisk } from "../../adapters/node-disk.ts";
import { nodeRandom } from "../../adapters/node-random.ts";
import { nodeTimers } from "../../adapters/node-timers.ts";
import { systemErrorCode } from "../../error.ts";
import { note } from "../note.ts";
import type { Output } from "../storage/output.ts";
import { UsageError } from "../storage/usage-error.ts";
import { type AdoptedCluster, adoptMetadata } from "./adopt-metadata.ts";
import { readBrokerDefaults } from "./broker-defaults.ts";
import { readCoordinatorLogs } from "./coordinator-logs.ts";
import { DESCRIBE_COMMAND, readDescribedConfigs } from "./described-configs.ts";
import { FilePlacer } from "./file-placer.ts";
import { type ImportedLogs, importLogs } from "./import-logs.ts";
import { ImportRefused } from "./import-refused.ts";
import type { KafkaFolder } from "./kafka-folder.ts";
import { requireStopped, untilNextCheckpoint } from "./kafka-running.ts";
import { openKafkaFolders, readKafkaSource } from "./kafka-source.ts";
import { Progress } from "./progress.ts";
import { syncTree } from "./sync-tree.ts";
import { freeBytes, isOnSameDevice, requireFree, requireOutside, TargetFolder } from "./target-folder.ts";
import { type ImportPlan, sizesOf, sizeText, tellPlan, tellResult } from "./tell.ts";
import type { SuppliedConfigs } from "./topic-configs.ts";

export interface ImportFlags {
  /** The new data folder. */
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

/** What is told before a question has to be out by then. */
type PlanOutput = Output & { flush?(): void };

/**
 * `chronik import`: fills a new data folder with what a stopped broker of Apache Kafka has in its own. Returns the exit code.
 *
 * @param watch See {@link requireStopped}.
 * @throws UsageError, ImportRefused; the disk's error.
 */
export async function importKafka(
  paths: readonly string[],
  flags: ImportFlags,
  output: PlanOutput,
  watch: () => Promise<void> = watchForSigns,
): Promise<number> {
  const folders = openKafkaFolders(paths);
  const nodeId = flags.nodeId ?? Math.min(...folders.map((folder) => folder.nodeId));
  const path = resolve(flags.data ?? `.chronik/node-${nodeId}`);
  requireOutside(
    path,
    folders.map((folder) => folder.path),
  );
  requireFree(path);
  const supplied = readSuppliedConfigs(flags, folders);
  await requireStopped(folders, watch);
  const source = readKafkaSource(folders, flags.without);
  const node = { nodeId, directoryId: drawKafkaUuid(), incarnation: nodeRandom.uuid() };
  const cluster = adoptMetadata(source, node, supplied);
  const replicas = source.topics.flatMap(({ partitions }) => partitions.flatMap(({ replica }) => replica ?? []));
  const coordinators = readCoordinatorLogs(replicas);
  const links = !flags.copy && folders.every((folder) => isOnSameDevice(path, folder.path));
  const sizes = sizesOf(source, cluster, { copiesAll: !links });
  const plan = { source, cluster, coordinators, path, sizes, freeBytes: freeBytes(path), links, config: flags.config };
  tellPlan(plan, output);
  requireComplete(plan, flags);
  output.flush?.();
  if (flags.dryRun || !(await isWanted(flags))) {
    output.line("Nothing was written.");
    return flags.dryRun ? 0 : 1;
  }
  const clusterId = source.clusterId ?? drawKafkaUuid();
  await fill(plan, { node, clusterId, acceptLoss: flags.acceptLoss === true }, output);
  return 0;
}

function readSuppliedConfigs(
  { topicConfigs = [], config }: ImportFlags,
  folders: readonly KafkaFolder[],
): SuppliedConfigs {
  if (config !== undefined && folders.every(({ metadataFolder }) => metadataFolder === null)) {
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

function watchForSigns(): Promise<void> {
  note("Kafka was not stopped in order; this looks for some seconds whether it still runs");
  return untilNextCheckpoint();
}

/** @throws ImportRefused where something would be missing, and nobody has said that it may. */
function requireComplete({ source }: ImportPlan, { acceptLoss }: ImportFlags): void {
  const partitions = source.topics.flatMap((topic) => topic.partitions);
  const incomplete = partitions.filter(({ replica, isBehind }) => replica === null || isBehind).length;
  if (acceptLoss || incomplete === 0) return;
  throw new ImportRefused(
    `${incomplete} of ${partitions.length} partitions are missing or incomplete in these folders. Name the folders of the other brokers, too; or go on ` +
      "with what there is, with --accept-loss",
  );
}

async function isWanted({ yes }: ImportFlags): Promise<boolean> {
  if (yes || !process.stdin.isTTY) return true;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return /^y(es)?$/i.test((await terminal.question("Import it? [y/N] ")).trim());
  } finally {
    terminal.close();
  }
}

interface Filling {
  readonly node: { readonly nodeId: number; readonly directoryId: string; readonly incarnation: string };
  readonly clusterId: string;
  readonly acceptLoss: boolean;
}

async function fill(plan: ImportPlan, filling: Filling, output: Output): Promise<void> {
  const { source, cluster, coordinators, path, links, sizes } = plan;
  const { node, clusterId, acceptLoss } = filling;
  const target = await TargetFolder.open(path);
  let placer: FilePlacer;
  let imported: ImportedLogs;
  try {
    placer = new FilePlacer(path, { links });
    if (!placer.clones) requireRoom(plan);
    const progress = new Progress(sizes.totalBytes);
    const onRead = (bytes: number) => progress.read(bytes);
    imported = await importLogs(source, { folder: path, placer, acceptLoss, coordinators, onRead });
    await complete(path, { cluster, logs: imported.logs, incarnation: node.incarnation });
  } catch (error) {
    await target.discard();
    throw withAdvice(error, path);
  }
  await target.finish({ clusterId, nodeId: node.nodeId, directoryId: node.directoryId });
  tellResult({ plan, placer, imported, nodeId: node.nodeId }, output);
}

/** The metadata log, and a WAL that was closed in order: the first start finds nothing to recover. */
async function complete(
  folder: string,
  { cluster, logs, incarnation }: { cluster: AdoptedCluster; logs: readonly AdoptedLog[]; incarnation: string },
): Promise<void> {
  const defer = (callback: () => void) => nodeTimers.defer(callback);
  const at = { disk: nodeDisk, dataFolder: folder, defer, timers: nodeTimers };
  await new Promise<void>((done, failed) => cluster.metadata.write(at, (error) => (error ? failed(error) : done())));
  await syncTree(folder);
  adoptLogs({ disk: nodeDisk, folder }, logs);
  await new Promise<void>((done, failed) => {
    const wal = Wal.open({
      ...{ disk: nodeDisk, folder, framing: kafkaBatchFraming, timers: nodeTimers, wallClock: nodeClock, defer },
      onFailure: (error: WalError) => failed(error),
    });
    wal.close((error) => (error ? failed(error) : done()), incarnation);
  });
}

function requireRoom({ sizes, freeBytes: free, path }: ImportPlan): void {
  if (sizes.copiedBytesMax <= free) return;
  const sentence = `up to ${sizeText(sizes.copiedBytesMax)} have to be copied, and there is room for ${sizeText(free)} where ${path} is`;
  throw new ImportRefused(`${sentence}: make room, or name a folder on another disk with --data`);
}

function withAdvice(error: unknown, path: string): unknown {
  if (!["ENOSPC", "EDQUOT"].includes(systemErrorCode(error) ?? "")) return error;
  const sentence = `no space is left where ${path} is; what was written there is removed again, and Kafka's folder is as it was`;
  return new ImportRefused(`${sentence}. Make room, or name a folder on another disk with --data`, { cause: error });
}
