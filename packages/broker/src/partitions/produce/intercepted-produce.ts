import { produce, type RequestOf } from "@chronik/kafka-protocol";
import type { InterceptedRequest, InterceptRequest } from "../../ports.ts";
import { type RecentRejections, readSequence } from "./recent-rejections.ts";

/** Wraps an interceptor, so that the batches of a Produce request that it fails without handling count as rejected. */
export function withRejectionTracking(intercept: InterceptRequest, rejections: RecentRejections): InterceptRequest {
  return (request) => {
    if (request.api.key !== produce.key) return intercept(request);
    let isHandled = false;
    intercept({
      ...request,
      handle(callback) {
        isHandled = true;
        request.handle(callback);
      },
      respond(response) {
        if (!isHandled) noteBatches(request, rejections);
        request.respond(response);
      },
    });
  };
}

function noteBatches(request: InterceptedRequest, rejections: RecentRejections): void {
  for (const { name, topicId, partitionData } of (request.body as RequestOf<typeof produce>).topicData) {
    const topic = name || request.topicName(topicId);
    for (const { index, records } of partitionData) rejections.noteRejected(topic, index, readSequence(records));
  }
}
