import {
  describeTopic,
  findBackup,
  listPoints,
  type PointName,
  planRestore,
  readFinalPoints,
  timeText,
  unlistedPointWarnings,
  type VerifyProgress,
  verifyPoint,
} from "@chronik/backup";
import { parseStoreUrl, type StoreLocation, withStore } from "@chronik/backup/node";
import { backupOf, ClientError, keyOf } from "@chronik/client";
import { counted, UsageError } from "@chronik/common";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { formatBytes } from "../status/status-lines.ts";
import { printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster, withCluster } from "../with-cluster.ts";
import { storePoint } from "./backup-request.ts";
import { byteProgress, retryNotes } from "./progress.ts";
import { type Checkpoint, CheckpointFile } from "./verify-checkpoint.ts";

const CHECKPOINT_INTERVAL_MS = 3000;
const REPAIR = "if the cluster is running, run chronik backup repair";
const PUT_BACK =
  "the records of a deleted topic cannot be uploaded again: put the objects back, or restore an earlier point";
const OTHER_FINALS =
  "this does not check the final points of other deleted topics; to check one, give --at the time that " +
  "chronik backup list --deleted prints for it";

export interface PointFlags {
  readonly at?: number;
  readonly allowPartial?: true;
}

type SourceFlags = CommandFlags & { readonly from?: string };

interface VerifyFlags extends SourceFlags, PointFlags {
  /** `--at` as it was typed. An age such as 2h is another time in every run, but the same choice. */
  readonly atText?: string;
  readonly startOver?: true;
}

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
    note(`warning: the restore point of ${timeText(timeMs)} is damaged or has just expired; its topics are not listed`);
  }
  // A topic has several final points if the controller has changed before it could purge the topic.
  const topics = new Map(finals.map(({ topicId, name, timeMs }) => [topicId, { time: timeText(timeMs), topic: name }]));
  printTable(output, flags, [...topics.values()], { DELETED: ({ time }) => time, TOPIC: ({ topic }) => topic });
  return 0;
}

/** `chronik backup verify`. It resumes an interrupted run for the same backup and choice. */
export async function verifyBackup(flags: VerifyFlags, output: Output): Promise<number> {
  return withStore(await locate(flags), async (store, run) => {
    const { at, atText, allowPartial } = flags;
    const bucket = await run(findBackup(store, retryNotes()));
    const file = new CheckpointFile(bucket.location, { at: atText ?? at, allowPartial });
    if (flags.startOver) file.remove();
    const points = await run(listPoints(bucket));
    const resumed = flags.startOver ? null : findCheckpoint(file, points);
    const choice = { atMs: at, allowPartial, acceptsPartialFinal: true, object: resumed?.point };
    const plan = await run(planRestore(bucket, choice));
    const hasOtherFinals = points.some(({ finalOf, object }) => finalOf !== undefined && object !== plan.name.object);
    if (hasOtherFinals && plan.deletedMs === undefined) note(OTHER_FINALS);
    for (const warning of await run(unlistedPointWarnings(bucket, plan.name))) note(`warning: ${warning}`);
    const topics = [...plan.topics, ...plan.deleted].map((topic) => describeTopic(plan.point, topic));
    const partitions = topics.reduce((sum, topic) => sum + topic.partitions, 0);
    const bytes = topics.reduce((sum, topic) => sum + topic.dataBytes, 0);
    const progress: VerifyProgress = resumed?.progress ?? new Map();
    const onRead = byteProgress("read", bytes);
    for (const { readBytes } of progress.values()) onRead(readBytes);
    const checkpoint = { point: plan.name.object, progress };
    const damage = await withCheckpoints(file, checkpoint, () => run(verifyPoint(plan, onRead, progress)));
    const damaged = new Set(damage.map(keyOf)).size;
    const time = timeText(plan.name.timeMs);
    const { gaps } = plan.point.header;
    const contents = `${counted(topics.length, "topic")}, ${counted(partitions, "partition")}, ${formatBytes(bytes)}`;
    // After a resumption, complete points may be newer too.
    const newer = plan.skipped
      .slice(-1)
      .filter(({ isComplete }) => !isComplete)
      .map(({ timeMs }) => timeText(timeMs));
    const finals = (plan.point.header.deleted ?? []).map(({ name, timeMs }) => ({
      topic: name,
      time: timeText(timeMs),
    }));
    const purged = new Set(finals.map((each) => `${each.topic} (deleted ${each.time})`));
    const remedies = new Set(damage.map(({ topic }) => (purged.has(topic) ? PUT_BACK : REPAIR)));
    const lines = [
      ...finals.map((each) => `this is the final point of topic ${each.topic}, which was deleted at ${each.time}`),
      ...newer.map((each) => `Warning: the restore point of ${each} is newer, but partial; chronik status says why`),
      ...damage.map(({ topic, partition, message }) => `${topic}-${partition}: ${message}`),
      ...gaps.map((gap) => `partial: ${gap}`),
      damage.length === 0
        ? `the restore point of ${time} is intact: ${contents}`
        : `the restore point of ${time} is DAMAGED in ${counted(damaged, "partition")}; ${[...remedies].join("; ")}`,
    ];
    const intact = damage.length === 0;
    const size = { topics: topics.length, partitions, bytes };
    printOutcome(output, flags, lines, {
      time,
      intact,
      gaps,
      newerPartialTime: newer[0] ?? null,
      ...size,
      damage,
      ...(finals.length > 0 && { deletedTopics: finals }),
      resumed: resumed !== null,
    });
    return intact ? 0 : 1;
  });
}

/** Returns the checkpoint of an interrupted verification, if its point is still in the backup. */
function findCheckpoint(file: CheckpointFile, points: readonly PointName[]): Checkpoint | null {
  const checkpoint = file.load();
  if (checkpoint === null) return null;
  const name = points.find(({ object }) => object === checkpoint.point);
  if (name === undefined) return null;
  const point = `the restore point of ${timeText(name.timeMs)}`;
  note(`resuming the interrupted verification of ${point}; to start over, add --start-over`);
  return checkpoint;
}

/** Saves the checkpoint while the work runs and if it fails, and removes it once the work is done. */
async function withCheckpoints<Result>(
  file: CheckpointFile,
  checkpoint: Checkpoint,
  work: () => Promise<Result>,
): Promise<Result> {
  const timer = setInterval(() => file.save(checkpoint), CHECKPOINT_INTERVAL_MS);
  try {
    const result = await work();
    file.remove();
    return result;
  } catch (error) {
    file.save(checkpoint);
    throw error;
  } finally {
    clearInterval(timer);
  }
}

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
