import { findBackup, listPoints, readFinalPoints, timeText } from "@chronik/backup";
import { parseStoreUrl, type StoreLocation, withStore } from "@chronik/backup/node";
import { backupOf, ClientError, readHealth } from "@chronik/client";
import { UsageError } from "@chronik/common";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster, withCluster } from "../with-cluster.ts";
import { storePoint } from "./backup-request.ts";
import { retryNotes } from "./progress.ts";

export interface PointFlags {
  readonly at?: number;
  readonly allowPartial?: true;
}

export type SourceFlags = CommandFlags & { readonly from?: string };

/** `chronik backup now`. It has no deadline, because the upload may be large. It fails if rounds fail repeatedly. */
export function backUpNow(flags: CommandFlags & { full?: true; takeOver?: true }, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const time = timeText(await storePoint(cluster, flags));
    const caveat = flags.full
      ? ", unless tiered records are damaged; chronik backup repair checks and repairs them"
      : "";
    printOutcome(output, flags, `the backup has everything that was committed by ${time}${caveat}`, { time });
    return 0;
  });
}

/** `chronik backup list`. */
export async function listBackup(flags: SourceFlags & { readonly deleted?: true }, output: Output): Promise<number> {
  if (flags.deleted) return listDeletedTopics(flags, output);
  const points = await withStore(await locate(flags), async (store, run) =>
    run(listPoints(await run(findBackup(store, retryNotes())))),
  );
  const rows = points.map(({ timeMs, isComplete }) => ({ time: timeText(timeMs), complete: isComplete }));
  printTable(output, flags, rows, {
    TIME: ({ time }) => time,
    STATE: (row) => (row.complete ? "complete" : "partial"),
  });
  return 0;
}

async function listDeletedTopics(flags: SourceFlags, output: Output): Promise<number> {
  const { finals, damaged } = await withStore(await locate(flags), async (store, run) => {
    const bucket = await run(findBackup(store, retryNotes()));
    return run(readFinalPoints(bucket, await run(listPoints(bucket))));
  });
  for (const { timeMs } of damaged) {
    note(`the restore point of ${timeText(timeMs)} is damaged or has just expired; its topics are not listed`);
  }
  // A topic has several final points if the controller has changed before it could purge the topic.
  const topics = new Map(finals.map(({ topicId, name, timeMs }) => [topicId, { time: timeText(timeMs), topic: name }]));
  printTable(output, flags, [...topics.values()], { DELETED: ({ time }) => time, TOPIC: ({ topic }) => topic });
  return damaged.length === 0 ? 0 : 1;
}

/** @throws UsageError if the text is not the URL of a backup. */
function locationOf(url: string): StoreLocation {
  const location = parseStoreUrl(url);
  if ("problem" in location) throw new UsageError(`--from ${location.problem}`);
  return location;
}

/** Returns the backup that `--from` names, or else that of the cluster. */
export async function locate(flags: SourceFlags): Promise<StoreLocation> {
  if (flags.from !== undefined) return locationOf(flags.from);
  return withAdminCluster(flags, async (cluster) => {
    const health = await readHealth(cluster, "any");
    const backup = backupOf(health === null ? [] : [health]);
    if (backup !== null) return locationOf(backup.location);
    throw new ClientError("REFUSED", "the cluster has no backup; set remote.storage.url, or name one with --from");
  });
}
