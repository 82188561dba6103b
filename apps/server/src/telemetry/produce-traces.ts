import type { ProduceTrace, ProduceTracer } from "@chronik/broker";

/** Maximum number of traced requests per second. The OpenTelemetry sampler chooses among them. */
const TRACES_PER_SECOND_MAX = 100;
const REFILL_MS = 100;

/** Selects the produce requests to trace. Selects none until {@link start}. */
export class ProduceTraces implements ProduceTracer {
  #left = 0;
  #send: ((trace: ProduceTrace) => void) | null = null;
  #timer: NodeJS.Timeout | undefined;

  wants(): boolean {
    return this.#left > 0 && this.#left-- > 0;
  }

  traced(trace: ProduceTrace): void {
    this.#send?.(trace);
  }

  start(send: (trace: ProduceTrace) => void): void {
    this.#send = send;
    const refill = () => {
      this.#left = (TRACES_PER_SECOND_MAX * REFILL_MS) / 1000;
    };
    refill();
    this.#timer = setInterval(refill, REFILL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#left = 0;
  }
}
