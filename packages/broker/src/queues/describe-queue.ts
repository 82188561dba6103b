import { errorCodes, type ResponseInputOf } from "@chronik/kafka-protocol";
import { describeQueue } from "@chronik/kafka-protocol/internal";
import { hasQueueDefaults, queueGroups } from "../metadata/index.ts";
import { findLed, findTopic, type PartitionServices } from "../partitions/index.ts";
import { duplicatePartitions, type ElementOf, type Handler, handler } from "../requests/index.ts";
import type { RepeatingJob, Scheduler } from "../schedule/index.ts";
import type { ShareDelivery } from "../share/index.ts";

type PartitionResponse = ElementOf<ElementOf<ResponseInputOf<typeof describeQueue>["topics"]>["partitions"]>;
type SchedulerState = NonNullable<NonNullable<PartitionResponse["state"]>["scheduler"]>;

export interface QueueStateSources {
  readonly delivery: Pick<ShareDelivery, "findPartition">;
  readonly scheduler: Pick<Scheduler, "summaries" | "schedules">;
}

const SCHEDULES_PER_PAGE = 1000;

/**
 * DescribeQueue (a Chronik operation).
 *
 * Behavior: for each partition that this node leads, returns the log start offset, the number of records that the share
 * group has acquired and, for a schedule topic, the state of its scheduler. Only the first schedule topic gets a page
 * of schedules, and a duplicate partition is INVALID_REQUEST, which bounds the response and the time to sort them.
 */
export function describeQueueHandler(
  services: PartitionServices,
  { delivery, scheduler }: QueueStateSources,
): Handler<typeof describeQueue> {
  return handler(describeQueue, ({ topics, shareGroupId: groupId, schedulesAfter }, _context, respond) => {
    const isDuplicate = duplicatePartitions(topics);
    const summaries = new Map(scheduler.summaries().map((summary) => [summary.topic, summary]));
    const pagedTopic = topics.find(({ name }) => summaries.has(name))?.name;

    const describeScheduler = (name: string): SchedulerState | null => {
      const summary = summaries.get(name);
      if (summary === undefined) return null;
      const isPaged = name === pagedTopic && schedulesAfter !== null;
      const page = isPaged ? pageOf(scheduler.schedules(name), schedulesAfter) : {};
      return {
        isLoaded: summary.isLoaded,
        delayedCount: summary.delayedCount,
        lateMs: Math.ceil(summary.lateMs),
        ...page,
      };
    };

    const describePartition = (name: string, partitionIndex: number): PartitionResponse => {
      if (isDuplicate(name, { partitionIndex })) return { partitionIndex, errorCode: errorCodes.INVALID_REQUEST };
      const led = findLed(services, findTopic(services.image(), { name }), { partition: partitionIndex });
      if ("error" in led) return { partitionIndex, errorCode: led.error };
      const { key, startOffset } = led.partition;
      const acquiredRecords = groupId === null ? -1 : (delivery.findPartition({ groupId, ...key })?.inFlightCount ?? 0);
      const topic = services.image().topics.get(key.topicId)!;
      const isQueue = queueGroups(services.image(), topic).length > 0;
      const isUndeclaredGroup = groupId !== null && !hasQueueDefaults(services.image(), topic, groupId);
      const state = { acquiredRecords, scheduler: describeScheduler(name) };
      return {
        partitionIndex,
        errorCode: errorCodes.NONE,
        logStartOffset: startOffset,
        state,
        isQueue,
        isUndeclaredGroup,
      };
    };

    respond({
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => describePartition(name, partitionIndex)),
      })),
    });
  });
}

function pageOf(all: readonly RepeatingJob[], after: string): Pick<SchedulerState, "schedules" | "hasMoreSchedules"> {
  const later = all.filter(({ id }) => id > after).sort((a, b) => (a.id < b.id ? -1 : 1));
  const schedules = later.slice(0, SCHEDULES_PER_PAGE).map(({ id, cron, timezone, everyMs, nextAtMs }) => {
    return { id, cron, timezone, everyMs: everyMs ?? -1, nextAtMs };
  });
  return { schedules, hasMoreSchedules: later.length > schedules.length };
}
