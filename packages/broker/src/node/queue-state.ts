import type { ListOffsetsRequest, listOffsets, ResponseInputOf } from "@chronik/kafka-protocol";
import type { MetadataImage } from "../metadata/index.ts";
import { type ElementOf, type Handler, handler } from "../requests/index.ts";
import type { RepeatingJob, Scheduler } from "../schedule/index.ts";
import type { ShareDelivery } from "../share/index.ts";

type Response = ResponseInputOf<typeof listOffsets>;
type PartitionResponse = ElementOf<ElementOf<Response["topics"]>["partitions"]>;
type SchedulerState = NonNullable<NonNullable<PartitionResponse["queueState"]>["scheduler"]>;
type QueueQuery = NonNullable<ListOffsetsRequest["queueQuery"]>;

export interface QueueStateSources {
  image(): MetadataImage;
  readonly delivery: Pick<ShareDelivery, "findPartition">;
  readonly scheduler: Pick<Scheduler, "summaries" | "schedules">;
}

const SCHEDULES_PER_PAGE = 1000;

/** Wraps the ListOffsets handler. If a request has `queueQuery`, every partition without an error gets `queueState`. */
export function withQueueState(
  inner: Handler<typeof listOffsets>,
  sources: QueueStateSources,
): Handler<typeof listOffsets> {
  return handler(inner.api, (request, context, respond) => {
    const { queueQuery } = request;
    if (queueQuery === null) return inner.handle(request, context, respond);
    inner.handle(request, context, (response) => respond(response && addQueueState(response, queueQuery, sources)));
  });
}

function addQueueState(response: Response, query: QueueQuery, sources: QueueStateSources): Response {
  const { shareGroupId: groupId } = query;
  const summaries = new Map(sources.scheduler.summaries().map((summary) => [summary.topic, summary]));
  // Only one topic gets schedules, which bounds the size of the response and the time to sort them.
  const pagedTopic = response.topics?.find(({ name = "" }) => summaries.has(name));
  const topics = response.topics?.map((topic) => {
    const { name = "", partitions = [] } = topic;
    const topicId = sources.image().topicIdByName.get(name);
    const summary = summaries.get(name);
    const addState = (found: PartitionResponse): PartitionResponse => {
      if (found.errorCode || topicId === undefined) return found;
      const partition = found.partitionIndex ?? 0;
      const acquiredRecords =
        groupId === null ? -1 : (sources.delivery.findPartition({ groupId, topicId, partition })?.inFlightCount ?? 0);
      if (summary === undefined) return { ...found, queueState: { acquiredRecords } };
      const after = topic === pagedTopic ? query.schedulesAfter : null;
      const page = after === null ? {} : pageOf(sources.scheduler.schedules(name), after);
      const scheduler = { isLoaded: summary.isLoaded, delayedCount: summary.delayedCount, ...page };
      return { ...found, queueState: { acquiredRecords, scheduler } };
    };
    return { name, partitions: partitions.map(addState) };
  });
  return { ...response, ...(topics && { topics }) };
}

function pageOf(all: readonly RepeatingJob[], after: string): Pick<SchedulerState, "schedules" | "hasMoreSchedules"> {
  const later = all.filter(({ id }) => id > after).sort((a, b) => (a.id < b.id ? -1 : 1));
  const schedules = later.slice(0, SCHEDULES_PER_PAGE).map(({ id, cron, timezone, everyMs, nextAtMs }) => {
    return { id, cron, timezone, everyMs: everyMs ?? -1, nextAtMs };
  });
  return { schedules, hasMoreSchedules: later.length > schedules.length };
}
