import type { MetricSource } from "@chronik/broker";

export interface RegistryCounts {
  readonly connections: number;
  /** The number of responses by HTTP status. */
  readonly responses: readonly (readonly [status: number, count: number])[];
}

export interface RegistryMetricsSource {
  /** Rejects if the registry's thread is not running. */
  counts(): Promise<RegistryCounts>;
  readonly restarts: number;
}

/** A scrape does not wait longer for a busy registry; it then reports the previous values. */
const WAIT_MS_MAX = 250;

/** @param registry Returns undefined if the registry is off, in which case the metrics have no samples. */
export function registryMetrics(
  registry: () => RegistryMetricsSource | undefined,
): Required<Pick<MetricSource, "metrics" | "ask">> {
  let latest: RegistryCounts | undefined;
  const single = (value: number | undefined) => (value === undefined ? [] : [{ labels: {}, value }]);
  return {
    metrics: [
      {
        name: "chronik_schema_registry_responses_total",
        type: "counter",
        help: "Number of responses of the schema registry, by HTTP status",
        labels: ["status"],
        samples: () => latest?.responses.map(([status, value]) => ({ labels: { status }, value })) ?? [],
      },
      {
        name: "chronik_schema_registry_connections",
        type: "gauge",
        help: "Number of connections to the schema registry",
        samples: () => single(latest?.connections),
      },
      {
        name: "chronik_schema_registry_restarts_total",
        type: "counter",
        help: "Number of times that the schema registry's thread failed and was restarted",
        samples: () => single(registry()?.restarts),
      },
    ],
    ask(done) {
      const counting = registry()?.counts();
      if (counting === undefined) return done();
      let timer: NodeJS.Timeout | undefined;
      const timeout = new Promise<typeof latest>((resolve) => {
        timer = setTimeout(() => resolve(latest), WAIT_MS_MAX);
      });
      void Promise.race([counting.catch(() => undefined), timeout]).then((counts) => {
        clearTimeout(timer);
        latest = counts;
        done();
      });
    },
  };
}
