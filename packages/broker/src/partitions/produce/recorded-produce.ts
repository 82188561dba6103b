import { errorCodes } from "@chronik/kafka-protocol";
import type { Clock, ProduceTrace, ProduceTracer, RequestContext, TracedBatch } from "../../ports.ts";
import type { Mutable } from "../../requests/index.ts";
import type { LeaderBatch } from "../replica/log/replica-state.ts";
import type { Partition } from "../replica/partition.ts";

/** Only this many batches of a request are traced. */
const BATCHES_MAX = 16;
/** Steps that take longer are reported as unfinished. */
const TIMEOUT_MS = 30_000;

/** Records the timing of one Produce request and reports it after the last step. */
export class RecordedProduce {
  readonly #tracer: ProduceTracer;
  readonly #clock: Clock;
  readonly #trace: Mutable<ProduceTrace> & { readonly batches: TracedBatch[] };
  /** Number of unfinished steps: the response, and two per traced batch. */
  #open = 1;

  constructor(
    tracer: ProduceTracer,
    clock: Clock,
    { acks }: { readonly acks: number },
    { clientId }: Pick<RequestContext, "clientId">,
  ) {
    this.#tracer = tracer;
    this.#clock = clock;
    const beganMs = clock.monotonicMs();
    this.#trace = { clientId, acks, beganMs, answeredMs: beganMs, batches: [] };
  }

  /** Wraps `respond` to record when it is called. */
  noting<Response>(respond: (response: Response) => void): (response: Response) => void {
    return (response) => {
      this.#trace.answeredMs = this.#clock.monotonicMs();
      respond(response);
      this.#end();
    };
  }

  appended(partition: Partition, { recordCount, bytes }: LeaderBatch, endOffset: number): void {
    if (this.#trace.batches.length === BATCHES_MAX) return;
    const appendedMs = this.#clock.monotonicMs();
    const batch: Mutable<TracedBatch> = {
      topic: partition.topic,
      partition: partition.key.partition,
      recordCount,
      sizeBytes: bytes.byteLength,
      appendedMs,
      durableMs: null,
      replicatedMs: null,
    };
    this.#trace.batches.push(batch);
    this.#open += 2;
    const noting = (step: "durableMs" | "replicatedMs") => (error: number) => {
      if (error === errorCodes.NONE) batch[step] = this.#clock.monotonicMs();
      this.#end();
    };
    partition.watch(endOffset, appendedMs + TIMEOUT_MS, {
      durable: noting("durableMs"),
      committed: noting("replicatedMs"),
    });
  }

  #end(): void {
    if (--this.#open === 0) this.#tracer.traced(this.#trace);
  }
}
