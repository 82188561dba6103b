/** `chronik restore --from`. The directory gets its identity last, so that no node starts from a partial restore. */

import { hostname } from "node:os";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import {
  claimRestore,
  deletionWarnings,
  describeRestoredTopic,
  earlierBackupsOf,
  findBackup,
  originalDefaults,
  type PointName,
  planRestore,
  RANDOM_SCHEMA_IDS,
  type RestorePlan,
  requireUnambiguousPoint,
  restoreCluster,
  sizeWarnings,
  timeText,
} from "@chronik/backup";
import { parseStoreUrl, withStore } from "@chronik/backup/node";
import { isTiered, NODE_SYNONYMS } from "@chronik/broker/internal";
import { drawKafkaUuid, nodeRandom } from "@chronik/broker/node";
import {
  byteProgress,
  type ConfirmFlags,
  confirm,
  type JsonFlag,
  type Output,
  printOutcome,
  retryNotes,
  table,
} from "@chronik/cli";
import { counted, nodeClock, shellWord, systemErrorCode, UsageError } from "@chronik/common";
import { nodeDecompression } from "@chronik/common/compression";
import { formatBytes } from "@chronik/diagnostics";
import { syncTree } from "@chronik/kafka-import";
import { nodeDisk } from "@chronik/wal/node";
import { realPrefixOf } from "../../data-dir/real-path.ts";
import { RestoreDirectory } from "./restore-marker.ts";

const NODE_ID_MAX = 2 ** 31 - 1;
const AFTER_PARTIAL =
  "a transaction is aborted in each partition that lacks its marker, even if it was committed, " +
  "and a group that is ahead of a log continues at its end";

const BORROWING =
  "The node reads the older records of tiered topics from this backup, and needs credentials for it. With " +
  "remote.storage.url, it copies them in the background. Keep the backup until chronik status no longer names it.";

export interface RestoreFlags extends ConfirmFlags, JsonFlag {
  readonly from: string;
  readonly data?: string;
  readonly nodeId?: number;
  readonly at?: number;
  readonly allowPartial?: true;
  readonly exclude: readonly string[];
  readonly downloadTiered?: true;
  readonly readOnly?: true;
}

