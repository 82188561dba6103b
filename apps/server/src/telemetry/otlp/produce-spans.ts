import { performance } from "node:perf_hooks";
import type { ProduceTrace, TracedBatch } from "@chronik/broker";
import { type Attributes, ROOT_CONTEXT, SpanKind, SpanStatusCode, type Tracer, trace } from "@opentelemetry/api";

/**
 * Emits a span for the request, with child spans for each batch: `append`, `sync` (to this node's disk) and `replicate`
 * (to the disks of all in-sync replicas).
 */
export function sendProduceSpans(tracer: Tracer, { clientId, acks, beganMs, answeredMs, batches }: ProduceTrace): void {
  const attributes: Attributes = {
    "messaging.system": "kafka",
    "messaging.operation.name": "produce",
    "chronik.acks": acks,
    ...(clientId !== null && { "messaging.client.id": clientId }),
  };
  const request = tracer.startSpan(
    "Produce",
    { kind: SpanKind.SERVER, startTime: sinceEpoch(beganMs), attributes },
    ROOT_CONTEXT,
  );
  const parent = trace.setSpan(ROOT_CONTEXT, request);
  const step = (name: string, batch: TracedBatch, fromMs: number, toMs: number | null) => {
    const span = tracer.startSpan(name, { startTime: sinceEpoch(fromMs), attributes: attributesOf(batch) }, parent);
    if (toMs === null) span.setStatus({ code: SpanStatusCode.ERROR, message: "failed or timed out" });
    span.end(sinceEpoch(toMs ?? fromMs));
  };
  if (request.isRecording()) {
    for (const batch of batches) {
      step("append", batch, beganMs, batch.appendedMs);
      step("sync", batch, batch.appendedMs, batch.durableMs);
      step("replicate", batch, batch.appendedMs, batch.replicatedMs);
    }
  }
  request.end(sinceEpoch(answeredMs));
}

function attributesOf({ topic, partition, recordCount, sizeBytes }: TracedBatch): Attributes {
  return {
    "messaging.destination.name": topic,
    "messaging.destination.partition.id": String(partition),
    "messaging.batch.message_count": recordCount,
    "messaging.message.body.size": sizeBytes,
  };
}

/** The broker's clock counts from the start of the process. */
function sinceEpoch(monotonicMs: number): number {
  return performance.timeOrigin + monotonicMs;
}
