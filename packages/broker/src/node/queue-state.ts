import type { ListOffsetsRequest, listOffsets, ResponseInputOf } from "@chronik/kafka-protocol";
import type { MetadataImage } from "../metadata/index.ts";
import { type ElementOf, type Handler, handler } from "../requests/index.ts";
import type { ShareDelivery } from "../share/index.ts";

type Response = ResponseInputOf<typeof listOffsets>;
type PartitionResponse = ElementOf<ElementOf<Response["topics"]>["partitions"]>;
type QueueQuery = NonNullable<ListOffsetsRequest["queueQuery"]>;

export interface QueueStateSources {
  image(): MetadataImage;
  readonly delivery: Pick<ShareDelivery, "findPartition">;
}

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

function addQueueState(response: Response, query: QueueQuery, { image, delivery }: QueueStateSources): Response {
  const { shareGroupId: groupId } = query;
  const topics = response.topics?.map(({ name = "", partitions = [] }) => {
    const topicId = image().topicIdByName.get(name);
    const addState = (found: PartitionResponse): PartitionResponse => {
      if (found.errorCode || topicId === undefined) return found;
      const partition = found.partitionIndex ?? 0;
      const acquiredRecords =
        groupId === null ? -1 : (delivery.findPartition({ groupId, topicId, partition })?.inFlightCount ?? 0);
      return { ...found, queueState: { acquiredRecords } };
    };
    return { name, partitions: partitions.map(addState) };
  });
  return { ...response, ...(topics && { topics }) };
}
