/** @module-tag repository */

// The reference pages are snapshots of the code. `npm run verify reference -- --update` updates them.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { createProgram } from "../src/commands/program.ts";
import { metricsOfRunningNode } from "./monitoring/running-node.ts";
import { cliPage } from "./reference/cli-page.ts";
import { configurationPage } from "./reference/configuration-page.ts";
import { GENERATED, page, wrap } from "./reference/markdown.ts";

const REFERENCE = "../../../docs/reference";
const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

it("the CLI reference matches the help of every command", async () => {
  await expect(cliPage(createProgram("0.0.0"))).toMatchFileSnapshot(`${REFERENCE}/cli.md`);
});

it("the configuration reference matches the definitions", async () => {
  const path = `${REFERENCE}/configuration.md`;
  await expect(configurationPage(read(path))).toMatchFileSnapshot(path);
});

it("the metrics reference matches the metrics of a running node", async () => {
  const metrics = new Map((await metricsOfRunningNode()).map((metric) => [metric.name, metric]));
  const items = Array.from(metrics.values(), ({ name, labels = [], help }) => {
    return wrap(`- \`${name}${labels.length === 0 ? "" : `{${labels.join(", ")}}`}\`: ${help}`);
  });
  const introduction =
    "Each node serves these metrics at `/metrics` on its admin port. Labels are in braces. " +
    "[Monitoring](../operations/monitoring.md) explains how to collect them. Each histogram has `_bucket`, `_sum` and " +
    "`_count` series. Quantiles cover the most recent one to two minutes that had samples.";
  const text = page(["# Metrics", GENERATED, wrap(introduction), items.join("\n")]);
  await expect(text).toMatchFileSnapshot(`${REFERENCE}/metrics.md`);
});
