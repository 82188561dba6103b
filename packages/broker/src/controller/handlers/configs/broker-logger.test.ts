import { alterConfigs, describeConfigs, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import { CONFIG_RESOURCE } from "../../../config/resource-types.ts";
import type { LogLevel } from "../../../monitoring-ports.ts";
import type { BrokerPorts } from "../../../ports.ts";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";

const { INVALID_CONFIG, INVALID_REQUEST, NONE } = errorCodes;
const resourceType = CONFIG_RESOURCE.brokerLogger;
const [SET, DELETE, APPEND] = [0, 1, 2];
const DYNAMIC_BROKER_LOGGER_CONFIG = 6;

let client: SimClient;
let level: LogLevel;

beforeEach(() => {
  level = "info";
  start({ logLevel: { get: () => level, set: (next) => (level = next) } });
});

function start(ports: Partial<BrokerPorts>): void {
  const sim = new SimNode({ seed: 3, ports });
  sim.start();
  client = new SimClient(sim);
}

function alter(
  levels: Record<string, string | null>,
  { resourceName = "1", configOperation = SET, validateOnly = false } = {},
): number {
  const configs = Object.entries(levels).map(([name, value]) => ({ name, configOperation, value }));
  const resources = [{ resourceType, resourceName, configs }];
  return client.ask(incrementalAlterConfigs, { resources, validateOnly })!.responses[0]!.errorCode;
}

function described(resourceName = "1") {
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  const { errorCode, configs } = client.ask(describeConfigs, { resources })!.results[0]!;
  return errorCode || configs.map(({ name, value, configSource }) => [name, value, configSource]);
}

it.each([
  ["TRACE", "debug"],
  ["DEBUG", "debug"],
  ["warn", "warn"],
  ["ERROR", "error"],
  ["FATAL", "error"],
])("root=%s sets the level %s", (name, expected) => {
  expect([alter({ root: name }), level]).toEqual([NONE, expected]);
  expect(described()).toEqual([["root", expected.toUpperCase(), DYNAMIC_BROKER_LOGGER_CONFIG]]);
});

it("changes nothing if the request is invalid or only validates", () => {
  expect(alter({ root: "DEBUG" }, { validateOnly: true })).toBe(NONE);
  expect(alter({ root: "LOUD" }, { validateOnly: true })).toBe(INVALID_CONFIG);
  expect(alter({ root: "DEBUG", "kafka.controller": "DEBUG" })).toBe(INVALID_CONFIG);
  expect(alter({ root: null })).toBe(INVALID_REQUEST);
  expect(alter({ root: null }, { configOperation: DELETE })).toBe(INVALID_REQUEST);
  expect(alter({ root: "DEBUG" }, { configOperation: APPEND })).toBe(INVALID_REQUEST);
  const resources = [{ resourceType, resourceName: "1", configs: [{ name: "root", value: "DEBUG" }] }];
  expect(client.ask(alterConfigs, { resources })!.responses[0]!.errorCode).toBe(INVALID_REQUEST);
  expect(level).toBe("info");
});

it.each(["2", ""])("rejects the resource name '%s', which is not this node", (resourceName) => {
  expect([described(resourceName), alter({ root: "DEBUG" }, { resourceName })]).toEqual([
    INVALID_REQUEST,
    INVALID_REQUEST,
  ]);
});

it("has no logger if the application sets the level", () => {
  start({});
  expect([described(), alter({ root: "DEBUG" })]).toEqual([[], INVALID_CONFIG]);
});
