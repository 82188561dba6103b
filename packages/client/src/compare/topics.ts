/** Compares which topics exist, and their partition counts. */
import { counted } from "@chronik/common";
import type { Cluster } from "../cluster.ts";
import { scheduleTopicOf } from "../queues/names.ts";
import { readScheduler } from "../queues/schedules.ts";
import { type Both, mapBoth, onSide, opposite, type PartReport, SIDES, type Side } from "./comparison.ts";
import { forEachConcurrently } from "./concurrently.ts";

const SCHEDULE_SUFFIX = scheduleTopicOf("");

export async function compareTopics(
  clusters: Both<Cluster>,
  partitionCounts: Both<ReadonlyMap<string, number>>,
  report: PartReport,
): Promise<void> {
  const values = mapBoth(
    partitionCounts,
    (own) => new Map(own.entries().map(([name, count]) => [`topic ${name}`, counted(count, "partition")])),
  );
  for (const side of SIDES) {
    const lacking = [...partitionCounts[side].keys()].filter((name) => !partitionCounts[opposite(side)].has(name));
    await forEachConcurrently(
      lacking.filter((name) => name.endsWith(SCHEDULE_SUFFIX)),
      async (name) => {
        const subject = `topic ${name}`;
        const isReported = await report.attempt(subject, () => reportScheduleTopic(clusters[side], side, name, report));
        if (isReported) values[side].delete(subject);
      },
    );
  }
  report.compareValues(values);
}

/**
 * Reports a schedule topic that only one cluster has, or returns false if it is an ordinary topic. A mirror leaves
 * schedule topics out, and a queue creates its own when it is used, so only pending jobs and schedules are a difference.
 */
async function reportScheduleTopic(cluster: Cluster, side: Side, name: string, report: PartReport): Promise<boolean> {
  const scheduler = await onSide(side, readScheduler(cluster, name.slice(0, -SCHEDULE_SUFFIX.length), ""));
  if (scheduler === null) return false;
  const { delayedCount, schedules, hasMoreSchedules } = scheduler;
  const [subject, where] = [`topic ${name}`, `only in the ${side} cluster`];
  if (delayedCount === 0 && schedules.length === 0) {
    report.addNote(subject, `${where}, but it has no delayed jobs or schedules`);
  } else {
    const repeating = `${hasMoreSchedules ? "more than " : ""}${counted(schedules.length, "schedule")}`;
    report.addDifference(subject, `${where}, with ${counted(delayedCount, "delayed job")} and ${repeating}`);
  }
  return true;
}
