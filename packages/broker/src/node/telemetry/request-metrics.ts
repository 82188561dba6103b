import { errorInfo, fetch } from "@chronik/kafka-protocol";
import type { ApiMeter, Metric, RequestMeter, Sample } from "../../metrics/index.ts";

/** Labeled as the JMX exporter labels Kafka's percentiles. */
const QUANTILES: readonly (readonly [label: string, share: number])[] = [
  ["0.50", 0.5],
  ["0.75", 0.75],
  ["0.95", 0.95],
  ["0.98", 0.98],
  ["0.99", 0.99],
  ["0.999", 0.999],
];

/** Kafka counts consumer fetches under both names. Followers here do not use Fetch. */
function namesOf({ api }: ApiMeter): readonly string[] {
  return api === fetch ? [api.name, "FetchConsumer"] : [api.name];
}

/** Kafka's metrics of requests, and histograms that can be summed over nodes. */
export function requestMetrics(meter: RequestMeter): readonly Metric[] {
  const ofEach = (read: (api: ApiMeter, request: string) => Iterable<Sample>): Metric["samples"] =>
    function* () {
      for (const api of meter.apis()) for (const name of namesOf(api)) yield* read(api, name);
    };
  return [
    {
      name: "kafka_network_requestmetrics_requests_total",
      type: "counter",
      help: "Completed client requests, by API and version",
      labels: ["request", "version"],
      samples: ofEach(function* ({ requests }, request) {
        for (const [version, value] of requests.entries()) if (value > 0) yield { labels: { request, version }, value };
      }),
    },
    {
      name: "kafka_network_requestmetrics_errors_total",
      type: "counter",
      help: "Error codes in responses, including NONE; a response may have one per partition",
      labels: ["request", "error"],
      samples: ofEach(function* (api, request) {
        for (const { code, count: value } of api.errors()) {
          yield { labels: { request, error: errorInfo(code)?.name ?? String(code) }, value };
        }
      }),
    },
    {
      name: "kafka_network_requestmetrics_totaltimems",
      type: "summary",
      help: "Request duration in milliseconds, over the most recent minutes that had requests",
      labels: ["request", "quantile"],
      samples: ofEach(function* ({ times }, request) {
        for (const [quantile, share] of QUANTILES) {
          yield { labels: { request, quantile }, value: times.quantile(share) ?? Number.NaN };
        }
        yield { suffix: "_count", labels: { request }, value: times.count };
      }),
    },
    {
      name: "chronik_request_duration_seconds",
      type: "histogram",
      help: "Request duration in seconds",
      labels: ["request"],
      *samples() {
        for (const { api, times } of meter.apis()) yield* times.samples({ request: api.name });
      },
    },
    ...throttleMetrics(meter),
  ];
}

function throttleMetrics(meter: RequestMeter): readonly Metric[] {
  return [
    {
      name: "chronik_throttled_requests_total",
      type: "counter",
      help: "Requests throttled by a quota",
      labels: ["request"],
      *samples() {
        for (const { api, throttled } of meter.apis()) yield { labels: { request: api.name }, value: throttled };
      },
    },
    {
      name: "chronik_throttle_seconds_total",
      type: "counter",
      help: "Total time for which quotas throttled clients, in seconds",
      labels: ["request"],
      *samples() {
        for (const { api, throttledMs } of meter.apis()) {
          yield { labels: { request: api.name }, value: throttledMs / 1000 };
        }
      },
    },
  ];
}
