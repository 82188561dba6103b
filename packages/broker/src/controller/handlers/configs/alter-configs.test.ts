import {
  alterConfigs,
  deleteTopics,
  describeConfigs,
  errorCodes,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";

const TOPIC = 2;
const BROKER = 4;
const SET = 0;
const DELETE = 1;
const APPEND = 2;

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 3 });
  sim.start();
  client = new SimClient(sim);
  client.createTopic("t");
});

type Change = [name: string, configOperation: number, value: string | null];

function resource(configs: Change[], resourceName = "t", resourceType = TOPIC) {
  const changes = configs.map(([name, configOperation, value]) => ({ name, configOperation, value }));
  return { resourceType, resourceName, configs: changes };
}

function alter(resources: ReturnType<typeof resource>[], validateOnly = false) {
  return client.ask(incrementalAlterConfigs, { resources, validateOnly })!.responses;
}

function alterOne(...configs: Change[]) {
  return alter([resource(configs)])[0]!;
}

/** Returns the topic's configuration overrides. */
function ownConfigs(): Record<string, string | null> {
  const resources = [{ resourceType: TOPIC, resourceName: "t", configurationKeys: null }];
  const { configs } = client.ask(describeConfigs, { resources })!.results[0]!;
  return Object.fromEntries(
    configs.filter(({ configSource }) => configSource === 1).map(({ name, value }) => [name, value]),
  );
}

describe("IncrementalAlterConfigs", () => {
  it("changes the named configurations, which take effect immediately", () => {
    expect(alterOne(["max.message.bytes", SET, "10"], ["segment.ms", SET, "1000"])).toEqual({
      errorCode: 0,
      errorMessage: null,
      resourceType: TOPIC,
      resourceName: "t",
    });
    expect(ownConfigs()).toEqual({ "max.message.bytes": "10", "segment.ms": "1000" });
    expect(client.produce("t", ["too large"])).toMatchObject({ errorCode: errorCodes.MESSAGE_TOO_LARGE });
    expect(alterOne(["max.message.bytes", DELETE, null])).toMatchObject({ errorCode: 0 });
    expect(ownConfigs()).toEqual({ "segment.ms": "1000" });
    expect(client.produce("t", ["fits"])).toMatchObject({ errorCode: 0 });
  });

  it("appends to lists", () => {
    expect(alterOne(["cleanup.policy", APPEND, "delete"])).toMatchObject({ errorCode: 0 });
    expect(ownConfigs()).toEqual({ "cleanup.policy": "delete" });
  });

  it("changes nothing in validate-only mode", () => {
    const valid = resource([["segment.ms", SET, "1000"]]);
    const invalid = resource([["segment.ms", SET, "soon"]], "t");
    expect(alter([valid], true)).toMatchObject([{ errorCode: 0 }]);
    expect(alter([invalid], true)).toMatchObject([{ errorCode: errorCodes.INVALID_CONFIG }]);
    expect(ownConfigs()).toEqual({});
  });

  it("returns a result for each resource, in order", () => {
    client.createTopic("other");
    const responses = alter([
      resource([["segment.ms", SET, "1000"]]),
      resource([["segment.ms", SET, "0"]], "other"),
      resource([["segment.ms", SET, "1"]], "absent"),
      resource([], "1", BROKER),
    ]);
    expect(responses.map(({ resourceName, errorCode }) => [resourceName, errorCode])).toEqual([
      ["t", 0],
      ["other", errorCodes.INVALID_CONFIG],
      ["absent", errorCodes.UNKNOWN_TOPIC_OR_PARTITION],
      ["1", 0],
    ]);
  });

  it.each<[string, number, Change[], string?, number?]>([
    ["an unknown name", errorCodes.INVALID_CONFIG, [["segment.mx", SET, "1"]]],
    ["an append to a non-list", errorCodes.INVALID_CONFIG, [["segment.ms", APPEND, "1"]]],
    ["no value", errorCodes.INVALID_REQUEST, [["segment.ms", SET, null]]],
    ["an unknown operation", errorCodes.INVALID_REQUEST, [["segment.ms", 4, "1"]]],
    [
      "a duplicate name",
      errorCodes.INVALID_REQUEST,
      [
        ["segment.ms", SET, "1"],
        ["segment.ms", DELETE, null],
      ],
    ],
    ["no topic", errorCodes.INVALID_REQUEST, [["segment.ms", SET, "1"]], ""],
    ["another kind of resource", errorCodes.INVALID_REQUEST, [["a", SET, "1"]], "1", 64],
  ])("rejects %s", (_, errorCode, changes, name, type) => {
    const [response] = alter([resource(changes, name, type)]);
    expect(response).toMatchObject({ errorCode, errorMessage: expect.stringMatching(/.+/) });
    expect(ownConfigs()).toEqual({});
  });

  it("deletes unset node configurations, as Kafka's tools do after a reassignment", () => {
    const changes: Change[] = [["leader.replication.throttled.rate", DELETE, null]];
    expect(alter([resource(changes, "1", BROKER)])).toMatchObject([{ errorCode: 0 }]);
  });

  it("rejects both occurrences of a duplicate resource", () => {
    const twice = [resource([["segment.ms", SET, "1"]]), resource([["segment.bytes", SET, "1048576"]])];
    expect(alter(twice).map(({ errorCode }) => errorCode)).toEqual([
      errorCodes.INVALID_REQUEST,
      errorCodes.INVALID_REQUEST,
    ]);
    expect(ownConfigs()).toEqual({});
  });

  it("reports a concurrently deleted topic as unknown", () => {
    const deletion = client.send(deleteTopics, { topics: [{ name: "t" }], timeoutMs: 1000 });
    expect(alterOne(["segment.ms", SET, "1"])).toMatchObject({ errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION });
    expect(deletion.response!.responses[0]!.errorCode).toBe(0);
  });
});

describe("AlterConfigs", () => {
  const replace = (configs: { name: string; value: string | null }[]) =>
    client.ask(alterConfigs, {
      resources: [{ resourceType: TOPIC, resourceName: "t", configs }],
      validateOnly: false,
    })!.responses[0]!;

  it("replaces all of the topic's overrides", () => {
    alterOne(["max.message.bytes", SET, "10"], ["segment.ms", SET, "1000"]);
    expect(replace([{ name: "segment.ms", value: "2000" }])).toMatchObject({ errorCode: 0 });
    expect(ownConfigs()).toEqual({ "segment.ms": "2000" });
    expect(replace([])).toMatchObject({ errorCode: 0 });
    expect(ownConfigs()).toEqual({});
  });

  it("rejects a configuration without a value", () => {
    expect(replace([{ name: "segment.ms", value: null }])).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST });
  });
});
