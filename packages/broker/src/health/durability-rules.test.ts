import { SeededRandom } from "@chronik/testkit";
import { expect, it } from "vitest";
import { STANDARD_TOPIC_CONFIG, UNCLEAN_ELECTIONS } from "../config/index.ts";
import { createTopic, TestCluster } from "../metadata/testing/cluster.ts";
import { newTopicId } from "../metadata/topic-id.ts";
import type { ConfiguredDurability } from "./durability-rules.ts";
import { topicRules } from "./topic-rules.ts";

const NEW_ID = newTopicId(new SeededRandom(1));
const CONFIGURED: ConfiguredDurability = {
  topicDefaults: { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas: 2 },
  transactions: { topicMinInsyncReplicas: 2 },
};
const MIN_ISR_1 = [{ name: "min.insync.replicas", value: "1" }];

/** Returns the findings of a topic. Unless it is given an id, an earlier release has created it. */
function findings(
  nodes: readonly number[],
  topic: Parameters<typeof createTopic>[0],
  configured: Partial<ConfiguredDurability> = {},
): string[] {
  const cluster = new TestCluster();
  cluster.register(...nodes);
  cluster.do(createTopic(topic));
  const check = topicRules(cluster.image, { ...CONFIGURED, ...configured });
  return check(cluster.topic(topic?.name)).map(
    ({ isProblem, kind, commands }) => `${isProblem ? "problem" : "note"} ${kind}: ${commands[0]?.args.join(" ")}`,
  );
}

it("points out an older topic that still allows unclean elections", () => {
  const configs = [{ name: UNCLEAN_ELECTIONS, value: "true" }];
  expect(findings([1], { configs })).toEqual([
    `note uncleanElections: configs delete --topic orders ${UNCLEAN_ELECTIONS}`,
  ]);
  expect(findings([1], { configs }, { uncleanElections: true })).toEqual([]);
  expect(findings([1], { configs, topicId: NEW_ID })).toEqual([]);
});

it("reports a single copy in a larger cluster, as a problem if a former default defeats the minimum ISR", () => {
  const byDefault = { replicationFactor: 1, replicationFactorMin: 1 };
  const finding = "singleCopy: topics alter --replication-factor 3 orders";
  expect(findings([1], byDefault)).toEqual([]);
  expect(findings([1, 2, 3], { replicationFactor: 2 })).toEqual([]);
  expect(findings([1, 2, 3, 4], byDefault)).toEqual([`problem ${finding}`]);
  expect(findings([1, 2, 3], { ...byDefault, configs: MIN_ISR_1 })).toEqual([`note ${finding}`]);
  expect(findings([1, 2, 3], { ...byDefault, topicId: NEW_ID })).toEqual([`note ${finding}`]);
  expect(findings([1, 2, 3], { replicationFactor: 1 })).toEqual([`note ${finding}`]);
});

it.each(["__transaction_state", "__share_group_state"])("reports a weak minimum ISR once %s has grown", (name) => {
  const topic = { name, internal: true, replicationFactor: 3, replicationFactorMin: 1, configs: MIN_ISR_1 } as const;
  expect(findings([1], topic)).toEqual([]);
  expect(findings([1, 2, 3], topic)).toEqual([`problem weakMinIsr: configs set --topic ${name} min.insync.replicas=2`]);
  const lowered = { topicMinInsyncReplicas: 1 };
  expect(findings([1, 2, 3], topic, { transactions: lowered, shareGroups: lowered })).toEqual([]);
});
