import type { Metric, MetricSource } from "@chronik/broker";
import type { Attributes, BatchObservableResult } from "@opentelemetry/api";
import { refreshSource } from "../refresh-source.ts";
import type { ObservingMeter } from "./current-series.ts";

/** Number of preparation steps per event loop turn. */
const PIECES_PER_TURN = 20;

/**
 * Exports the metrics of `/metrics` through an OpenTelemetry meter, under the same names. Omits histograms, which the
 * SDK must record value by value, and per-partition metrics, which would make exports very large.
 */
export function observeMetrics(source: MetricSource, meter: ObservingMeter): void {
  const observed = source.metrics.filter(isObserved).map((metric) => {
    const { name, help: description, type } = metric;
    const options = { description, unit: unitOf(name) };
    const observable =
      type === "counter" ? meter.createObservableCounter(name, options) : meter.createObservableGauge(name, options);
    // The SDK has no summaries, so their quantiles are a gauge and their count is a counter.
    const count = type === "summary" ? meter.createObservableCounter(`${name}_count`, { description }) : observable;
    return { metric, observable, count };
  });
  const observe = async (result: BatchObservableResult<Attributes>): Promise<void> => {
    await refreshSource(source);
    let pieces = 0;
    for (const _ of source.prepare()) {
      if (++pieces % PIECES_PER_TURN === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    for (const { metric, observable, count } of observed) {
      for (const { suffix, labels, value } of metric.samples()) {
        result.observe(suffix === "_count" ? count : observable, value, labels);
      }
    }
  };
  meter.addBatchObservableCallback(observe, [
    ...new Set(observed.flatMap(({ observable, count }) => [observable, count])),
  ]);
}

/** Returns the UCUM unit that a name ends with. Prometheus would append any other unit to the name. */
function unitOf(name: string): string {
  if (/_seconds(_total)?$/.test(name)) return "s";
  return /_bytes(_total)?$/.test(name) ? "By" : "";
}

function isObserved({ type, isLarge }: Metric): boolean {
  return type !== "histogram" && isLarge !== true;
}
