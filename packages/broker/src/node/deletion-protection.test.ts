import {
  alterConfigs,
  createPartitions,
  deleteRecords,
  deleteTopics,
  describeConfigs,
  errorCodes,
  findCoordinator,
  incrementalAlterConfigs,
  initProducerId,
  offsetCommit,
  offsetFetch,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { topicNamed } from "../metadata/image.ts";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";
import { assemblyOf } from "./broker-node.ts";

const PROTECTION = "deletion.protection.enable";
const [SET, DELETE, APPEND, SUBTRACT] = [0, 1, 2, 3];
const [TOPIC, BROKER] = [2, 4];
const timeoutMs = 5000;
const OFFSETS = "__consumer_offsets";

type Change = readonly [name: string, value: string | null, operation?: number];

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 5 });
  sim.start();
  client = new SimClient(sim);
});

const imageOf = (name: string) => topicNamed(assemblyOf(sim.node)!.log.metadata.image, name);

function alterRequest(resourceName: string, changes: readonly Change[], resourceType = TOPIC) {
  const configs = changes.map(([name, value, configOperation = SET]) => ({ name, value, configOperation }));
  return { resources: [{ resourceType, resourceName, configs }], validateOnly: false };
}

function alter(name: string, ...changes: Change[]) {
  return client.ask(incrementalAlterConfigs, alterRequest(name, changes))!.responses[0]!;
}

function replace(name: string, ...changes: Change[]) {
  return client.ask(alterConfigs, alterRequest(name, changes))!.responses[0]!;
}

function remove(name: string) {
  return client.ask(deleteTopics, { topics: [{ name }], timeoutMs })!.responses[0]!;
}

function grow(name: string) {
  return client.ask(createPartitions, { topics: [{ name, count: 60, assignments: null }], timeoutMs })!.results[0]!;
}

function truncate(name: string): number {
  const topics = [{ name, partitions: [{ partitionIndex: 0, offset: -1 }] }];
  return client.ask(deleteRecords, { topics, timeoutMs })!.topics[0]!.partitions[0]!.errorCode;
}

function useGroups(): void {
  sim.eventually(() => client.ask(findCoordinator, { key: "g", keyType: 0 }, { version: 3 })!.errorCode === 0);
}

function useTransactions(): void {
  sim.eventually(() => client.ask(findCoordinator, { key: "x", keyType: 1 }, { version: 3 })!.errorCode === 0);
  const request = { transactionalId: "x", transactionTimeoutMs: 1000 };
  sim.eventually(() => client.ask(initProducerId, request, { version: 2 })!.errorCode === 0);
}

function useShareState(): void {
  const request = { keyType: 2, coordinatorKeys: [`g:${"A".repeat(21)}Q:0`] };
  sim.eventually(() => client.ask(findCoordinator, request)!.coordinators[0]!.errorCode === 0);
}

describe.each<[string, () => void]>([
  [OFFSETS, useGroups],
  ["__transaction_state", useTransactions],
  ["__share_group_state", useShareState],
  ["_schemas", () => client.addTopic("_schemas", { "cleanup.policy": "compact" })],
  ["orders", () => client.addTopic("orders", { [PROTECTION]: "true", "retention.ms": "-1" })],
])("%s", (name, use) => {
  it("is protected until a separate request disables the protection", () => {
    use();
    const before = imageOf(name)!;
    const other = name === "__share_group_state" || name === "orders" ? "compact" : "delete";
    const byId = client.ask(deleteTopics, { topics: [{ name: null, topicId: before.topicId }], timeoutMs })!;
    for (const { errorCode, errorMessage } of [
      remove(name),
      byId.responses[0]!,
      grow(name),
      alter(name, ["retention.ms", "1000"]),
      alter(name, ["retention.bytes", "0"]),
      alter(name, ["cleanup.policy", other]),
      alter(name, ["cleanup.policy", other, APPEND]),
      alter(name, [PROTECTION, "false"], ["retention.ms", "1000"]),
      alter(name, [PROTECTION, null, DELETE], ["retention.ms", "1000"]),
      replace(name, ["retention.ms", "1000"]),
      replace(name, [PROTECTION, "false"], ["cleanup.policy", other]),
    ]) {
      expect([errorCodes.POLICY_VIOLATION, errorCodes.INVALID_REQUEST]).toContain(errorCode);
      expect(errorMessage).toContain(`chronik topics alter ${name} --config ${PROTECTION}=false`);
    }
    expect([errorCodes.POLICY_VIOLATION, errorCodes.INVALID_TOPIC_EXCEPTION]).toContain(truncate(name));
    expect(imageOf(name)).toEqual(before);
    const resources = [{ resourceType: TOPIC, resourceName: name, configurationKeys: [PROTECTION] }];
    expect(client.ask(describeConfigs, { resources })!.results[0]!.configs).toMatchObject([{ value: "true" }]);

    expect(alter(name, ["min.insync.replicas", "1"]).errorCode).toBe(0);
    expect(alter(name, [PROTECTION, "false"]).errorCode).toBe(0);
    expect(alter(name, ["cleanup.policy", "delete"], ["retention.ms", "1000"]).errorCode).toBe(0);
    expect([truncate(name), grow(name).errorCode, remove(name).errorCode]).toEqual([0, 0, 0]);
    use();
    expect(imageOf(name)!.topicId).not.toBe(before.topicId);
    expect(remove(name).errorCode).not.toBe(0);
  });
});

