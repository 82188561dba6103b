/** @module-tag repository */

// The reference pages are snapshots of the code. `npm run verify reference -- --update` updates them.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createProgram } from "../src/commands/program.ts";
import { metricsOfRunningNode } from "./monitoring/running-node.ts";
import { cliPages, conventionsPage } from "./reference/cli-pages.ts";
import { configurationPage } from "./reference/configuration-page.ts";
import { healthPage } from "./reference/health-page.ts";
import { metricsPage } from "./reference/metrics-page.ts";

const REFERENCE = "../../../docs/reference";
const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

describe("the CLI reference", () => {
  const pages = cliPages(createProgram("0.0.0"));

  it.each([...pages.keys()])("has %s as the commands define it", async (path) => {
    await expect(pages.get(path)).toMatchFileSnapshot(`${REFERENCE}/${path}`);
  });

  it("lists the commands that reject a repeated option", async () => {
    const path = `${REFERENCE}/cli-behavior.md`;
    await expect(conventionsPage(read(path), createProgram("0.0.0"))).toMatchFileSnapshot(path);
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
  await expect(metricsPage(await metricsOfRunningNode())).toMatchFileSnapshot(`${REFERENCE}/metrics.md`);
});
