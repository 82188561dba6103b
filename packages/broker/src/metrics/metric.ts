/** One value of a metric, with its labels. */
export interface Sample {
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
  /** Appended to the metric name for the parts of a histogram, and for the count of a summary. */
  readonly suffix?: "_bucket" | "_sum" | "_count";
}

/** A named metric. */
export interface Metric {
  readonly name: string;
  readonly type: "counter" | "gauge" | "histogram" | "summary";
  /** A short description, without a final period. */
  readonly help: string;
  /** The label names of its samples. Default: none. */
  readonly labels?: readonly string[];
  /** Whether there may be a sample per partition. */
  readonly isLarge?: boolean;
  /** Values are read lazily during iteration, which may span several event loop turns. */
  samples(): Iterable<Sample>;
}

/** Metrics that are read together. */
export interface MetricSource {
  /** Fixed for the lifetime of the process, whether or not they have samples. */
  readonly metrics: readonly Metric[];
  /**
   * Call first, to fetch slow data such as values from other nodes. Calls `done` once within about a second, unless the
   * node has stopped.
   */
  ask?(done: () => void): void;
  /** Call before reading samples, to compute shared values incrementally. The caller may yield between steps. */
  prepare(): Iterable<void>;
}

const NO_LABELS = {};

/** A metric with a single value. If `read` returns undefined, it has no sample. */
export function single(type: "counter" | "gauge", name: string, help: string, read: () => number | undefined): Metric {
  return {
    name,
    type,
    help,
    *samples() {
      const value = read();
      if (value !== undefined) yield { labels: NO_LABELS, value };
    },
  };
}

export function gauge(name: string, help: string, read: () => number | undefined): Metric {
  return single("gauge", name, help, read);
}

export function counter(name: string, help: string, read: () => number | undefined): Metric {
  return single("counter", name, help, read);
}
