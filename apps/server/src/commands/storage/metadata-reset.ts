import { promisify } from "node:util";
import { kafkaBatchFraming } from "@chronik/broker";
import {
  FEATURE_LEVEL,
  MEMORY_FILE,
  META_FILE,
  type MetaProperties,
  type RebuiltMetadata,
  rebuildMetadata,
  storedPartitions,
  writeMetaProperties,
} from "@chronik/broker/internal";
import { drawKafkaUuid, nodeRandom } from "@chronik/broker/node";
import { storedNodes } from "@chronik/broker/recovery";
import type { Output } from "@chronik/cli";
import { existingDirectory, shellWord } from "@chronik/common";
import { CorruptionError } from "@chronik/wal";
import { inspectLog, inspectWal, type LogVisitor } from "@chronik/wal/inspect";
import { ALL_LOGS, type LogIdentity, listLogs, markTruncated, setAside } from "@chronik/wal/internal";
import { nodeDisk, nodeTimers } from "@chronik/wal/node";
import { RaftLogError } from "@chronik/wal/raft";
import { hasOnlyLogs } from "../../data-dir/meta-properties.ts";
import { lockOutEarlierReleases } from "./log-repair.ts";
import { flushBeforeChange, RepairRejectedError } from "./repaired-log.ts";
import { lockDirectory, requireMeta } from "./stopped-node.ts";

const RAFT = "raft";
/** The new log while it is being written. */
const UNFINISHED = "raft.next";
/** The complete new log, until it has replaced the old one. */
const REBUILT = "raft.rebuilt";

export interface MetadataResetFlags {
  readonly yes?: true;
  readonly acceptLoss?: true;
}

/**
 * `chronik journal reset --raft`: rebuilds the metadata of a stopped single node. Returns the exit code.
 *
 * @throws UsageError, RepairRejectedError, or the file system's error.
 */
export async function resetMetadata(argument: string, flags: MetadataResetFlags, output: Output): Promise<number> {
  const directory = existingDirectory(argument);
  const isNew = hasOnlyLogs(directory);
  const meta = isNew ? { clusterId: drawKafkaUuid(), nodeId: 1, directoryId: drawKafkaUuid() } : requireMeta(directory);
  const lock = await lockDirectory(directory, RepairRejectedError, "stop the node, or wait for the command to end");
  try {
    if (nodeDisk.exists(`${directory}/${REBUILT}`))
      output.line("An interrupted reset has already rebuilt the metadata.");
    else {
      const problem = problemOf(directory, meta);
      if (problem === null) {
        output.line(`The metadata log of ${directory} is intact: there is nothing to reset.`);
        return 0;
      }
      const node = { nodeId: meta.nodeId, directoryId: meta.directoryId, incarnation: nodeRandom.uuid() };
      const logs = logsIn(directory);
      const rebuilt = rebuildMetadata({ disk: nodeDisk, dataDir: directory }, node, logs);
      const risk = riskOf(rebuilt);
      if (risk !== null && !flags.acceptLoss) throw new RepairRejectedError(`nothing was changed, because ${risk}`);
      output.line(`Problem: ${problem}.`);
      for (const line of planOf(rebuilt)) output.line(line);
      if (isNew) output.line(`${META_FILE} is lost too, so this becomes node 1 of a cluster with a new id.`);
      if (risk !== null) output.line("Records that this directory does not have are lost, and the node reports that.");
      if (flags.yes) {
        flushBeforeChange(output);
        if (isNew) {
          writeMetaProperties(directory, meta);
          // The journal may have survived, and its format is unknown.
          await lockOutEarlierReleases(directory);
        }
        if (risk !== null) markTruncated(nodeDisk, directory, [ALL_LOGS, ...logs]);
        await write(directory, rebuilt);
      }
    }
    if (flags.yes) install(directory);
    output.line(
      flags.yes ? "Done. Start the node." : "Dry run: nothing was changed. Add --yes to rebuild the metadata.",
    );
    return 0;
  } finally {
    await lock.release();
  }
}

/** Returns why the metadata log cannot be read, or null if it can. */
function problemOf(directory: string, meta: MetaProperties): string | null {
  try {
    storedPartitions(nodeDisk, directory, meta);
    // A start that was rejected leaves an empty log.
    return storedNodes(nodeDisk, directory).length === 0 ? `${directory}/${RAFT} is empty` : null;
  } catch (error) {
    const isUnreadable = (error as NodeJS.ErrnoException).code === "EIO";
    if (error instanceof CorruptionError || error instanceof RaftLogError || isUnreadable) {
      return (error as Error).message;
    }
    throw error;
  }
}

const nameOf = ({ topic, partition }: LogIdentity): string => `${topic}-${partition}`;
const directoryOf = (log: LogIdentity): string => log.folderName ?? nameOf(log);

