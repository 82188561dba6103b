/** @module-tag repository */

import { readFileSync } from "node:fs";
import type { Metric } from "@chronik/broker";
import { FINDING_DEFINITIONS } from "@chronik/broker/internal";
import { CLIENT_FINDING_DEFINITIONS } from "@chronik/client";
import { beforeAll, describe, expect, it } from "vitest";
import { metricsIn } from "./monitoring/promql.ts";
import { metricsOfRunningNode } from "./monitoring/running-node.ts";

/** Prometheus adds them to everything that it scrapes. */
const OWN_LABELS = ["job", "instance", "le"];

let metrics: ReadonlyMap<string, Metric>;
beforeAll(async () => {
  metrics = new Map((await metricsOfRunningNode()).map((metric) => [metric.name, metric]));
});

function read(path: string): string {
  return readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
}

/** Returns the metrics and labels in an expression that no node exports. */
function unknownIn(expression: string): string[] {
  return metricsIn(expression).flatMap(({ name, labels }) => {
    if (name === "up" || name === "ALERTS") return [];
    const metric = metrics.get(name) ?? metrics.get(name.replace(/_(bucket|sum|count)$/, ""));
    if (metric === undefined) return [name];
    return labels.filter((label) => ![...OWN_LABELS, ...(metric.labels ?? [])].includes(label));
  });
}

it("names the metrics by Prometheus's conventions, except for those that Kafka dashboards dictate", () => {
  const violations = [...metrics.values()].filter(
    ({ name, type, labels = [] }) =>
      name.endsWith("_total") !== (type === "counter") ||
      labels.includes("quantile") !== (type === "summary") ||
      /_(count|sum|bucket)$/.test(name) ||
      (name.startsWith("chronik_") && /_(ms|millis\w*|minutes|hours|days|[kmg]i?b|percent)(_|$)/.test(name)),
  );
  expect(violations.map(({ name }) => name).sort()).toEqual([
    "kafka_consumergroup_current_offset_sum",
    "kafka_consumergroup_lag_sum",
    "kafka_server_socket_server_metrics_connection_count",
  ]);
});

interface Panel {
  readonly title: string;
  readonly targets?: readonly { readonly expr: string }[];
}

describe("deploy/grafana/chronik.json", () => {
  const { panels, templating } = JSON.parse(read("deploy/grafana/chronik.json"));

  it("uses only metrics that a running node exports", () => {
    const drawn = (panels as Panel[]).filter(({ targets }) => targets !== undefined);
    expect(drawn.length).toBeGreaterThan(20);
    const unknown = drawn.flatMap(({ title, targets = [] }) => {
      return targets.flatMap(({ expr }) => unknownIn(expr).map((name) => `${title}: ${name}`));
    });
    expect(unknown).toEqual([]);
  });

  it("derives its variables from existing metrics", () => {
    const queries = (templating.list as { readonly definition?: string }[]).flatMap(({ definition }) => {
      return /^label_values\((.*), \w+\)$/.exec(definition ?? "")?.[1] ?? [];
    });
    expect(queries).toHaveLength(4);
    expect(queries.flatMap(unknownIn)).toEqual([]);
  });
});

describe("deploy/prometheus/alerts.yml", () => {
  const rules = read("deploy/prometheus/alerts.yml").split("- alert: ").slice(1);

  it("uses only metrics that a running node exports", () => {
    expect(rules.length).toBeGreaterThan(10);
    const unknown = rules.flatMap((rule) => {
      const [, folded, plain] = /expr: (?:>-\n((?: {10}.*\n)+)|(.*)\n)/.exec(rule) ?? [];
      return unknownIn((folded ?? plain)!);
    });
    expect(unknown).toEqual([]);
  });

  it("ends with a rule for the problems of every kind that has no other active alert", () => {
    expect(rules.at(-1)!.replace(/\s+/g, " ")).toContain(
      'sum by (job, kind) (chronik_health_problems) > 0 unless on (job, kind) ALERTS{alertname!="ChronikProblem"}',
    );
  });

  it("labels each alert about a problem with its kind, so that the last rule does not repeat it", () => {
    const kinds = rules.flatMap((rule) => /^ +kind: (\w+)$/m.exec(rule)?.[1] ?? []);
    expect(Object.keys(FINDING_DEFINITIONS)).toEqual(expect.arrayContaining(kinds));
    const unlabeled = rules.filter(
      (rule) => /by \(job\) \(chronik_health_problems/.test(rule) && !/ kind: /.test(rule),
    );
    expect(unlabeled).toEqual([]);
  });

  it("keeps ChronikNodeDown firing after the last metrics of the cluster have expired", () => {
    const rule = rules.find((each) => each.startsWith("ChronikNodeDown\n"));
    expect(rule).toContain('or last_over_time(ALERTS{alertname="ChronikNodeDown"}[1d])');
  });

  it.each(["lostReplica", "droppedRecords", "failedDirectory", "corruptBackup"])("treats %s as critical", (kind) => {
    expect(FINDING_DEFINITIONS).toHaveProperty(kind);
    expect(rules.find((rule) => rule.includes(kind))).toContain("severity: critical");
  });

  it("has an alert for each problem that only a client detects", () => {
    const alerts = {
      nodeDown: "ChronikNodeOut",
      joiningNode: "ChronikNodeOut",
      outdatedMetadata: "ChronikNodeOut",
      noController: "ChronikNoController",
      noLeader: "ChronikPartitionsOffline",
      nodeBehind: "ChronikUnderReplicated",
      silentNode: "ChronikNodeDown",
      unreachableCluster: "ChronikNodeDown",
      unknown: "ChronikNodeDown",
    };
    const problems = Object.entries(CLIENT_FINDING_DEFINITIONS).filter(([, { severity }]) => severity === "problem");
    expect(Object.keys(alerts).sort()).toEqual(problems.map(([kind]) => kind).sort());
    expect(rules.map((rule) => rule.split("\n")[0])).toEqual(expect.arrayContaining(Object.values(alerts)));
  });

  it("has each alert in docs/operations/monitoring.md, with what to do", () => {
    const names = rules.map((rule) => rule.slice(0, rule.indexOf("\n")));
    const described = Array.from(
      read("docs/operations/monitoring.md").matchAll(/^\| `(Chronik\w+)` \|/gm),
      ([, name]) => name,
    );
    expect(described).toEqual(names);
  });
});

it.each([
  ["sum by (topic) (rate(gone_total[5m]))", ["gone_total"]],
  ['kafka_log_log_size{gone="1",job="a"} > 10000', ["gone"]],
  ["up == 0 and on (job) predict_linear(kafka_log_log_size[6h], 24 * 3600) < 0", []],
])("finds the unknown names in %s", (expression, unknown) => {
  expect(unknownIn(expression)).toEqual(unknown);
});
