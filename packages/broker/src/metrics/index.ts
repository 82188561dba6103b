/** Request counters and metric types. */

export { isFetchApi } from "./fetch-apis.ts";
export { counter, gauge, type Metric, type MetricSource, type Sample } from "./metric.ts";
export { type ApiMeter, RequestMeter } from "./request-meter.ts";
export { TopicTraffic, TopicTraffics, type TrafficCount } from "./topic-traffic.ts";
