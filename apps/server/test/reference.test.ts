/** @module-tag repository */

// The reference pages are snapshots of the code. `npm run verify reference -- --update` updates them.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createProgram } from "../src/commands/program.ts";
import { metricsOfRunningNode } from "./monitoring/running-node.ts";
import { cliPages } from "./reference/cli-pages.ts";
import { configurationPage } from "./reference/configuration-page.ts";
import { healthPage } from "./reference/health-page.ts";
import { GENERATED, page, wrap } from "./reference/markdown.ts";

const REFERENCE = "../../../docs/reference";
const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

describe("the CLI reference", () => {
  const pages = cliPages(createProgram("0.0.0"));

  it.each([...pages.keys()])("has %s as the commands define it", async (path) => {
    await expect(pages.get(path)).toMatchFileSnapshot(`${REFERENCE}/${path}`);
  });

  it("has no page for a command that does not exist", () => {
    const paths = readdirSync(new URL(`${REFERENCE}/cli`, import.meta.url)).map((name) => `cli/${name}`);
    const leftOver = paths.filter((path) => !pages.has(path));
    expect(leftOver, "delete these pages from docs/reference").toEqual([]);
  });
});

it("the configuration reference matches the definitions", async () => {
  const path = `${REFERENCE}/configuration.md`;
  await expect(configurationPage(read(path))).toMatchFileSnapshot(path);
});

it("the health reference matches the kinds of findings", async () => {
  const path = `${REFERENCE}/health.md`;
  await expect(healthPage(read(path))).toMatchFileSnapshot(path);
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