it("a deletion that was proposed before the protection was applied is rejected", () => {
  client.addTopic("orders");
  const protecting = client.send(incrementalAlterConfigs, alterRequest("orders", [[PROTECTION, "true"]]));
  const deleting = client.send(deleteTopics, { topics: [{ name: "orders" }], timeoutMs });
  expect(imageOf("orders")!.configs.has(PROTECTION)).toBe(false);
  sim.until(() => protecting.settled && deleting.settled);
  expect(deleting.response!.responses[0]!.errorCode).toBe(errorCodes.POLICY_VIOLATION);
});

it("removing an override cannot shorten the retention, and a replacement keeps the protection", () => {
  client.ask(incrementalAlterConfigs, alterRequest("", [["log.retention.ms", "60000"]], BROKER));
  client.addTopic("orders", { [PROTECTION]: "true", "cleanup.policy": "compact", "retention.ms": "-1" });
  for (const { errorCode } of [
    alter("orders", ["retention.ms", null, DELETE]),
    alter("orders", ["cleanup.policy", null, DELETE]),
    replace("orders"),
  ]) {
    expect(errorCode).toBe(errorCodes.POLICY_VIOLATION);
  }
  expect(replace("orders", ["cleanup.policy", "compact"], ["retention.ms", "-1"]).errorCode).toBe(0);
  expect(alter("orders", ["cleanup.policy", "compact", SUBTRACT]).errorCode).toBe(0);
  expect(remove("orders").errorCode).toBe(errorCodes.POLICY_VIOLATION);
  useGroups();
  // The base of a subtraction is Kafka's default, which is delete.
  expect(alter(OFFSETS, ["cleanup.policy", "compact", SUBTRACT]).errorCode).toBe(errorCodes.POLICY_VIOLATION);
});

it.each(["", "1"])("a changed default of broker '%s' does not reach protected topics", (broker) => {
  client.addTopic("created", { [PROTECTION]: "true" });
  for (const name of ["altered", "_schemas", "plain"]) client.addTopic(name);
  expect(alter("altered", [PROTECTION, "true"]).errorCode).toBe(0);
  const retentions = () =>
    ["created", "altered", "_schemas", "plain"].map((name) => {
      return assemblyOf(sim.node)!.services.replicas.partition(imageOf(name)!.topicId, 0)!.config.retention;
    });
  const before = retentions();
  const defaults: Change[] = [
    ["log.retention.ms", "1"],
    ["log.retention.bytes", "1"],
  ];
  expect(client.ask(incrementalAlterConfigs, alterRequest(broker, defaults, BROKER))!.responses[0]!.errorCode).toBe(0);
  expect(retentions()).toEqual([...before.slice(0, 3), { ageMs: 1, sizeBytes: 1 }]);
});

it("the group coordinator starts afresh after its topic was deleted", () => {
  client.addTopic("t");
  const commit = (committedOffset: number) => {
    useGroups();
    const request = { groupId: "g", topics: [{ name: "t", partitions: [{ partitionIndex: 0, committedOffset }] }] };
    sim.eventually(() => client.ask(offsetCommit, request, { version: 8 })!.topics[0]!.partitions[0]!.errorCode === 0);
  };
  const committed = () => {
    useGroups();
    const ask = () => client.ask(offsetFetch, { groupId: "g", topics: null }, { version: 7 })!;
    sim.eventually(() => ask().errorCode === 0);
    return ask().topics.map(({ partitions }) => partitions[0]!.committedOffset);
  };
  commit(5);
  alter(OFFSETS, [PROTECTION, "false"]);
  expect(remove(OFFSETS).errorCode).toBe(0);
  expect(committed()).toEqual([]);
  commit(7);
  expect(committed()).toEqual([7]);
});
