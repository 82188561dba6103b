import { alterConfigs, createTopics, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import { CONFIG_RESOURCE } from "../../config/index.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const { INVALID_CONFIG, NONE } = errorCodes;
const LIMIT = 100 * 1024 * 1024;
const RESOURCES = [
  [CONFIG_RESOURCE.topic, "t", "max.message.bytes"],
  [CONFIG_RESOURCE.broker, "", "message.max.bytes"],
] as const;

let options: { requestBytesMax: number };
let sim: SimNode;
let client: SimClient;

function start(requestBytesMax: number): void {
  options.requestBytesMax = requestBytesMax;
  sim.start();
  client = new SimClient(sim);
}

beforeEach(() => {
  options = { requestBytesMax: LIMIT };
  sim = new SimNode({ seed: 3, options });
  start(LIMIT);
  client.createTopic("t");
});

function create(bytes: number) {
  const configs = [{ name: "max.message.bytes", value: String(bytes) }];
  const topics = [{ name: "large", numPartitions: 1, replicationFactor: 1, configs }];
  return client.ask(createTopics, { topics, timeoutMs: 10_000 })!.topics[0]!;
}

function set(resourceType: number, resourceName: string, name: string, bytes: number) {
  const configs = [{ name, configOperation: 0, value: String(bytes) }];
  return client.ask(incrementalAlterConfigs, { resources: [{ resourceType, resourceName, configs }] })!.responses[0]!;
}

it("creates no topic with a batch size that the node cannot honor", () => {
  expect(create(LIMIT + 1)).toMatchObject({
    errorCode: INVALID_CONFIG,
    errorMessage: expect.stringContaining("raise socket.request.max.bytes"),
  });
  expect(create(2 ** 31 - 1).errorMessage).toContain(`at most ${LIMIT}, or up to 268435456 after raising`);
  expect(create(LIMIT).errorCode).toBe(NONE);
});

it.each(RESOURCES)("rejects a new value for resource type %i, and keeps a stored one", (type, resourceName, name) => {
  expect(set(type, resourceName, name, LIMIT + 1).errorMessage).toContain(`socket.request.max.bytes=${LIMIT}`);
  expect(set(type, resourceName, name, LIMIT).errorCode).toBe(NONE);

  sim.cutPower();
  start(LIMIT / 2);
  const configs = [
    { name, value: String(LIMIT) },
    { name: "compression.type", value: "gzip" },
  ];
  const { responses } = client.ask(alterConfigs, { resources: [{ resourceType: type, resourceName, configs }] })!;
  expect(responses[0]!.errorCode).toBe(NONE);
  expect(set(type, resourceName, name, LIMIT - 1).errorCode).toBe(INVALID_CONFIG);
});
