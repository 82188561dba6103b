import { alterConfigs, describeConfigs, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { CONFIG_SOURCE } from "../../../config/describe-configs.ts";
import type { MetadataCommand } from "../../../metadata/command.ts";
import { assemblyOf } from "../../../node/broker-node.ts";
import type { ListenerSettings } from "../../../ports.ts";
import type { Services } from "../../../requests/dispatch/services.ts";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";
import { alterNode } from "./alter-node.ts";
import { alterResources } from "./config-resources.ts";

const BROKER = 4;
const SET = 0;
const DELETE = 1;
const APPEND = 2;
/** The resource name for all nodes. */
const ALL = "";

const KEYSTORE = "listener.name.ssl.ssl.keystore.location";

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 3 });
  sim.start();
  client = new SimClient(sim);
  client.createTopic("t");
});

type Change = [name: string, configOperation: number, value: string | null];

function alter(resourceName: string, changes: Change[], validateOnly = false) {
  const configs = changes.map(([name, configOperation, value]) => ({ name, configOperation, value }));
  const resources = [{ resourceType: BROKER, resourceName, configs }];
  return client.ask(incrementalAlterConfigs, { resources, validateOnly })!.responses[0]!;
}

/** Returns the dynamic configurations with their sources. */
function dynamicConfigs(resourceName: string): Record<string, [string | null, number]> {
  const resources = [{ resourceType: BROKER, resourceName, configurationKeys: null }];
  const { configs } = client.ask(describeConfigs, { resources })!.results[0]!;
  const set = configs.filter(({ configSource }) => configSource < CONFIG_SOURCE.staticBroker);
  return Object.fromEntries(set.map(({ name, value, configSource }) => [name, [value, configSource]]));
}

it("changes topic defaults immediately, and a per-node value overrides the cluster-wide one", () => {
  expect(alter(ALL, [["message.max.bytes", SET, "10"]])).toMatchObject({ errorCode: 0 });
  expect(client.produce("t", ["too large"])).toMatchObject({ errorCode: errorCodes.MESSAGE_TOO_LARGE });
  expect(alter("1", [["message.max.bytes", SET, "1000"]])).toMatchObject({ errorCode: 0 });
  expect(client.produce("t", ["fits"])).toMatchObject({ errorCode: 0 });
  expect(dynamicConfigs("1")).toEqual({ "message.max.bytes": ["1000", CONFIG_SOURCE.dynamicBroker] });
  expect(dynamicConfigs(ALL)).toEqual({ "message.max.bytes": ["10", CONFIG_SOURCE.dynamicDefaultBroker] });
  alter("1", [["message.max.bytes", DELETE, null]]);
  expect(client.produce("t", ["too large"])).toMatchObject({ errorCode: errorCodes.MESSAGE_TOO_LARGE });
});

it("keeps changes across a restart", () => {
  alter(ALL, [["message.max.bytes", SET, "10"]]);
  sim.cutPower();
  sim.start();
  client = new SimClient(sim);
  expect(dynamicConfigs("1")).toEqual({ "message.max.bytes": ["10", CONFIG_SOURCE.dynamicDefaultBroker] });
  expect(client.produce("t", ["too large"])).toMatchObject({ errorCode: errorCodes.MESSAGE_TOO_LARGE });
});

it("appends to lists, and replaces all configurations on request", () => {
  alter(ALL, [["log.cleanup.policy", APPEND, "compact"]]);
  expect(dynamicConfigs(ALL)["log.cleanup.policy"]?.[0]).toBe("delete,compact");
  const configs = [{ name: "num.io.threads", value: "4" }];
  client.ask(alterConfigs, { resources: [{ resourceType: BROKER, resourceName: ALL, configs }], validateOnly: false });
  expect(dynamicConfigs(ALL)).toEqual({ "num.io.threads": ["4", CONFIG_SOURCE.dynamicDefaultBroker] });
});

