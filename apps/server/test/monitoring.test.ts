/** @module-tag repository */

import { readFileSync } from "node:fs";
import type { Metric } from "@chronik/broker";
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
    if (name === "up") return [];
    const metric = metrics.get(name) ?? metrics.get(name.replace(/_(bucket|sum|count)$/, ""));
    if (metric === undefined) return [name];
    return labels.filter((label) => ![...OWN_LABELS, ...(metric.labels ?? [])].includes(label));
  });
}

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
