import { expect, it } from "vitest";
import { oneNodeOptions } from "../nodejs/one-node-options.ts";
import { STANDARD_AUTHORIZER } from "./acl-configs.ts";
import { statedSettings, withSharedSettings } from "./shared-options.ts";
import { agreeOnSettings, SHARED_SETTINGS, unsetValue } from "./shared-settings.ts";

const WEEK = "604800000";

/** `null` stands for a node that omits the setting, and for a cluster that has its default. */
it.each([
  ["log.retention.ms", "-1", ["-1", "-1", null], "-1"],
  ["log.retention.ms", "-1", [null, null, null], "-1"],
  ["log.retention.ms", "-1", [WEEK, WEEK, null], "-1"],
  ["log.retention.ms", "-1", [WEEK, WEEK, WEEK], WEEK],
  ["log.retention.ms", null, ["1000", null, null], null],
  ["log.retention.ms", null, [null, "-1", "1000"], "-1"],
  ["log.retention.ms", "1000", ["1000", "1000", null], "1000"],
  ["log.retention.ms", "1000", [null, null, null], null],
  ["log.cleanup.policy", "compact", [null, null], "compact"],
  ["log.cleanup.policy", null, ["compact", "delete"], ""],
  ["log.cleanup.policy", "", ["compact", "compact"], "compact"],
  ["log.cleanup.policy", "", [null, null], null],
  ["log.cleanup.policy", "compact,delete", [null], null],
  ["offsets.retention.minutes", null, ["60", null], null],
  ["offsets.retention.minutes", null, ["60", "120"], "120"],
  ["min.insync.replicas", null, ["1", "1", null], null],
  ["min.insync.replicas", null, ["1", "1", "1"], "1"],
  ["min.insync.replicas", "1", [null, null, null], null],
  ["delete.topic.enable", null, ["false", null], "false"],
  ["authorizer.class.name", STANDARD_AUTHORIZER, [null, null], STANDARD_AUTHORIZER],
  ["authorizer.class.name", STANDARD_AUTHORIZER, ["", null], STANDARD_AUTHORIZER],
  ["authorizer.class.name", STANDARD_AUTHORIZER, ["", ""], ""],
  ["super.users", null, ["User:a;User:b", null, "User:b"], "User:b"],
  ["compression.type", null, ["lz4", null], "lz4"],
  ["compression.type", "lz4", ["zstd", "lz4"], "lz4"],
  ["compression.type", "lz4", [null, null], null],
])("%s=%j with the statements %j becomes %j", (name, before, stated, after) => {
  const values = (value: string | null) => new Map(value === null ? [] : [[name, value]]);
  expect(agreeOnSettings(values(before), stated.map(values))).toEqual(values(after));
});

it("the node that enables the authorizer may allow everyone, but not once another node that has it omits that", () => {
  const name = "allow.everyone.if.no.acl.found";
  const strict = new Map([["authorizer.class.name", STANDARD_AUTHORIZER]]);
  const lenient = new Map([...strict, [name, "true"]]);
  expect(agreeOnSettings(new Map(), [lenient, new Map()])).toEqual(lenient);
  expect(agreeOnSettings(new Map(), [lenient, strict])).toEqual(strict);
  expect(agreeOnSettings(lenient, [new Map([[name, "true"]])])).toEqual(lenient);
});

it("keeps the defaults with which stored metadata logs are replayed", () => {
  expect(Object.fromEntries(SHARED_SETTINGS.keys().map((name) => [name, unsetValue(name)]))).toMatchInlineSnapshot(`
    {
      "allow.everyone.if.no.acl.found": "false",
      "authorizer.class.name": "",
      "compression.type": "producer",
      "default.replication.factor": "3",
      "delete.topic.enable": "true",
      "log.cleaner.delete.retention.ms": "86400000",
      "log.cleaner.max.compaction.lag.ms": "9223372036854775807",
      "log.cleaner.min.compaction.lag.ms": "0",
      "log.cleanup.policy": "delete",
      "log.message.timestamp.after.max.ms": "3600000",
      "log.message.timestamp.before.max.ms": "9223372036854775807",
      "log.message.timestamp.type": "CreateTime",
      "log.retention.bytes": "-1",
      "log.retention.ms": "604800000",
      "message.max.bytes": "1048588",
      "min.insync.replicas": "2",
      "offsets.retention.minutes": "-1",
      "offsets.topic.replication.factor": "3",
      "producer.id.expiration.ms": "86400000",
      "remote.backup.retention.ms": "604800000",
      "share.coordinator.state.topic.min.isr": "2",
      "share.coordinator.state.topic.replication.factor": "3",
      "super.users": "",
      "transaction.state.log.min.isr": "2",
      "transaction.state.log.replication.factor": "3",
      "transactional.id.expiration.ms": "604800000",
    }
  `);
});

const options = oneNodeOptions({ dataDir: "/data", clusterId: "c", incarnation: "i", directoryId: "d" });

it("a node states what the operator has set, in any unit, even if that is the default", () => {
  const name = "log.retention.ms";
  expect(statedSettings(options).has(name)).toBe(false);
  const nodeConfigs = new Map([["log.retention.hours", { value: "168", source: "static" } as const]]);
  expect(statedSettings({ ...options, nodeConfigs }).get(name)).toBe(WEEK);
});

it("a node that inherits values uses and describes them", () => {
  const other = new Map([
    ["log.retention.ms", "-1"],
    ["log.cleanup.policy", "compact,delete"],
    ["log.cleaner.min.compaction.lag.ms", "9223372036854775807"],
    ["offsets.retention.minutes", "60"],
    ["remote.backup.retention.ms", "5000"],
    ["delete.topic.enable", "false"],
    ["share.coordinator.state.topic.min.isr", "3"],
    ["compression.type", "lz4"],
    ["authorizer.class.name", STANDARD_AUTHORIZER],
    ["super.users", "User:a;User:b"],
  ]);
  const inheriting = withSharedSettings(options, other, "static");
  expect(Object.fromEntries(statedSettings(inheriting))).toEqual(Object.fromEntries(other));
  expect(inheriting.acls).toEqual({ superUsers: new Set(["User:a", "User:b"]), allowsEveryoneWithoutAcl: false });
  expect(inheriting.nodeConfigs.get("log.retention.ms")).toEqual({ value: "-1", source: "static" });
});
