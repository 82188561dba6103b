import { randomUUID } from "node:crypto";
import { describeTopic, findBackup, listPoints, planRestore, timeText, verifyPoint } from "@chronik/backup";
import { parseStoreUrl, type StoreLocation, withStore } from "@chronik/backup/node";
import { backupOf, ClientError } from "@chronik/client";
import { counted, UsageError } from "@chronik/common";
import { createRestorePoint, describeHealth } from "@chronik/kafka-protocol/internal";
import { type Output, printOutcome } from "../output.ts";
import { formatBytes } from "../status/status-lines.ts";
import { printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster, withCluster } from "../with-cluster.ts";
import { pollBackup } from "./backup-request.ts";
import { byteProgress, occasionalNotes } from "./progress.ts";

export interface PointFlags {
  readonly at?: number;
  readonly allowPartial?: true;
}

type SourceFlags = CommandFlags & { readonly from?: string };

/** `chronik backup now`. It has no deadline, because the upload may be large. It fails if rounds fail repeatedly. */
export function backUpNow(flags: CommandFlags & { full?: true; takeOver?: true }, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const report = occasionalNotes();
    const request = { id: randomUUID(), full: flags.full, takeOver: flags.takeOver };
    const { timeMs } = await pollBackup(cluster, createRestorePoint, request, ({ timeMs, waitsFor }) => {
      if (timeMs === -1) report(`waiting: ${waitsFor ?? "the upload is in progress"}`);
      return timeMs !== -1;
    });
    const time = timeText(timeMs);
    const caveat = flags.full ? ", unless tiered records are damaged; chronik backup verify checks them" : "";
    printOutcome(output, flags, `the backup has everything that was committed by ${time}${caveat}`, { time });
    return 0;
  });
}

/** `chronik backup list`. */
export async function listBackup(flags: SourceFlags, output: Output): Promise<number> {
  const points = await withStore(await locate(flags), async (store, run) =>
    run(listPoints(await run(findBackup(store)))),
  );
  const rows = points.map(({ timeMs, isComplete }) => ({ time: timeText(timeMs), complete: isComplete }));
  printTable(output, flags, rows, {
    TIME: ({ time }) => time,
    STATE: (row) => (row.complete ? "complete" : "partial"),
  });
  return 0;
}

/** `chronik backup verify`. */
export async function verifyBackup(flags: SourceFlags & PointFlags, output: Output): Promise<number> {
  return withStore(await locate(flags), async (store, run) => {
    const choice = { atMs: flags.at, allowPartial: flags.allowPartial };
    const plan = await run(planRestore(await run(findBackup(store)), choice));
    const topics = plan.topics.map((topic) => describeTopic(plan.point, topic));
    const partitions = topics.reduce((sum, topic) => sum + topic.partitions, 0);
    const bytes = topics.reduce((sum, topic) => sum + topic.dataBytes, 0);
    const damage = await run(verifyPoint(plan, byteProgress("read", bytes)));
    const time = timeText(plan.name.timeMs);
    const { gaps } = plan.point.header;
    const contents = `${counted(topics.length, "topic")}, ${counted(partitions, "partition")}, ${formatBytes(bytes)}`;
    const newer = plan.skipped.slice(-1).map(({ timeMs }) => timeText(timeMs));
    const lines = [
      ...newer.map((each) => `Warning: the restore point of ${each} is newer, but partial; chronik status says why`),
      ...damage.map(({ topic, partition, message }) => `${topic}-${partition}: ${message}`),
      ...gaps.map((gap) => `partial: ${gap}`),
      damage.length === 0
        ? `the restore point of ${time} is intact: ${contents}`
        : `the restore point of ${time} is DAMAGED in ${counted(damage.length, "partition")}; ${REPAIR}`,
    ];
    const intact = damage.length === 0;
    const size = { topics: topics.length, partitions, bytes };
    printOutcome(output, flags, lines, { time, intact, gaps, newerPartialTime: newer[0] ?? null, ...size, damage });
    return intact ? 0 : 1;
  });
}

const REPAIR =
  "if the cluster is running, run chronik backup now --full; if tiered records are lost, do not restart the nodes, " +
  'and follow "Repair a lost object" in docs/operations/tiered-storage.md';

/** @throws UsageError if the text is not the URL of a backup. */
function locationOf(url: string): StoreLocation {
  const location = parseStoreUrl(url);
  if ("problem" in location) throw new UsageError(`--from ${location.problem}`);
  return location;
}

async function locate(flags: SourceFlags): Promise<StoreLocation> {
  if (flags.from !== undefined) return locationOf(flags.from);
  return withAdminCluster(flags, async (cluster) => {
    const response = await cluster.request("any", describeHealth, {});
    cluster.checkResponse(describeHealth, "the backup", response);
    const backup = backupOf(response.health === null ? [] : [response.health]);
    if (backup !== null) return locationOf(backup.location);
    throw new ClientError("REFUSED", "the cluster has no backup; set remote.storage.url, or name one with --from");
  });
}
