import type { Metric } from "../../metrics/index.ts";
import type { ScheduleSummary } from "../../schedule/index.ts";

/** The metrics of the schedule topics that this node leads and has loaded. `topic` is the queue that they deliver to. */
export function scheduleMetrics(summaries: () => readonly ScheduleSummary[]): readonly Metric[] {
  const metric = (name: string, help: string, read: (summary: ScheduleSummary) => number): Metric => ({
    name: `chronik_schedule_${name}`,
    type: name.endsWith("_total") ? "counter" : "gauge",
    help,
    labels: ["topic", "schedule_topic"],
    samples: () =>
      summaries()
        .filter(({ isLoaded }) => isLoaded)
        .map((each) => ({ labels: { topic: each.target, schedule_topic: each.topic }, value: read(each) })),
  });
  return [
    metric("delayed_jobs", "Jobs that wait in a schedule topic", ({ delayedCount }) => delayedCount),
    metric("repeating_jobs", "Schedules in a schedule topic", ({ scheduleCount }) => scheduleCount),
    metric("delivered_jobs_total", "Due jobs that were taken for delivery", ({ deliveredCount }) => deliveredCount),
    metric("lateness_seconds", "Time for which the oldest undelivered job has been due", ({ lateMs }) => lateMs / 1000),
  ];
}
