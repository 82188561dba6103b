import {
  alterClientQuotas,
  alterPartitionReassignments,
  alterShareGroupOffsets,
  errorCodes,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import { importUsers } from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import { CONFIG_RESOURCE } from "../../config/index.ts";
import { ADMIN_CHANGES } from "./admin-changes.ts";

const changes = ({ key }: { key: number }, request: object, response: object) =>
  ADMIN_CHANGES.get(key)!(request as never, response as never);
const REJECTED = { errorCode: errorCodes.INVALID_REQUEST };

it("tells a move from its cancellation, and omits a rejected one", () => {
  const partitions = [[2, 3], null, [9]].map((replicas, partitionIndex) => ({ partitionIndex, replicas }));
  const results = [{ partitionIndex: 0 }, { partitionIndex: 1 }, { partitionIndex: 2, ...REJECTED }];
  expect(
    changes(
      alterPartitionReassignments,
      { topics: [{ name: "orders", partitions }] },
      { responses: [{ name: "orders", partitions: results }] },
    ),
  ).toEqual(["orders-0 to nodes 2,3", "orders-1 (move canceled)"]);
});

it("shows the offset that a share group was reset to", () => {
  const topics = [{ topicName: "jobs", partitions: [{ partitionIndex: 1, startOffset: 40 }] }];
  expect(changes(alterShareGroupOffsets, { groupId: "workers", topics }, { responses: topics })).toEqual([
    "workers: jobs-1 to offset 40",
  ]);
});

it("does not show the rejected repetition of a share group's offset", () => {
  const topicsOf = (...partitions: object[]) => [{ topicName: "jobs", partitions }];
  const topics = topicsOf({ partitionIndex: 1, startOffset: 40 }, { partitionIndex: 1, startOffset: -5 });
  const responses = topicsOf({ partitionIndex: 1 }, { partitionIndex: 1, errorCode: 42 });
  expect(changes(alterShareGroupOffsets, { groupId: "workers", topics }, { responses })).toEqual([
    "workers: jobs-1 to offset 40",
  ]);
});

it("shows the quotas that were set or removed, and not those of a rejected repetition", () => {
  const entity = [{ entityType: "user", entityName: "bob" }];
  const ops = [
    { key: "producer_byte_rate", value: 10, remove: false },
    { key: "consumer_byte_rate", value: 0, remove: true },
  ];
  const entries = [ops, ops.slice(1)].map((each) => ({ entity, ops: each }));
  expect(changes(alterClientQuotas, { entries }, { entries: [{ entity }, { entity, ...REJECTED }] })).toEqual([
    "user bob: producer_byte_rate=10 consumer_byte_rate=",
  ]);
});

it("shows a node's throttle, but no other value of a node", () => {
  const configs = [
    { name: "leader.replication.throttled.rate", value: "1000" },
    { name: "listener.name.a.ssl.key.password", value: "secret" },
  ];
  const resources = [{ resourceType: CONFIG_RESOURCE.broker, resourceName: "1", configs }];
  expect(changes(incrementalAlterConfigs, { resources }, { responses: resources })).toEqual([
    "node 1: leader.replication.throttled.rate=1000 listener.name.a.ssl.key.password",
  ]);
});

it("names the operation of each change to a setting", () => {
  const configs = [0, 1, 2, 3].map((configOperation) => ({
    name: "cleanup.policy",
    value: "compact",
    configOperation,
  }));
  const resources = [{ resourceType: CONFIG_RESOURCE.topic, resourceName: "orders", configs }];
  expect(changes(incrementalAlterConfigs, { resources }, { responses: resources })).toEqual([
    "topic orders: cleanup.policy=compact cleanup.policy= cleanup.policy+=compact cleanup.policy-=compact",
  ]);
});

it("shows only the names of the users that an import has created", () => {
  const users = ["alice", "bob"].map((name) => ({ name, credentials: [{ storedKey: new Uint8Array(32) }] }));
  const response = {
    users: [
      { name: "alice", outcome: "new" },
      { name: "bob", outcome: "existing" },
    ],
  };
  expect(changes(importUsers, { dryRun: false, users }, response)).toEqual(["alice"]);
  expect(changes(importUsers, { dryRun: true, users }, response)).toEqual([]);
});
