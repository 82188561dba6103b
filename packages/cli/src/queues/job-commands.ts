/** The commands that change jobs. */
import {
  ClientError,
  cancelJob,
  checkGroupExists,
  countDeadLetters,
  type DueTime,
  discardDeadLetters,
  findJob,
  type QueueName,
  rescheduleJob,
} from "@chronik/client";
import { counted, nodeClock, UsageError } from "@chronik/common";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { formatTime } from "../table.ts";
import { withCluster } from "../with-cluster.ts";
import { chooseQueue, nameOf, type QueueFlags } from "./choose-queue.ts";
import { preview, subjectOf } from "./job-subject.ts";
import { mergeMissing, reportMissing } from "./missing-partitions.ts";
import { wrongStateError } from "./wrong-state.ts";

export interface JobFlags extends QueueFlags {
  readonly id: string;
}

export interface RescheduleFlags extends JobFlags {
  /** In milliseconds. */
  readonly delay?: number;
  /** In milliseconds since the Unix epoch. */
  readonly at?: number;
}

export interface DiscardFlags extends QueueFlags, ConfirmFlags {
  readonly id?: string;
  readonly all?: true;
}

const REMOVE_ADVICE = "; to remove a waiting job, use chronik queues remove";

/** `chronik queues promote`. */
export function promoteJobCommand(topic: string, flags: JobFlags, output: Output): Promise<number> {
  return changeDueTime(topic, flags, output, { delayMs: 0 }, "promoted");
}

/** `chronik queues reschedule`. */
export async function rescheduleJobCommand(topic: string, flags: RescheduleFlags, output: Output): Promise<number> {
  const { delay, at } = flags;
  if (delay !== undefined) return changeDueTime(topic, flags, output, { delayMs: delay }, "rescheduled");
  if (at === undefined) throw new UsageError("give the new due time with --delay or --at");
  // A mistyped date would run the job at once, which cannot be undone.
  if (at < nodeClock.nowMs()) {
    throw new UsageError(`${formatTime(at)} is in the past; to run the job now, use chronik queues promote`);
  }
  return changeDueTime(topic, flags, output, { atMs: at }, "rescheduled");
}

function changeDueTime(
  topic: string,
  flags: JobFlags,
  output: Output,
  due: DueTime,
  result: "promoted" | "rescheduled",
): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { id } = flags;
    const queue = await chooseQueue(cluster, topic, flags);
    if (flags.group !== undefined) await checkGroupExists(cluster, queue);
    const { what, fields } = await subjectOf(cluster, queue, id);
    if (!(await rescheduleJob(cluster, queue, id, due))) {
      throw (await wrongStateError(cluster, queue, id, "dead")) ?? notDelayed(queue, id);
    }
    const dueAtMs = due.atMs ?? nodeClock.nowMs() + due.delayMs;
    const when = result === "promoted" ? "now" : `at ${formatTime(dueAtMs)}`;
    printOutcome(output, flags, `${what} is due ${when}`, { ...fields, dueAtMs, result });
    return 0;
  });
}

/** `chronik queues cancel`. */
export function cancelJobCommand(topic: string, flags: JobFlags & ConfirmFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { id, dryRun, yes } = flags;
    const queue = await chooseQueue(cluster, topic, flags);
    if (flags.group !== undefined) await checkGroupExists(cluster, queue);
    const { what, fields } = await subjectOf(cluster, queue, id);
    // Without a preview, the command needs no permission to read jobs.
    if (dryRun || !yes) {
      const job = await findJob(cluster, queue, id, { states: ["delayed"] });
      if (job === null) throw notDelayed(queue, id, REMOVE_ADVICE);
      preview(job, flags, output);
    }
    if (dryRun) {
      printOutcome(output, flags, [`would cancel ${what}`, DRY_RUN], { ...fields, result: "wouldCancel" });
      return 0;
    }
    await confirm(`Cancel ${what}?`, flags);
    if (!(await cancelJob(cluster, queue, id))) throw notDelayed(queue, id, REMOVE_ADVICE);
    printOutcome(output, flags, `canceled ${what}`, { ...fields, result: "canceled" });
    return 0;
  });
}

/** `chronik queues discard`. */
export async function discardCommand(topic: string, flags: DiscardFlags, output: Output): Promise<number> {
  const { id, all } = flags;
  if (id === undefined && !all) throw new UsageError("choose the dead letters to discard with --id or --all");
  return withCluster(flags, async (cluster) => {
    const queue = await chooseQueue(cluster, topic, flags);
    const only = id === undefined ? null : await findJob(cluster, queue, id, { states: ["dead"] });
    if (id !== undefined && only === null) {
      throw new ClientError("REFUSED", `${nameOf(queue)} has no dead letter or dead job with the id ${id}`);
    }
    const found = only === null ? await countDeadLetters(cluster, topic, queue.group) : { count: 1, isEstimate: false };
    const { count } = found;
    if (count === 0 && !found.missingPartitions) await checkGroupExists(cluster, queue);
    const letters = only === null ? counted(count, "dead letter") : `dead letter ${only.deadLetterId}`;
    const what = `${letters} of ${nameOf(queue)}`;
    if (only !== null) preview(only, flags, output);
    if (flags.dryRun) {
      printOutcome(output, flags, [`would discard ${what}`, DRY_RUN], {
        ...queue,
        count,
        ...mergeMissing(found),
        result: "wouldDiscard",
      });
      return reportMissing(output, "would skip the dead letters", found);
    }
    if (count > 0) await confirm(`Discard ${what}?`, flags);
    // Jobs may have failed while the question was open. The user has confirmed only this many.
    const selection =
      only === null ? ({ all: true, limit: count } as const) : { id: only.deadLetterId!, timeMs: only.time };
    // Even with none to discard, this lets retention pass the dead letters of other queues in a shared topic.
    const result = await discardDeadLetters(cluster, queue, selection);
    const { discarded } = result;
    const missing = mergeMissing(found, result);
    const line = `discarded ${counted(discarded, "dead letter")} of ${nameOf(queue)}`;
    printOutcome(output, flags, line, { ...queue, count, discarded, ...missing, result: "discarded" });
    return reportMissing(output, "dead letters may remain because", missing);
  });
}

function notDelayed(queue: QueueName, id: string, advice = ""): ClientError {
  const problem = `${nameOf(queue)} has no job ${id} that is delayed or waits for a retry`;
  return new ClientError("REFUSED", `${problem}; it may have become due, or have been canceled${advice}`);
}
