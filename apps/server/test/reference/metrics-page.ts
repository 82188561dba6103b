import type { Metric } from "@chronik/broker";
import { GENERATED, page, wrap } from "./markdown.ts";

/** The sections of the page. A metric belongs to the first one that matches its name. */
const SECTIONS: Readonly<Record<string, RegExp>> = {
  "Health and the controller": /^chronik_(health|quorum)_|^kafka_controller_/,
  Traffic: /^kafka_server_brokertopicmetrics_(?!replication)/,
  "Requests and connections":
    /^kafka_network_requestmetrics_|_socket_server_|^chronik_(request|throttle|certificate|http)/,
  "Topics and partitions": /^kafka_(broker|topic_)/,
  Transactions: /^chronik_transactions_|_laststableoffsetlag$/,
  "Consumer groups": /^kafka_consumergroup_/,
  "Share groups and queues": /^chronik_(share|schedule)_/,
  Replication: /replica|^chronik_peer_/,
  "Metadata quorum": /^kafka_server_raft_/,
  Storage: /^kafka_log_|^chronik_(disk|journal|scrubber|compaction|fsync)_/,
  "Backup and tiered storage": /^chronik_(backup|tiered)_/,
  Mirrors: /^chronik_mirror_/,
  "Schema registry": /^chronik_schema_/,
  Process: /^(nodejs|process)_|^chronik_event_loop_|avgidle_percent$/,
};

export function metricsPage(metrics: readonly Metric[]): string {
  const distinct = new Map(metrics.map((metric) => [metric.name, metric]));
  const sections = Map.groupBy(distinct.values(), sectionOf);
  const introduction =
    "Each node serves these metrics at `/metrics` on its admin port. Labels are in braces. " +
    "[Monitoring](../operations/monitoring.md) explains how to collect them. Each histogram has `_bucket`, `_sum` and " +
    "`_count` series, and each metric with a `quantile` label has a `_count`. Quantiles cover the most recent one to two minutes that had samples.";
  const lists = Object.keys(SECTIONS).flatMap((title) => [`## ${title}`, sections.get(title)!.map(item).join("\n")]);
  return page(["# Metrics", GENERATED, wrap(introduction), ...lists]);
}

function sectionOf({ name }: Metric): string {
  const section = Object.keys(SECTIONS).find((title) => SECTIONS[title]!.test(name));
  if (section === undefined)
    throw new Error(`the metric ${name} has no section; add it to SECTIONS in metrics-page.ts`);
  return section;
}

function item({ name, labels = [], help }: Metric): string {
  return wrap(`- \`${name}${labels.length === 0 ? "" : `{${labels.join(", ")}}`}\`: ${help}`);
}