/** Returns the exit code. */
export async function restoreDirectory(flags: RestoreFlags, output: Output): Promise<number> {
  const { nodeId = 1, at: atMs, allowPartial } = flags;
  if (nodeId > NODE_ID_MAX) throw new UsageError(`--node-id must be at most ${NODE_ID_MAX}`);
  const location = parseStoreUrl(flags.from);
  if ("problem" in location) throw new UsageError(`--from ${location.problem}`);
  const path = resolve(flags.data ?? `.chronik/node-${nodeId}`);
  const directory = new RestoreDirectory(path);
  const interrupted = directory.interrupted();
  return withStore(location, async (store, run) => {
    const bucket = await run(findBackup(store, retryNotes()));
    if (location.kind === "directory" && realPrefixOf(path).startsWith(realPrefixOf(fileURLToPath(bucket.url)))) {
      throw new UsageError(`${path} is inside the backup; choose another directory with --data`);
    }
    // Without a time, newer points must not displace the one that was begun.
    const begun = atMs === undefined && interrupted?.backup === bucket.url ? interrupted : undefined;
    const downloadsTiered = flags.downloadTiered === true || interrupted?.downloadsTiered === true;
    const choice = {
      atMs: atMs ?? begun?.deletedMs,
      allowPartial,
      object: begun?.point,
      excluded: flags.exclude,
      downloadsTiered,
    };
    const plan = await run(planRestore(bucket, choice));
    if (begun === undefined) await run(requireUnambiguousPoint(plan, atMs));
    const earlierBackups = await run(earlierBackupsOf(plan, allowPartial === true));
    const clusterId = interrupted?.clusterId ?? drawKafkaUuid();
    const source = {
      clusterId,
      backup: bucket.url,
      point: plan.name.object,
      deletedMs: plan.deletedMs,
      excluded: flags.exclude.toSorted().join(),
      downloadsTiered,
    };
    directory.requireFor(source);
    const summary = summarize(plan, path, earlierBackups, flags.readOnly === true);
    const lines = planLines(summary, interrupted !== null);
    if (flags.dryRun) {
      printOutcome(output, flags, [...lines, "Dry run: nothing was written."], { ...summary, result: "wouldRestore" });
      return 0;
    }
    if (!flags.json) for (const line of lines) output.line(line);
    output.flush?.();
    await confirm("Start the restore?", flags, { proceedsInScripts: true });
    await directory.begin(source);
    const claimant = { clusterId, host: flags.readOnly ? null : hostname(), clock: nodeClock, random: nodeRandom };
    const claims = await run(claimRestore(plan, claimant));
    summary.warnings.push(...claims.warnings);
    if (!flags.json) for (const warning of claims.warnings) output.line(`Warning: ${warning}`);
    output.flush?.();
    const node = { nodeId, directoryId: drawKafkaUuid(), incarnation: nodeRandom.uuid() };
    const sync = (done: (error: Error | null) => void) => void syncTree(path).then(() => done(null), done);
    const onRestored = byteProgress("restored", summary.bytes - summary.borrowedBytes);
    const ports = { disk: nodeDisk, clock: nodeClock, decompression: nodeDecompression };
    await run(restoreCluster(plan, { ...ports, dataDir: path, node, claims, sync, onRestored })).catch(
      async (error: Error) => {
        // This throws if the cause is that the point has expired meanwhile.
        if (systemErrorCode(error) === "OBJECT_MISSING") await run(planRestore(bucket, { object: source.point }));
        throw withAdvice(error);
      },
    );
    await directory.finish({ clusterId, nodeId, directoryId: node.directoryId });
    const next = [
      `Restored as cluster ${clusterId}. Start it with: chronik start --node-id ${nodeId} --data ${shellWord(path)}`,
      "It has no backup of its own until you set remote.storage.url.",
      ...(summary.borrowedBytes > 0 ? [BORROWING] : []),
      ...claims.held.map(
        (url) =>
          `It holds those records in ${url}. If you discard it, run chronik backup release ${clusterId} against the ` +
          "cluster that writes that backup.",
      ),
      "Further nodes need that id as --cluster-id. New records get offsets beyond those that the original may have used.",
    ];
    printOutcome(output, flags, next, { ...summary, clusterId, nodeId, held: claims.held, result: "restored" });
    return 0;
  });
}