it("does not let a replacement remove a hold on the feature level that the node has not applied yet", () => {
  const { metadata } = assemblyOf(sim.node)!.log;
  const services = { options: { nodeId: 1 }, image: () => metadata.image } as unknown as Services;
  const resource = { resourceType: BROKER, resourceName: ALL, replace: true, changes: [] };
  alter(ALL, [["num.io.threads", SET, "4"]]);
  const delayed: MetadataCommand[] = [];
  alterNode(services, resource, { validateOnly: false, propose: (command) => void delayed.push(command) }, () => {});
  alter(ALL, [["feature.level.hold", SET, "true"]]);
  metadata.propose(delayed[0]!, { timeoutMs: 1000 }, () => {});
  sim.eventually(() => dynamicConfigs(ALL)["num.io.threads"] === undefined);
  expect(Object.keys(dynamicConfigs(ALL))).toEqual(["feature.level.hold"]);
});

it("waits for the latest metadata before it replaces the defaults", () => {
  const { metadata } = assemblyOf(sim.node)!.log;
  let sync = (_isCurrent: boolean) => {};
  const proposed: MetadataCommand[] = [];
  const services = {
    options: { nodeId: 1 },
    ports: { clock: { monotonicMs: () => 0 }, timers: { set: (_: number, run: () => void) => run() } },
    image: () => metadata.image,
    syncMetadata: (done: typeof sync) => {
      sync = done;
    },
    propose: (command: MetadataCommand) => void proposed.push(command),
  } as unknown as Services;
  const resources = [{ resourceType: BROKER, resourceName: ALL, replace: true, changes: [] }];
  alterResources(services, { resources, validateOnly: false }, () => {});
  sync(false);
  alter(ALL, [["num.io.threads", SET, "4"]]);
  sync(true);
  expect(proposed).toMatchObject([{ changes: [{ name: "num.io.threads", operation: "delete" }] }]);
});

it("stores an unknown configuration, as Kafka does, and hides its value", () => {
  expect(alter("1", [["my.plugin.password", SET, "secret"]])).toMatchObject({ errorCode: 0 });
  expect(dynamicConfigs("1")).toEqual({ "my.plugin.password": [null, CONFIG_SOURCE.dynamicBroker] });
});

it("changes nothing in validate-only mode", () => {
  expect(alter(ALL, [["log.segment.bytes", SET, "2000000"]], true)).toMatchObject({ errorCode: 0 });
  expect(alter(ALL, [["log.segment.bytes", SET, "2"]], true)).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST });
  expect(dynamicConfigs(ALL)).toEqual({});
});

describe("rejects", () => {
  it.each<[string, string, Change, number, RegExp]>([
    ["another node", "2", ["num.io.threads", SET, "4"], errorCodes.INVALID_REQUEST, /send the request to node 2/],
    ["a static configuration", ALL, ["num.partitions", SET, "2"], errorCodes.INVALID_REQUEST, /restart it/],
    ["an unsupported configuration", ALL, ["ssl.provider", SET, "x"], errorCodes.INVALID_REQUEST, /OpenSSL/],
    [
      "a listener setting without a listener prefix",
      "1",
      ["ssl.keystore.type", SET, "PEM"],
      errorCodes.INVALID_REQUEST,
      /as listener.name.<name>/,
    ],
    ["a listener setting for all nodes", ALL, [KEYSTORE, SET, "/k"], errorCodes.INVALID_REQUEST, /--entity-name/],
    ["a misspelled name", ALL, ["log.segment.byte", SET, "2"], errorCodes.INVALID_CONFIG, /mean log.segment.bytes/],
    ["a misspelled security setting", "1", [`${KEYSTORE}s`, SET, "/k"], errorCodes.INVALID_CONFIG, /keystore.location/],
    ["an unknown security setting", ALL, ["ssl.enabled", SET, "true"], errorCodes.INVALID_CONFIG, /security setting/],
    [
      "a listener prefix without a listener",
      "1",
      ["listener.name.ssl.keystore.location", SET, "/k"],
      errorCodes.INVALID_CONFIG,
      /unknown configuration/,
    ],
    ["a connection limit", ALL, ["max.connections.per.ip", SET, "5"], errorCodes.INVALID_REQUEST, /restart it/],
    ["an invalid value", "1", ["num.io.threads", SET, "0"], errorCodes.INVALID_REQUEST, /an integer/],
    ["an append to a non-list", ALL, ["num.io.threads", APPEND, "4"], errorCodes.INVALID_CONFIG, /not a list/],
    [
      "a cluster-wide setting for one node",
      "1",
      ["min.insync.replicas", SET, "1"],
      errorCodes.INVALID_CONFIG,
      /--cluster, or --entity-default/,
    ],
  ])("%s", (_, resourceName, change, errorCode, message) => {
    const errorMessage = expect.stringMatching(message);
    expect(alter(resourceName, [change])).toMatchObject({ errorCode, errorMessage });
    expect(dynamicConfigs(ALL)).toEqual({});
    expect(dynamicConfigs("1")).toEqual({});
  });
});

