import {
  describeTopic,
  findBackup,
  listPoints,
  type PointName,
  planRestore,
  planVerification,
  timeText,
  unlistedPointsProblem,
  type VerifyProgress,
  verifyLogs,
} from "@chronik/backup";
import { withStore } from "@chronik/backup/node";
import { keyOf } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { locate, type PointFlags, type SourceFlags } from "./backup-commands.ts";
import { byteProgress, retryNotes } from "./progress.ts";
import { type Checkpoint, CheckpointFile } from "./verify-checkpoint.ts";

const CHECKPOINT_INTERVAL_MS = 3000;
const REPAIR = "if the cluster is running, run chronik backup repair";
const PUT_BACK =
  "the records of a deleted topic cannot be uploaded again: put the objects back, or restore an earlier point";
const ONLY_CHOSEN = "because of --at, no other restore point was checked";

interface VerifyFlags extends SourceFlags, PointFlags {
  /** `--at` as it was typed. An age such as 2h is another time in every run, but the same choice. */
  readonly atText?: string;
  readonly startOver?: true;
}

/**
 * `chronik backup verify`. Without `--at`, it checks the last state of every topic: the newest complete point, a newer
 * partial one, and the final points of deleted topics. It resumes an interrupted run for the same backup and choice.
 */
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
    // After a resumption, complete points may be newer too.
    const newest = plan.skipped.at(-1);
    const isFurther = ({ object, finalOf }: PointName) => finalOf !== undefined && object !== newest?.object;
    const finals = points.filter((each) => isFurther(each) && each.object !== plan.name.object);
    const further = at === undefined ? [...finals, ...(newest ? [newest] : [])] : [];
    const { logs, deleted, problems: unreadable } = await run(planVerification(plan, further));
    const unlisted = at === undefined ? await run(unlistedPointsProblem(bucket, plan.name)) : null;
    const problems = [...unreadable, ...(unlisted === null ? [] : [unlisted])];

    const progress: VerifyProgress = resumed?.progress ?? new Map();
    const spans = logs.flatMap(({ chain }) => chain.spans);
    const onRead = byteProgress(
      "read",
      spans.reduce((sum, { dataBytes }) => sum + dataBytes, 0),
    );
    for (const { readBytes } of progress.values()) onRead(readBytes);
    const checkpoint = { point: plan.name.object, progress };
    const damage = await withCheckpoints(file, checkpoint, () => run(verifyLogs(plan, logs, onRead, progress)));

    const topics = [...plan.topics, ...plan.deleted].map((topic) => describeTopic(plan.point, topic));
    const partitions = topics.reduce((sum, topic) => sum + topic.partitions, 0);
    const bytes = topics.reduce((sum, topic) => sum + topic.dataBytes, 0);
    const contents = `${counted(topics.length, "topic")}, ${counted(partitions, "partition")}, ${formatBytes(bytes)}`;
    const time = timeText(plan.name.timeMs);
    const { gaps } = plan.point.header;
    const newerPartialTime = newest?.isComplete === false ? timeText(newest.timeMs) : null;
    const deletedTopics = deleted.map(({ name, timeMs }) => ({ topic: name, time: timeText(timeMs) }));
    const damaged = new Set(damage.map(keyOf));
    const remedies = new Set(
      logs.filter((log) => damaged.has(keyOf(log))).map((log) => (log.isRepairable ? REPAIR : PUT_BACK)),
    );
    const intact = damage.length + problems.length === 0;
    const where = damage.length === 0 ? "" : ` in ${counted(damaged.size, "partition")}`;
    const subject = at === undefined ? "the backup" : `the restore point of ${time}`;
    const lines = [
      ...deletedTopics.map(
        (each) => `checked the final point of topic ${each.topic}, which was deleted at ${each.time}`,
      ),
      ...(newerPartialTime
        ? [`Warning: the restore point of ${newerPartialTime} is newer, but partial; chronik status says why`]
        : []),
      ...problems,
      ...damage.map(({ topic, partition, message }) => `${topic}-${partition}: ${message}`),
      ...gaps.map((gap) => `partial: ${gap}`),
      ...(at === undefined ? [] : [ONLY_CHOSEN]),
      intact
        ? `the restore point of ${time} is intact: ${contents}`
        : [`${subject} is DAMAGED${where}`, ...remedies].join("; "),
    ];
    printOutcome(output, flags, lines, {
      time,
      intact,
      gaps,
      newerPartialTime,
      topics: topics.length,
      partitions,
      bytes,
      damage,
      ...(problems.length > 0 && { problems }),
      ...(deletedTopics.length > 0 && { deletedTopics }),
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