/** Includes the directories that the checkpoint and the journal do not list, because those may be lost too. */
function logsIn(directory: string): (LogIdentity & { readonly lastEpoch: number })[] {
  const { logs, damage } = inspectWal(nodeDisk, directory, kafkaBatchFraming);
  const known = new Set(logs.map(directoryOf));
  const found = listLogs(nodeDisk, directory).filter((log) => !known.has(directoryOf(log)));
  const others = withTopicIds(found, logs);
  // An intact journal has the creation of every log that is not in the checkpoint.
  const isListed = damage === null && logs.length > 0;
  return [
    ...logs.map((log) => ({ ...log, lastEpoch: log.vouched.epochs.at(-1)?.epoch ?? -1 })),
    ...(isListed ? [] : others).map((log) => {
      return { ...log, lastEpoch: lastEpochIn(`${directory}/${directoryOf(log)}`) };
    }),
  ];
}

/** Fills in missing topic ids. A log takes the id of another partition of its topic, or a new id if none has one. */
function withTopicIds(found: readonly LogIdentity[], listed: readonly LogIdentity[]): LogIdentity[] {
  const identified = found.filter(({ topicId }) => topicId !== "");
  const ids = new Map([...identified, ...listed].map(({ topic, topicId }) => [topic, topicId]));
  const logs = [...identified];
  const names = new Set(logs.map(nameOf));
  for (const log of found) {
    if (names.has(nameOf(log))) continue;
    names.add(nameOf(log));
    logs.push({ ...log, topicId: ids.getOrInsertComputed(log.topic, () => nodeRandom.uuid()) });
  }
  return logs;
}

function lastEpochIn(directory: string): number {
  let lastEpoch = -1;
  const visitor: LogVisitor = {
    batch({ frame, intact }) {
      if (intact) lastEpoch = Math.max(lastEpoch, frame.leaderEpoch);
    },
  };
  inspectLog({ disk: nodeDisk, framing: kafkaBatchFraming, directory }, visitor);
  return lastEpoch;
}

/** Returns why the rebuilt node may lack records, and what to do instead. */
function riskOf({ hasPeers, hasTier, isComplete }: RebuiltMetadata): string | null {
  if (hasPeers) {
    return (
      "the cluster has other nodes. Start this node with --join and the address of one of them, and it fetches the " +
      "metadata. If they have no quorum, run chronik member recover on one whose metadata log is intact. If no node " +
      "has one, add --accept-loss on one node only, which then forms a new cluster"
    );
  }
  if (!hasTier || isComplete) return null;
  return (
    "the node has tiered topics, and would no longer find the records that are only in remote storage. Restore the " +
    "backup into another directory with chronik restore. To give up those records instead, add --accept-loss"
  );
}

function planOf({ metadata, hasPeers, isComplete, addedTopics, unlimited }: RebuiltMetadata): string[] {
  if (isComplete && !hasPeers && addedTopics.length === 0)
    return ["All entries of the metadata log are intact, so nothing is lost."];
  const restores = unlimited.flatMap(({ name, overrides }) => {
    const topic = `--topic ${shellWord(name)}`;
    const set = [...overrides].map(([config, value]) => shellWord(`${config}=${value}`));
    const deleted = ["retention.ms", "retention.bytes"].filter((config) => !overrides.has(config));
    return [
      ...(set.length > 0 ? [`  chronik configs set ${topic} ${set.join(" ")}`] : []),
      ...(deleted.length > 0 ? [`  chronik configs delete ${topic} ${deleted.join(" ")}`] : []),
    ];
  });
  return [
    hasPeers ? "This node forms a new cluster." : "Do this only if the cluster has no other node.",
    "All records and committed offsets in this directory are kept.",
    "Some changes to the metadata are lost. Review the ACLs, users, quotas and configurations before clients connect: " +
      "a deleted ACL or user may be back.",
    ...(metadata.image.featureLevel === FEATURE_LEVEL
      ? ["An earlier version will not be able to open the result."]
      : []),
    ...(addedTopics.length > 0
      ? ["These topics are rebuilt from their logs, with unlimited retention and no other configuration:"]
      : []),
    ...addedTopics.map((name) => `  ${name}`),
    ...(restores.length > 0
      ? ["Retention is turned off, because a lost change may have extended it. To restore the last known settings:"]
      : []),
    ...restores,
  ];
}

async function write(directory: string, { metadata }: RebuiltMetadata): Promise<void> {
  nodeDisk.remove(`${directory}/${UNFINISHED}`);
  const target = {
    disk: nodeDisk,
    dataDir: directory,
    name: UNFINISHED,
    defer: nodeTimers.defer,
    timers: nodeTimers,
  };
  await promisify((done: (error: Error | null) => void) => metadata.write(target, done))();
  nodeDisk.rename(`${directory}/${UNFINISHED}`, `${directory}/${REBUILT}`);
  nodeDisk.syncFolderNow(directory);
}

function install(directory: string): void {
  setAside(nodeDisk, { directory, names: [RAFT], suffix: `damaged-${Date.now()}` });
  // It has the end of the old log, so the new one would count as truncated.
  nodeDisk.remove(`${directory}/${MEMORY_FILE}`);
  nodeDisk.rename(`${directory}/${REBUILT}`, `${directory}/${RAFT}`);
  nodeDisk.syncFolderNow(directory);
}