function summarize(plan: RestorePlan, dataDir: string, earlierBackups: readonly string[], isReadOnly: boolean) {
  const { bucket, name, point, unfinished, skipped } = plan;
  const topics = plan.topics.map((topic) => {
    const { dataBytes: bytes, ...counts } = describeRestoredTopic(plan, topic);
    return { name: topic.name, ...counts, bytes };
  });
  const newer = skipped.findLast(({ isComplete }) => isComplete) ?? skipped.at(-1);
  const clusterConfigs = originalDefaults(plan);
  // Other cluster settings may be secrets.
  const names = new Set([...Object.keys(point.header.topicDefaults), ...Object.values(NODE_SYNONYMS)]);
  const topicDefaults = Object.fromEntries(Object.entries(clusterConfigs).filter(([each]) => names.has(each)));
  const warnings = [
    ...point.header.gaps.map((gap) => `the restore point is partial, so transactions may be incomplete: ${gap}`),
    ...(name.isComplete ? [] : [AFTER_PARTIAL]),
    ...(newer ? [newerPointWarning(newer)] : []),
    ...earlierBackups.map((url) => `the restore point also needs the earlier backup at ${url} for tiered records`),
    ...(point.header.nodeConfigNames ?? []).map((config) =>
      nodeConfigWarning(config, Object.hasOwn(clusterConfigs, config)),
    ),
    ...(plan.hasOutdatedAccess
      ? ["users, tokens, ACLs or quotas may be outdated; repeat any later revocation before clients can connect"]
      : []),
    ...(plan.image.access.acls.size > 0
      ? ["the new cluster enforces the backup's ACLs; start it with the original's listeners and super.users"]
      : []),
    ...(plan.topics.some(({ configs }) => isTiered(configs))
      ? ["tiered topics keep all new records on disk unless the node is started with remote.storage.url"]
      : []),
    ...deletionWarnings(plan),
    ...(isReadOnly && topics.some(({ borrowedBytes }) => borrowedBytes > 0)
      ? ["the tiered records are not held, so the original may delete them once the restore point has expired"]
      : []),
    ...(isReadOnly && plan.image.highestSchemaId !== undefined ? [RANDOM_SCHEMA_IDS] : []),
    ...unfinished.map((topic) => `topic ${topic} was itself being restored, and is left out`),
    ...sizeWarnings(plan).map(
      (message) => `${message}; to keep them, start with a high log.retention.check.interval.ms and alter the topic`,
    ),
  ];
  const bytes = topics.reduce((sum, topic) => sum + topic.bytes, 0);
  const borrowedBytes = topics.reduce((sum, topic) => sum + topic.borrowedBytes, 0);
  const { clusterId: originalClusterId } = point.header;
  return {
    backup: bucket.location,
    originalClusterId,
    time: timeText(name.timeMs),
    dataDir,
    topics,
    bytes,
    borrowedBytes,
    topicDefaults,
    warnings,
  };
}

function nodeConfigWarning(config: string, hasClusterValue: boolean): string {
  const remedy = hasClusterValue
    ? "the cluster's value applies at once, whatever the file says; change it with chronik configs set"
    : "put its current value in the file";
  return `${config} was changed at runtime for a node, and is not restored; ${remedy}`;
}

/** A newer complete point exists only if the restore resumes, because it then keeps its original point. */
function newerPointWarning({ timeMs, isComplete }: PointName): string {
  return isComplete
    ? `the restore point of ${timeText(timeMs)} is newer; to select it, remove the directory and start again`
    : `a partial restore point of ${timeText(timeMs)} is newer; --allow-partial selects it in a new restore`;
}

function planLines(summary: ReturnType<typeof summarize>, isResumed: boolean): string[] {
  const { backup, originalClusterId, time, dataDir, topics, borrowedBytes, topicDefaults, warnings } = summary;
  const bytes = summary.bytes - borrowedBytes;
  const defaults = Object.entries(topicDefaults).map(([name, value]) => `${name}=${value}`);
  return [
    `Backup: ${backup}, of cluster ${originalClusterId}`,
    `Restore point: ${time}`,
    ...table(topics, {
      TOPIC: ({ name }) => name,
      PARTITIONS: ({ partitions }) => partitions,
      OFFSETS: ({ offsets }) => offsets,
      SIZE: (topic) => formatBytes(topic.bytes),
    }),
    ...(defaults.length > 0
      ? [
          `Topic defaults of the original nodes, kept as cluster settings that override a node's file: ${defaults.join(", ")}`,
        ]
      : []),
    ...warnings.map((warning) => `Warning: ${warning}`),
    ...(borrowedBytes > 0
      ? [`About ${formatBytes(borrowedBytes)} of tiered records stay in the backup, and are read from there`]
      : []),
    `${isResumed ? "Resuming to write" : "Writing"} ${counted(topics.length, "topic")}, about ${formatBytes(bytes)}, to ${dataDir}`,
  ];
}

function withAdvice(error: Error): Error {
  const code = systemErrorCode(error) ?? "";
  if (["ENOSPC", "EDQUOT", "STORE_FAILED"].includes(code)) error.message += "; run the command again to resume";
  else if (code.startsWith("OBJECT_")) {
    error.message +=
      "; put the object back and run the command again, or remove the directory and use an earlier point (--at) or " +
      "leave out (--exclude) the user topics that chronik backup verify names";
  }
  return error;
}
