import type { MetricSource } from "@chronik/broker";
import { counter, gauge } from "@chronik/broker/internal";
import { within } from "@chronik/client";

export interface RegistryCounts {
  readonly connections: number;
  /** The number of responses by HTTP status. */
  readonly responses: readonly (readonly [status: number, count: number])[];
}

export interface RegistryMetricsSource {
  /** Rejects if the registry's thread is not running. */
  counts(): Promise<RegistryCounts>;
  readonly restarts: number;
  readonly failedAuthentications: number;
}

/** A scrape does not wait longer for a busy registry; it then reports the previous values. */
const WAIT_MS_MAX = 250;

/** @param registry Returns undefined if the registry is off, in which case the metrics have no samples. */
export function registryMetrics(
  registry: () => RegistryMetricsSource | undefined,
): Required<Pick<MetricSource, "metrics" | "ask">> {
  let latest: RegistryCounts | undefined;
  return {
    metrics: [
      {
        name: "chronik_schema_registry_responses_total",
        type: "counter",
        help: "Number of responses of the schema registry, by HTTP status",
        labels: ["status"],
        samples: () => latest?.responses.map(([status, value]) => ({ labels: { status }, value })) ?? [],
      },
      gauge(
        "chronik_schema_registry_connections",
        "Number of connections to the schema registry",
        () => latest?.connections,
      ),
      counter(
        "chronik_schema_registry_restarts_total",
        "Number of times that the schema registry's thread failed and was restarted",
        () => registry()?.restarts,
      ),
    ],
    ask(done) {
      const counting = registry()
        ?.counts()
        .catch(() => undefined);
      if (counting === undefined) return done();
      void within(WAIT_MS_MAX, counting).then(
        (counts) => {
          latest = counts;
          done();
        },
        () => done(),
      );
    },
  };
}
