import type { BrokerNode } from "@chronik/broker";
import type { DurationHistogram } from "@chronik/broker/internal";
import { type AnyApi, fetch, produce } from "@chronik/kafka-protocol";

/** Request latencies. Undefined if there were no requests. */
export interface Latencies {
  readonly produceP50Ms?: number | undefined;
  readonly produceP99Ms?: number | undefined;
  /** Excludes the time that fetches wait for new records. */
  readonly fetchP50Ms?: number | undefined;
  readonly fetchP99Ms?: number | undefined;
}

/** The broker's request meter, which also feeds the metrics. */
type Meter = BrokerNode["metrics"]["requests"];

/** Computes request latencies per sampling interval from the change in the metrics histograms. */
export class RequestLatencies {
  readonly #produce = new Interval(produce);
  readonly #fetch = new Interval(fetch);

  /** @param meter Undefined while there is no broker. */
  sample(meter: Meter | undefined): Latencies {
    const [produceP50Ms, produceP99Ms] = this.#produce.sample(meter);
    const [fetchP50Ms, fetchP99Ms] = this.#fetch.sample(meter);
    return { produceP50Ms, produceP99Ms, fetchP50Ms, fetchP99Ms };
  }
}

class Interval {
  readonly #api: AnyApi;
  /** A new broker in the same process has new histograms. */
  #histogram: DurationHistogram | undefined;
  #counts: ReturnType<DurationHistogram["counts"]> | undefined;

  constructor(api: AnyApi) {
    this.#api = api;
  }

  sample(meter: Meter | undefined): readonly (number | undefined)[] {
    const histogram = meter?.of(this.#api)?.latencies;
    if (histogram === undefined) return [];
    const before = histogram === this.#histogram ? this.#counts : undefined;
    this.#histogram = histogram;
    this.#counts = histogram.counts();
    return [0.5, 0.99].map((share) => histogram.quantileSince(before, share));
  }
}
