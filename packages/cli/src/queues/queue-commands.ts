import {
  ClientError,
  findQueues,
  listSchedules,
  type QueueCounts,
  type QueueName,
  queueCounts,
  type Schedule,
} from "@chronik/client";
import { Failures } from "../failures.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, formatTime, printTable, table } from "../table.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { chooseQueue, nameOf, type QueueFlags } from "./choose-queue.ts";

const COUNT_COLUMNS: Columns<QueueCounts> = {
  WAITING: ({ waiting }) => waiting,
  ACTIVE: ({ active }) => active ?? "-",
  DELAYED: ({ delayed }) => delayed ?? "-",
  DEAD: ({ dead }) => dead ?? "-",
};

const SCHEDULE_COLUMNS: Columns<Schedule> = {
  SCHEDULE: ({ id }) => id,
  REPEATS: ({ cron, timezone, everyMs }) => (cron === null ? `every ${everyMs} ms` : `${cron} (${timezone})`),
  NEXT: ({ nextAtMs }) => formatTime(nextAtMs),
};

/** `chronik queues list`. */
export function listQueues(flags: CommandFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const rows: (QueueName & QueueCounts)[] = [];
    const failures = new Failures();
    for (const queue of await findQueues(cluster)) {
      try {
        rows.push({ ...queue, ...(await queueCounts(cluster, queue.topic, queue.group)) });
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        failures.add(error);
      }
    }
    printTable(output, flags, rows, { TOPIC: ({ topic }) => topic, GROUP: ({ group }) => group, ...COUNT_COLUMNS });
    failures.end();
    return 0;
  });
}

/** `chronik queues describe`. */
export function describeQueue(topic: string, flags: QueueFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const queue = await chooseQueue(cluster, topic, flags);
    const counts = await queueCounts(cluster, topic, queue.group);
    // The schedules are unavailable for the same reasons as the number of delayed jobs.
    const schedules = counts.delayed === null ? null : await listSchedules(cluster, topic);
    const lines = [nameOf(queue), ...table([counts], COUNT_COLUMNS)];
    if (schedules?.length) lines.push("", ...table(schedules, SCHEDULE_COLUMNS));
    if (Object.values(counts).includes(null)) {
      lines.push("", "A count is - if the cluster does not report it, or if you lack a permission for it.");
    }
    printOutcome(output, flags, lines, { ...queue, ...counts, schedules });
    return 0;
  });
}
