import {
  type Attributes,
  type BatchObservableCallback,
  type HrTime,
  type Meter,
  type MetricOptions,
  type Observable,
  ValueType,
} from "@opentelemetry/api";
import { millisToHrTime } from "@opentelemetry/core";
import * as metrics from "@opentelemetry/sdk-metrics";

/** The part of a meter that a node uses. */
export type ObservingMeter = Pick<
  Meter,
  "createObservableCounter" | "createObservableGauge" | "addBatchObservableCallback" | "removeBatchObservableCallback"
>;

class Instrument implements Observable {
  readonly descriptor: metrics.MetricDescriptor;
  readonly isCounter: boolean;

  constructor(name: string, isCounter: boolean, { description = "", unit = "" }: MetricOptions = {}) {
    this.descriptor = { name, description, unit, valueType: ValueType.DOUBLE };
    this.isCounter = isCounter;
  }

  addCallback(): never {
    throw new Error("only batch callbacks are supported");
  }

  removeCallback(): never {
    throw new Error("only batch callbacks are supported");
  }
}

interface Observation {
  readonly attributes: Attributes;
  readonly value: number;
}

/** What a reader's last collection saw of a counter's series. */
interface CounterState {
  readonly startTime: HrTime;
  readonly value: number;
}

/**
 * A meter that reports only the series observed in the current collection.
 *
 * The SDK's own meter exports every series that it has ever seen, such as the lag of a deleted group, and counts those
 * series against its limit of 2000 per metric until no new one fits.
 */
export class CurrentSeries implements ObservingMeter {
  readonly #callbacks = new Set<BatchObservableCallback>();

  createObservableCounter(name: string, options?: MetricOptions): Observable {
    return new Instrument(name, true, options);
  }

  createObservableGauge(name: string, options?: MetricOptions): Observable {
    return new Instrument(name, false, options);
  }

  addBatchObservableCallback(callback: BatchObservableCallback): void {
    this.#callbacks.add(callback);
  }

  removeBatchObservableCallback(callback: BatchObservableCallback): void {
    this.#callbacks.delete(callback);
  }

  /** Returns the function that collects for one reader. `temporality` applies to counters. */
  collector(
    temporality: metrics.AggregationTemporality,
  ): () => Promise<{ metrics: metrics.MetricData[]; errors: unknown[] }> {
    const isDelta = temporality === metrics.AggregationTemporality.DELTA;
    let last = { time: millisToHrTime(Date.now()), counters: new Map<string, CounterState>() };
    return async () => {
      const { observed, errors } = await this.#observe();
      const endTime = millisToHrTime(Date.now());
      const counters = new Map<string, CounterState>();
      const count = (name: string, { attributes, value }: Observation): metrics.DataPoint<number> => {
        const key = JSON.stringify([name, attributes]);
        const known = last.counters.get(key);
        // A counter restarts if its subject was deleted and created again.
        const before = known !== undefined && known.value <= value ? known : { startTime: last.time, value: 0 };
        counters.set(key, { startTime: before.startTime, value });
        if (isDelta) return { attributes, startTime: last.time, endTime, value: value - before.value };
        return { attributes, startTime: before.startTime, endTime, value };
      };
      const data = Array.from(observed, ([{ descriptor, isCounter }, observations]): metrics.MetricData => {
        const common = { descriptor, aggregationTemporality: temporality };
        if (isCounter) {
          const dataPoints = observations.map((observation) => count(descriptor.name, observation));
          return { ...common, dataPointType: metrics.DataPointType.SUM, isMonotonic: true, dataPoints };
        }
        const dataPoints = observations.map((observation) => ({ ...observation, startTime: endTime, endTime }));
        return { ...common, dataPointType: metrics.DataPointType.GAUGE, dataPoints };
      });
      // The series of a failed callback still exist, and must not be counted from zero next time.
      last = { time: endTime, counters: errors.length === 0 ? counters : new Map([...last.counters, ...counters]) };
      return { metrics: data, errors };
    };
  }

  async #observe(): Promise<{ observed: ReadonlyMap<Instrument, Observation[]>; errors: unknown[] }> {
    const observed = new Map<Instrument, Observation[]>();
    const observe = (instrument: Observable, value: number, attributes: Attributes = {}) => {
      if (!(instrument instanceof Instrument)) throw new Error("the instrument belongs to another meter");
      observed.getOrInsert(instrument, []).push({ attributes, value });
    };
    const results = await Promise.allSettled(Array.from(this.#callbacks, async (callback) => callback({ observe })));
    return { observed, errors: results.flatMap((result) => (result.status === "rejected" ? [result.reason] : [])) };
  }
}
