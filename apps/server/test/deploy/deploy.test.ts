/** @module-tag repository */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type ConfigDefinition, isNodeConfigName, NODE_CONFIGS } from "@chronik/broker/internal";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { loadConfig } from "../../src/config/load.ts";
import { DEPLOY, StatefulSet } from "./stateful-set.ts";

const FILE = join(DEPLOY, "server.properties");
const TEXT = readFileSync(FILE, "utf8");

function load(options: { file?: string; environment?: Record<string, string>; overrides?: string[] }) {
  const sources = { file: undefined, environment: {}, overrides: [], flags: [], workingDir: DEPLOY };
  return loadConfig({ ...sources, ...options });
}

/** Returns the settings in server.properties that are commented out with this prefix. */
function commented(prefix: string): [string, string][] {
  const lines = TEXT.split("\n").flatMap((line) => (line.startsWith(prefix) ? [line.slice(prefix.length)] : []));
  return lines.flatMap((line) => {
    const [, name, value] = /^([a-z.]+)=(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value!]];
  });
}

it("server.properties is a valid configuration as shipped", () => {
  const { config, warnings } = load({ file: FILE });
  expect(warnings).toEqual([]);
  expect(config).toMatchObject({ nodeId: 1, dataDir: "/var/lib/chronik" });
});

it.each(commented("#"))("server.properties has the default of %s: %s", (name, value) => {
  const definition: ConfigDefinition<unknown> | undefined = isNodeConfigName(name) ? NODE_CONFIGS[name] : undefined;
  expect(value).toBe(definition?.default);
});

it("server.properties stays valid with all defaults and examples enabled", () => {
  const settings = [...commented("#"), ...commented("# Example: ")];
  expect(settings.length).toBeGreaterThan(15);
  // The secret file does not exist here.
  const overrides = settings.filter(([name]) => !name.endsWith(".file")).map(([name, value]) => `${name}=${value}`);
  expect(load({ file: FILE, overrides }).warnings).toEqual([]);
});

it("compose.yaml configures three nodes that find each other", () => {
  const { services } = parse(readFileSync(join(DEPLOY, "compose.yaml"), "utf8"), { merge: true });
  const nodes = Object.entries<{ environment: Record<string, unknown> }>(services).map(([name, { environment }]) => {
    const variables = Object.entries(environment).map(([variable, value]) => [variable, String(value)]);
    const file = join(DEPLOY, "docker/server.properties");
    const { config, warnings } = load({ file, environment: Object.fromEntries(variables) });
    expect(warnings).toEqual([]);
    expect(config.voters.get(config.nodeId)).toEqual({ host: name, port: 9192 });
    return config.nodeId;
  });
  expect(nodes).toEqual([1, 2, 3]);
});

it("statefulset.yaml configures initial voters, and additional replicas join them", () => {
  const pods = new StatefulSet("/nowhere", 0);
  const configOf = (ordinal: number) => load({ environment: pods.variables(ordinal) });
  const [first, fourth] = [configOf(0), configOf(3)];
  expect([first.warnings, fourth.warnings]).toEqual([[], []]);
  expect(first.config).toMatchObject({ nodeId: 0, voters: { size: 3 } });
  expect(first.config.clientListeners[0]?.advertised).toEqual({ host: "chronik-0.chronik.messages", port: 9092 });
  expect(fourth.config).toMatchObject({ nodeId: 3, voters: { size: 0 } });
  expect(fourth.config.broker.peering.address).toEqual({ host: "chronik-3.chronik", port: 9192 });
});
