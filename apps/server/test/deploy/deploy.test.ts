/** @module-tag repository */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type ConfigDefinition, isNodeConfigName, NODE_CONFIGS } from "@chronik/broker/internal";
import { nodeDisk } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { loadConfig } from "../../src/config/load.ts";
import { restrictController } from "../../src/config/restrict-controller.ts";
import { generatedSecretPath } from "../../src/node/generated-secrets.ts";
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

/** Loads the image's configuration, with the controller listener that a node with an empty data directory binds. */
function loadImage(variables: Record<string, unknown>) {
  const environment = Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, String(value)]));
  const { config, warnings } = load({ file: join(DEPLOY, "docker/server.properties"), environment });
  return { config: restrictController(config, () => null), warnings };
}

const COMPOSE: Record<string, { environment: Record<string, unknown> }> = parse(
  readFileSync(join(DEPLOY, "compose.yaml"), "utf8"),
  { merge: true },
).services;

it("compose.yaml configures three nodes that find each other", () => {
  const nodes = Object.entries(COMPOSE).map(([name, { environment }]) => {
    const { config, warnings } = loadImage(environment);
    expect(warnings).toEqual([]);
    expect(config.voters.get(config.nodeId)).toEqual({ host: name, port: 9192 });
    expect(config.raftListener).toEqual({ host: "0.0.0.0", port: 9192 });
    return config.nodeId;
  });
  expect(nodes).toEqual([1, 2, 3]);
});

it("compose.yaml points commands in a container to the listener for containers", () => {
  for (const [name, { environment }] of Object.entries(COMPOSE)) {
    const port = Number(String(environment.CHRONIK_BOOTSTRAP_SERVER).split(":")[1]);
    const listener = loadImage(environment).config.clientListeners.find(({ bind }) => bind.port === port);
    expect(listener?.advertised.host).toBe(name);
  }
});

it("compose.yaml builds its image once, and never pulls it", () => {
  const services = Object.values(COMPOSE);
  expect(services.filter((service) => "build" in service)).toHaveLength(1);
  for (const service of services) expect(service).toMatchObject({ image: "chronik", pull_policy: "never" });
});

it("the image and compose.yaml leave no open controller port once clients must authenticate", () => {
  const sasl = {
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "PLAINTEXT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
    KAFKA_SASL_ENABLED_MECHANISMS: "SCRAM-SHA-256",
  };
  expect(loadImage(sasl).config.raftListener.host).toBe("127.0.0.1");
  const node = { ...COMPOSE["chronik-1"]!.environment, ...sasl };
  const { config } = loadImage(node);
  expect(() => generatedSecretPath({ ...config, dataDir: "/nowhere" }, nodeDisk)).toThrow("secret: must be set");
  expect(loadImage({ ...node, KAFKA_CHRONIK_CLUSTER_SECRET: "s".repeat(44) }).config.raftListener.host).toBe("0.0.0.0");
});

it("every file requires all initial voters for a bootstrap, and two replicas for a write", () => {
  const pod = load({ environment: new StatefulSet("/nowhere", 0).variables(0) });
  for (const { config } of [load({ file: FILE }), loadImage(COMPOSE["chronik-1"]!.environment), pod]) {
    expect(config.broker).toMatchObject({ bootstrapPolicy: "all", topicDefaults: { minInsyncReplicas: 2 } });
  }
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

it("the manifests need no file outside their directory, because users copy it alone", () => {
  const directory = join(DEPLOY, "kubernetes");
  const { resources, configMapGenerator } = parse(readFileSync(join(directory, "kustomization.yaml"), "utf8"));
  const needed = [...resources, ...configMapGenerator.flatMap(({ files }: { files: string[] }) => files)];
  const present = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isFile());
  expect(present.map(({ name }) => name)).toEqual(expect.arrayContaining(needed));
});

it("the manifests and the chart have the same preStop hook", () => {
  const [manifests, chart] = ["kubernetes", "helm/chronik/scripts"].map((directory) =>
    readFileSync(join(DEPLOY, directory, "pre-stop.mjs"), "utf8"),
  );
  expect(manifests).toBe(chart);
});

it("the systemd unit lets a joining node list the machine's addresses", () => {
  expect(readFileSync(join(DEPLOY, "chronik.service"), "utf8")).toMatch(/^RestrictAddressFamilies=.*\bAF_NETLINK\b/m);
});

it("the pods have a grace period of less than a day, which the preStop hook knows", () => {
  const read = (file: string) => parse(readFileSync(join(DEPLOY, file), "utf8"));
  const seconds = read("kubernetes/statefulset.yaml").spec.template.spec.terminationGracePeriodSeconds;
  expect(seconds).toBeLessThan(86_400);
  expect(read("helm/chronik/values.yaml").terminationGracePeriodSeconds).toBe(seconds);
  expect(new StatefulSet("/nowhere", 0).variables(0).TERMINATION_GRACE_PERIOD_SECONDS).toBe(String(seconds));
});
