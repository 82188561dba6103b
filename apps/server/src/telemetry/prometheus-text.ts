import type { Metric, MetricSource, Sample } from "@chronik/broker";

export const PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

/**
 * Yields metrics in the Prometheus text format, line by line. Values are read lazily, so the caller can yield to the
 * event loop between lines. Empty strings are additional yield points.
 */
export function* prometheusText(sources: readonly MetricSource[]): Iterable<string> {
  for (const source of sources) {
    for (const _ of source.prepare()) yield "";
    for (const metric of source.metrics) {
      yield headOf(metric);
      for (const sample of metric.samples()) yield lineOf(metric.name, sample);
    }
  }
}

function headOf({ name, type, help }: Metric): string {
  return `# HELP ${name} ${help.replace(/\\/g, "\\\\").replace(/\n/g, "\\n")}\n# TYPE ${name} ${type}\n`;
}

function lineOf(name: string, { suffix, labels, value }: Sample): string {
  let inner = "";
  for (const label in labels) {
    const text = labels[label]!;
    inner += `${inner === "" ? "" : ","}${label}="${typeof text === "number" ? text : escaped(text)}"`;
  }
  return `${name}${suffix ?? ""}${inner === "" ? "" : `{${inner}}`} ${numberText(value)}\n`;
}

/** Fast path: most values need no escaping. */
function escaped(text: string): string {
  return /[\\"\n]/.test(text) ? text.replace(/[\\"]/g, "\\$&").replace(/\n/g, "\\n") : text;
}

function numberText(value: number): string {
  if (Number.isFinite(value)) return String(value);
  if (Number.isNaN(value)) return "NaN";
  return value > 0 ? "+Inf" : "-Inf";
}
