import type { MetricSource } from "../metrics/metric.ts";

/** Reads a source's current values, keyed by name and labels as in `name{label="value"}`. */
export function readMetrics(source: MetricSource): ReadonlyMap<string, number> {
  for (const _ of source.prepare());
  const values = new Map<string, number>();
  for (const { name, labels: named = [], samples } of source.metrics) {
    for (const { suffix = "", labels, value } of samples()) {
      const unnamed = Object.keys(labels).filter((label) => label !== "le" && !named.includes(label));
      if (unnamed.length > 0) throw new Error(`${name} does not declare its labels ${unnamed}`);
      const inner = Object.entries(labels).map(([label, text]) => `${label}="${text}"`);
      const key = `${name}${suffix}${inner.length === 0 ? "" : `{${inner}}`}`;
      if (values.has(key)) throw new Error(`two samples of ${key}`);
      values.set(key, value);
    }
  }
  return values;
}
