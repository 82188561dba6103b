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
    const observable =
      type === "counter"
        ? meter.createObservableCounter(name, { description })
        : meter.createObservableGauge(name, { description });
    return { metric, observable };
  });
  const observe = async (result: BatchObservableResult<Attributes>): Promise<void> => {
    await refreshSource(source);
    let pieces = 0;
    for (const _ of source.prepare()) {
      if (++pieces % PIECES_PER_TURN === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    for (const { metric, observable } of observed) {
      for (const { labels, value } of metric.samples()) result.observe(observable, value, labels);
    }
  };
  meter.addBatchObservableCallback(
    observe,
    observed.map(({ observable }) => observable),
  );
}

function isObserved({ type, isLarge }: Metric): boolean {
  return type !== "histogram" && isLarge !== true;
}
