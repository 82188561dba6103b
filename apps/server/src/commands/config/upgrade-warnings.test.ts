import { EMPTY_IMAGE, LEVELS, type MetadataImage } from "@chronik/broker/internal";
import { expect, it } from "vitest";
import { loadConfig } from "../../config/load.ts";
import { upgradeWarnings } from "./upgrade-warnings.ts";

function warningsAt(featureLevel: number, ...overrides: string[]): string[] {
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/" });
  const nodes = new Map([1, 2].map((nodeId) => [nodeId, { nodeId }])) as unknown as MetadataImage["nodes"];
  return upgradeWarnings(config, { ...EMPTY_IMAGE, featureLevel, nodes });
}

it("announces the admin token and the registry's TLS to a secured node, until the upgrade is finalized", () => {
  const secured = [
    "listeners=SASL_SSL://localhost:9092",
    "sasl.enabled.mechanisms=SCRAM-SHA-256",
    "chronik.schema.registry.listener=8081",
  ];
  expect(warningsAt(LEVELS.oldest, ...secured)).toEqual([
    expect.stringContaining("https://"),
    expect.stringContaining("chronik.admin.token"),
  ]);
  expect(warningsAt(LEVELS.safeDefaults, ...secured)).toEqual([]);
  expect(warningsAt(LEVELS.oldest)).toEqual([]);
});

it("announces that a cluster at an older level cannot be upgraded node by node", () => {
  expect(warningsAt(LEVELS.oldest - 1)).toEqual([expect.stringContaining("or stop all nodes")]);
});
