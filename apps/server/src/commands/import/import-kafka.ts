/**
 * `chronik import`. Prints a plan before anything is written, and writes the identity of the data directory last, so
 * that an interrupted import never looks complete. Kafka's files are never modified.
 */
import { resolve } from "node:path";
import { drawKafkaUuid, nodeRandom } from "@chronik/broker/node";
import { askYesOrNo, note, type Output } from "@chronik/cli";
import { systemErrorCode } from "@chronik/common";
import {
  type ImportOptions,
  ImportRejectedError,
  openKafkaLogDirs,
  planImport,
  printPlan,
  printResult,
  printStartCommand,
  requireComplete,
  untilNextCheckpoint,
  writeImport,
} from "@chronik/kafka-import";
import { isRemovedWithContainer, OWN_DATA_DIR } from "../../config/images/volumes.ts";
import { type Mount, mountOf, readMounts } from "../../data-dir/mounts.ts";
import { realPrefixOf } from "../../data-dir/real-path.ts";
import { requireFree, requireOutside, TargetDirectory } from "./target-directory.ts";

export interface ImportFlags extends ImportOptions {
  /** The data directory to create. */
  readonly data?: string;
  readonly nodeId?: number;
  readonly dryRun?: true;
  readonly yes?: true;
}

/** Where the import runs. */
export interface ImportHost {
  /** Whether this is a container of Chronik's image. */
  readonly isImage: boolean;
  readonly workingDir: string;
  readonly mounts: readonly Mount[];
}

/**
 * Imports the log directories of a stopped Apache Kafka broker into a new data directory. Returns the exit code.
 *
 * @param watch Resolves once a running broker would have written something.
 * @throws UsageError, ImportRejectedError, or the file system's error.
 */
export async function importKafka(
  paths: readonly string[],
  flags: ImportFlags,
  output: Output,
  watch: () => Promise<void> = watchForActivity,
  host: ImportHost = thisHost(),
): Promise<number> {
  const directories = openDirectories(paths);
  const nodeId = flags.nodeId ?? Math.min(...directories.map((directory) => directory.nodeId));
  // The default is where a node that is started in the same place looks for its data.
  const isInOwnVolume = host.isImage && host.workingDir === OWN_DATA_DIR;
  const path = resolve(host.workingDir, flags.data ?? (isInOwnVolume ? "." : `.chronik/node-${nodeId}`));
  requireOutside(path, directories);
  requireFree(path);
  if (host.isImage && !flags.dryRun) requireLasting(path, host);
  const node = { nodeId, directoryId: drawKafkaUuid(), incarnation: nodeRandom.uuid() };
  // A hard link cannot cross mounts, even if they are of one file system, as the volumes of a container are.
  const mounts = new Set([{ path }, ...directories].map((each) => mountOf(realPrefixOf(each.path), host.mounts)));
  const options: ImportOptions = mounts.size > 1 ? { ...flags, copy: true } : flags;
  const plan = await planImport(directories, { path, node }, options, watch);
  const print = (line: string) => output.line(line);
  printPlan(plan, print);
  requireComplete(plan);
  output.flush?.();
  if (flags.dryRun || !(await confirm(flags))) {
    print("Nothing was written.");
    return flags.dryRun ? 0 : 1;
  }
  const target = await TargetDirectory.open(path);
  const result = await writeImport(plan, note).catch(async (error: unknown) => {
    await target.discard();
    throw withAdvice(error, path);
  });
  const clusterId = plan.source.clusterId ?? drawKafkaUuid();
  await target.finish({ clusterId, nodeId, directoryId: node.directoryId });
  const idSetting = host.isImage ? "CLUSTER_ID" : "--cluster-id";
  print(`Cluster id: ${clusterId}. This node reads it from its data directory; new nodes need it as ${idSetting}.`);
  printResult(result, print);
  if (host.isImage) {
    const logDirs = path === OWN_DATA_DIR ? "" : ` and KAFKA_LOG_DIRS=${path}`;
    const settings = `KAFKA_NODE_ID=${nodeId}${logDirs}, and CLUSTER_ID=${clusterId} on every node`;
    print(`Start it: docker compose up --wait, with ${settings}`);
  } else printStartCommand(plan, print);
  return 0;
}

function thisHost(): ImportHost {
  return { isImage: Boolean(process.env.CHRONIK_IN_IMAGE), workingDir: process.cwd(), mounts: readMounts() };
}

function requireLasting(path: string, { mounts }: ImportHost): void {
  if (!isRemovedWithContainer(realPrefixOf(path), mounts)) return;
  throw new ImportRejectedError(
    `${path} is not on a named volume, so the import would be lost with this container; mount one there, or a ` +
      "directory of the host",
  );
}

function openDirectories(paths: readonly string[]): ReturnType<typeof openKafkaLogDirs> {
  try {
    return openKafkaLogDirs(paths);
  } catch (error) {
    if (systemErrorCode(error) !== "EACCES") throw error;
    const sentence = `cannot read ${(error as NodeJS.ErrnoException).path}: permission denied`;
    throw new ImportRejectedError(`${sentence}; run the import as the user that Kafka ran as`, { cause: error });
  }
}

function watchForActivity(): Promise<void> {
  note("Kafka was not shut down cleanly; waiting a few seconds to check whether it is still running");
  return untilNextCheckpoint();
}

async function confirm({ yes }: ImportFlags): Promise<boolean> {
  return yes || !process.stdin.isTTY || askYesOrNo("Start the import?");
}

function withAdvice(error: unknown, path: string): unknown {
  if (!["ENOSPC", "EDQUOT"].includes(systemErrorCode(error) ?? "")) return error;
  const sentence = `no space left for ${path}; the partial import was removed, and Kafka's directories are unchanged`;
  return new ImportRejectedError(`${sentence}. Free some space, or choose a directory on another disk with --data`, {
    cause: error,
  });
}