it("reloads valid listener certificates, even if only the files have changed", () => {
  const used: string[] = [];
  const listenerSettings: ListenerSettings = {
    check: (settings, done) => done(settings.get(KEYSTORE) === "/broken" ? "/broken is broken" : null),
    use: (settings) => void used.push([...settings.values()].join()),
  };
  sim = new SimNode({ seed: 3, ports: { listenerSettings } });
  sim.start();
  client = new SimClient(sim);
  const password = "listener.name.ssl.ssl.keystore.password";
  const rejection = { errorCode: errorCodes.INVALID_REQUEST, errorMessage: "/broken is broken" };
  expect(alter("1", [[KEYSTORE, SET, "/broken"]])).toMatchObject(rejection);
  expect(alter("1", [[KEYSTORE, SET, "/a"]], true)).toMatchObject({ errorCode: 0 });
  expect(used).toEqual([]);
  for (let count = 1; count <= 2; count++) {
    const changes: Change[] = [
      [KEYSTORE, SET, "/a"],
      [password, SET, "geheim"],
    ];
    expect(alter("1", changes)).toMatchObject({ errorCode: 0 });
    expect(used).toEqual(new Array(count).fill("/a,geheim"));
  }
  const source = CONFIG_SOURCE.dynamicBroker;
  expect(dynamicConfigs("1")).toEqual({ [KEYSTORE]: ["/a", source], [password]: [null, source] });
});

it("rejects a listener setting that would have no effect, but lets a stored one stay or be deleted", () => {
  let reason: string | null = null;
  const listenerSettings: ListenerSettings = { whyIneffective: () => reason, check: (_, done) => done(null), use() {} };
  sim = new SimNode({ seed: 3, ports: { listenerSettings } });
  sim.start();
  client = new SimClient(sim);
  expect(alter("1", [[KEYSTORE, SET, "/a"]])).toMatchObject({ errorCode: 0 });
  reason = "no such listener";
  const errorMessage = `${KEYSTORE} has no effect: no such listener`;
  expect(alter("1", [[KEYSTORE, SET, "/b"]])).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST, errorMessage });
  expect(alter("1", [["num.io.threads", SET, "4"]])).toMatchObject({ errorCode: 0 });
  expect(dynamicConfigs("1")[KEYSTORE]?.[0]).toBe("/a");
  expect(alter("1", [[KEYSTORE, DELETE, null]])).toMatchObject({ errorCode: 0 });
});

it("checks the listeners when AlterConfigs removes their settings by omitting them", () => {
  const listenerSettings: ListenerSettings = {
    check: (settings, done) => done(settings.has(KEYSTORE) ? null : "the static keystore has expired"),
    use() {},
  };
  sim = new SimNode({ seed: 3, ports: { listenerSettings } });
  sim.start();
  client = new SimClient(sim);
  alter("1", [[KEYSTORE, SET, "/a"]]);
  const resources = [{ resourceType: BROKER, resourceName: "1", configs: [] }];
  const { responses } = client.ask(alterConfigs, { resources, validateOnly: false })!;
  expect(responses).toMatchObject([{ errorMessage: "the static keystore has expired" }]);
});
