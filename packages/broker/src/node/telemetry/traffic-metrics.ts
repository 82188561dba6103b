import type { Metric, TopicTraffics, TrafficCount } from "../../metrics/index.ts";

const COUNTERS: readonly (readonly [name: string, help: string, count: TrafficCount])[] = [
  ["messagesin", "Records written by producers", "recordsIn"],
  ["bytesin", "Bytes of record batches written by producers", "bytesIn"],
  ["bytesout", "Bytes of record batches sent to consumers", "bytesOut"],
  ["totalproducerequests", "Record batches received from producers", "produced"],
  ["failedproducerequests", "Record batches that could not be appended", "produceFailures"],
  ["totalfetchrequests", "Partition reads by consumers", "fetched"],
  ["failedfetchrequests", "Partition reads by consumers that failed", "fetchFailures"],
];

const NO_LABELS = {};

/** Kafka's topic metrics. As with the JMX exporter, the sample without a `topic` label is the total. */
export function trafficMetrics(traffics: TopicTraffics): readonly Metric[] {
  return COUNTERS.map(([name, help, count]) => ({
    name: `kafka_server_brokertopicmetrics_${name}_total`,
    type: "counter",
    labels: ["topic"],
    help,
    *samples() {
      yield { labels: NO_LABELS, value: traffics.sum(count) };
      for (const traffic of traffics.all()) yield { labels: { topic: traffic.topic }, value: traffic[count] };
    },
  }));
}
