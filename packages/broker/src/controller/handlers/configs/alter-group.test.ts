import {
  alterConfigs,
  consumerGroupHeartbeat,
  describeConfigs,
  errorCodes,
  findCoordinator,
  incrementalAlterConfigs,
  listConfigResources,
} from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import { CONFIG_SOURCE } from "../../../config/describe-configs.ts";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";

const { INVALID_CONFIG, INVALID_REQUEST, NONE, UNKNOWN_MEMBER_ID } = errorCodes;
const GROUP = 32;
const [SET, DELETE, APPEND] = [0, 1, 2];
const SESSION = "consumer.session.timeout.ms";
const HEARTBEAT = "consumer.heartbeat.interval.ms";

let sim: SimNode;
let client: SimClient;

// The node's session timeout is 3000 ms, and its heartbeat interval 300 ms.
beforeEach(() => {
  sim = new SimNode({ seed: 3 });
  sim.start();
  client = new SimClient(sim);
});

type Change = [name: string, configOperation: number, value: string | null];

function alter(resourceName: string, changes: Change[], validateOnly = false) {
  const configs = changes.map(([name, configOperation, value]) => ({ name, configOperation, value }));
  const resources = [{ resourceType: GROUP, resourceName, configs }];
  return client.ask(incrementalAlterConfigs, { resources, validateOnly })!.responses[0]!;
}

function described(resourceName: string) {
  const resources = [{ resourceType: GROUP, resourceName, configurationKeys: null }];
  return client.ask(describeConfigs, { resources, includeSynonyms: true })!.results[0]!;
}

function overrides(groupId: string): Record<string, string | null> {
  const own = described(groupId).configs.filter(({ configSource }) => configSource === CONFIG_SOURCE.dynamicGroup);
  return Object.fromEntries(own.map(({ name, value }) => [name, value]));
}

function listed(): string[] {
  const { configResources } = client.ask(listConfigResources, { resourceTypes: [GROUP] })!;
  return configResources.map(({ resourceName }) => resourceName);
}

it("stores, describes, lists, replaces and deletes configurations, across a restart", () => {
  expect(alter("g", [[SESSION, SET, "50000"]], true).errorCode).toBe(NONE);
  expect(listed()).toEqual([]);
  alter("g", [
    [SESSION, SET, "50000"],
    ["streams.rack.aware.assignment.tags", APPEND, "zone"],
  ]);
  sim.cutPower();
  sim.start();
  client = new SimClient(sim);
  expect(listed()).toEqual(["g"]);
  expect(overrides("g")).toEqual({ [SESSION]: "50000", "streams.rack.aware.assignment.tags": "zone" });
  expect(described("g").configs.find(({ name }) => name === SESSION)?.synonyms).toEqual([
    { name: SESSION, value: "50000", source: CONFIG_SOURCE.dynamicGroup },
    { name: `group.${SESSION}`, value: "45000", source: CONFIG_SOURCE.default },
  ]);
  expect(overrides("other")).toEqual({});
  const configs = [{ name: "share.auto.offset.reset", value: "by_duration:PT1H" }];
  client.ask(alterConfigs, { resources: [{ resourceType: GROUP, resourceName: "g", configs }], validateOnly: false });
  expect(overrides("g")).toEqual({ "share.auto.offset.reset": "by_duration:PT1H" });
  alter("g", [["share.auto.offset.reset", DELETE, null]]);
  expect(listed()).toEqual([]);
});

it("rejects invalid changes with a reason, and stores nothing", () => {
  const rejected: [Change, string][] = [
    [[SESSION, SET, "44999"], "at least group.consumer.min.session.timeout.ms (45000)"],
    [[SESSION, SET, "60001"], "at most group.consumer.max.session.timeout.ms (60000)"],
    [[SESSION, SET, "soon"], "must be an integer"],
    [[SESSION, APPEND, "50000"], "is not a list"],
    [[HEARTBEAT, SET, "5000"], `${SESSION} (3000) must be greater than ${HEARTBEAT} (5000)`],
    [["session.timeout.ms", SET, "50000"], `did you mean ${SESSION}?`],
    [["share.auto.offset.reset", SET, "by_duration:1h"], "must be earliest, latest or by_duration"],
    [["share.record.lock.duration.ms", SET, "1000"], "at least group.share.min.record.lock.duration.ms (15000)"],
    [["share.delivery.count.limit", SET, "11"], "at most group.share.max.delivery.count.limit (10)"],
    [["share.release.backoff.ms", SET, "60001"], "at most group.share.max.release.backoff.ms (60000)"],
    [["errors.deadletterqueue.topic.name", SET, "__x"], "must not start with __"],
    [["streams.assignor.name", SET, "x".repeat(3000)], "the limit is 2048"],
  ];
  for (const [change, reason] of rejected) {
    expect(alter("g", [change])).toMatchObject({
      errorCode: INVALID_CONFIG,
      errorMessage: expect.stringContaining(reason),
    });
  }
  expect(listed()).toEqual([]);
  expect(alter("", [[SESSION, SET, "50000"]]).errorCode).toBe(INVALID_REQUEST);
  expect(described("").errorCode).toBe(INVALID_REQUEST);
});

it("changes the timeouts of a running group, and of no other", () => {
  client.ask(findCoordinator, { keyType: 0, coordinatorKeys: ["g"] });
  sim.advance(2000);
  const heartbeat = (groupId: string, memberEpoch: number) => {
    const subscription = { rebalanceTimeoutMs: 1000, subscribedTopicNames: [], topicPartitions: [] };
    return client.ask(consumerGroupHeartbeat, { groupId, memberId: "a", memberEpoch, ...subscription })!;
  };
  const { memberEpoch, heartbeatIntervalMs } = heartbeat("g", 0);
  expect(heartbeatIntervalMs).toBe(300);
  alter("g", [
    [SESSION, SET, "45000"],
    [HEARTBEAT, SET, "6000"],
  ]);
  expect(heartbeat("g", memberEpoch).heartbeatIntervalMs).toBe(6000);
  expect(heartbeat("other", 0).heartbeatIntervalMs).toBe(300);
  sim.advance(4000);
  expect(heartbeat("other", memberEpoch).errorCode).toBe(UNKNOWN_MEMBER_ID);
  alter("g", [
    [SESSION, DELETE, null],
    [HEARTBEAT, DELETE, null],
  ]);
  expect(heartbeat("g", memberEpoch)).toMatchObject({ errorCode: NONE, heartbeatIntervalMs: 300 });
  sim.advance(4000);
  expect(heartbeat("g", memberEpoch).errorCode).toBe(UNKNOWN_MEMBER_ID);
});
