import { topicNamed } from "@chronik/broker/internal";
import { expect, test } from "vitest";
import { createTopic, TestCluster } from "../../../broker/src/metadata/testing/cluster.ts";
import { groupConfigCommands } from "./topic-group-configs.ts";
import type { StoredTopic } from "./topic-groups.ts";

const TOPICS = "chronik.queue.topics";
const PAUSED = "chronik.queue.paused.topics";
const ATTEMPTS = "share.delivery.count.limit";

type Configs = Record<string, string>;

function configure(cluster: TestCluster, configs: Configs): void {
  const changes = Object.entries(configs).map(([name, value]) => ({ name, value, operation: "set" as const }));
  cluster.do({ kind: "alterGroupConfigs", groupId: "mailers", replace: true, changes });
}

/** @param meanwhile The group's configurations when the commands are applied. */
function restored(now: Configs, name = "emails", meanwhile = now): Configs {
  const cluster = new TestCluster().register(1);
  cluster.do(createTopic({ name: "emails", configs: [{ name: "chronik.queue.enable", value: "true" }] }));
  configure(cluster, { [TOPICS]: "emails,sms", [PAUSED]: "emails", [ATTEMPTS]: "3" });
  const source = { image: cluster.image, topic: topicNamed(cluster.image, "emails") } as StoredTopic;
  configure(cluster, now);
  const commands = groupConfigCommands(source, [], cluster.image, name);
  configure(cluster, meanwhile);
  for (const command of commands) cluster.do(command);
  return Object.fromEntries(cluster.image.groupConfigs.get("mailers")!.configs);
}

test("a group gets back its configurations, but not its other queues", () => {
  expect(restored({})).toEqual({ [TOPICS]: "emails", [PAUSED]: "emails", [ATTEMPTS]: "3" });
});

test("later values stay, and so does a resumption", () => {
  const now = { [TOPICS]: "emails", [PAUSED]: "", [ATTEMPTS]: "7" };
  expect(restored(now)).toEqual(now);
  expect(restored({}, "emails", { [ATTEMPTS]: "7" })).toMatchObject({ [ATTEMPTS]: "7" });
});

test("a queue with a new name is added to the lists", () => {
  const now = { [TOPICS]: "emails", [PAUSED]: "", [ATTEMPTS]: "7" };
  expect(restored(now, "old")).toEqual({ ...now, [TOPICS]: "emails,old", [PAUSED]: "old" });
});
