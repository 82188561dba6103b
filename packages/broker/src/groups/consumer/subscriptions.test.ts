import { expect, it, vi } from "vitest";
import { RegexScheduler } from "../../coordinator/regex-scheduler.ts";
import { ManualTurns } from "../../testing/turns.ts";
import type { TopicNames } from "../topic-names.ts";
import { ConsumerMember, Roster } from "./consumer-member.ts";
import { EMPTY_METADATA, type MemberMetadata } from "./member.ts";
import { countOf } from "./owned-partitions.ts";
import { NEW_ASSIGNMENT } from "./stored-consumer-group.ts";
import { Subscriptions } from "./subscriptions.ts";
import { Targets } from "./targets.ts";
import { TopicPatterns } from "./topic-patterns.ts";

const NAMES = Array.from({ length: 20 }, (_, index) => `t${index}`);

/** Topics with five partitions each, whose ids are their names. */
function setup({ hasAuthorizer = true } = {}) {
  const existing = (name: string) => (NAMES.includes(name) ? name : undefined);
  const topics: TopicNames = {
    partitionCount: () => 5,
    nameOf: existing,
    idOf: existing,
    all: () => NAMES.map((name): [string, string] => [name, name]),
    version: 1,
  };
  const clock = { monotonicMs: vi.fn(() => 0) };
  const patterns = new TopicPatterns(topics, new RegexScheduler({ clock, timers: new ManualTurns() }));
  const subscriptions = new Subscriptions(topics, patterns, () => hasAuthorizer);
  const roster = new Roster();
  let memberCount = 0;
  const join = (metadata: Partial<MemberMetadata>, maySee: ConsumerMember["maySee"] = () => true) => {
    const member = new ConsumerMember(`m${memberCount++}`, { ...EMPTY_METADATA, ...metadata }, NEW_ASSIGNMENT);
    member.maySee = maySee;
    roster.add(member);
    return member;
  };
  const owners = () =>
    [...roster.all()].flatMap(({ memberId, target }) =>
      [...target].flatMap(([topic, partitions]) => Array.from(partitions, (index) => `${memberId} ${topic} ${index}`)),
    );
  return { clock, subscriptions, targets: new Targets(roster, { clock, subscriptions }), join, owners };
}

it("a name with a comma is not confused with a list of names", () => {
  const { subscriptions, join } = setup();
  expect([...subscriptions.topicsOf(join({ topicNames: ["t1,t2"] }))]).toEqual([]);
  expect([...subscriptions.topicsOf(join({ topicNames: ["t1", "t2"] }))]).toEqual(["t1", "t2"]);
});

it.each<[string, (index: number) => Partial<MemberMetadata>]>([
  ["equal lists", () => ({ topicNames: [...NAMES] })],
  ["lists in different orders", (index) => ({ topicNames: [...NAMES.slice(index), ...NAMES.slice(0, index)] })],
  ["equal patterns", () => ({ topicRegex: "t.*" })],
  ["different patterns with the same matches", (index) => ({ topicRegex: `t.*|x${index}` })],
  ["lists or patterns", (index) => (index % 2 === 0 ? { topicRegex: "t.*" } : { topicNames: NAMES })],
  ["a list and a pattern each", (index) => ({ topicNames: ["t0", `t${index}`], topicRegex: "t[1-9].*" })],
])("members with %s share one topic set, and only a new member's partitions move", (_, subscriptionOf) => {
  const { subscriptions, targets, join, owners } = setup();
  const members = Array.from({ length: 10 }, (_, index) => join(subscriptionOf(index)));
  expect(new Set(members.map((member) => subscriptions.topicsOf(member))).size).toBe(1);
  targets.choose(1);
  const before = owners();
  const added = join(subscriptionOf(10));
  targets.choose(2);
  expect(countOf(added.target)).toBe(9);
  expect(owners().filter((owner) => !before.includes(owner))).toHaveLength(9);
});

it("only a new member's partitions move if the same topic is hidden from all members", () => {
  const { targets, join, owners } = setup();
  const joinOne = () => join({ topicRegex: "t.*" }, (topic) => topic !== "t0");
  for (let index = 0; index < 10; index++) joinOne();
  targets.choose(1);
  const before = owners();
  expect(before).toHaveLength(95);
  const added = joinOne();
  targets.choose(2);
  expect(owners().filter((owner) => !before.includes(owner))).toHaveLength(countOf(added.target));
});

it("a member whose permissions are unknown gets new topics only if there is no authorizer", () => {
  const sizes = [true, false].map((hasAuthorizer) => {
    const { subscriptions, join } = setup({ hasAuthorizer });
    return subscriptions.topicsOf(join({ topicRegex: "t.*" }, null)).size;
  });
  expect(sizes).toEqual([0, 20]);
});

it("permissions that become known cause one assignment at the next check", () => {
  const { clock, targets, join } = setup();
  join({ topicRegex: "t.*" });
  targets.choose(1);
  expect(targets.areOutdated()).toBe(false);
  targets.permissionsChanged();
  expect(targets.areOutdated()).toBe(false);
  clock.monotonicMs.mockReturnValue(1000);
  expect(targets.areOutdated()).toBe(true);
  targets.choose(1);
  clock.monotonicMs.mockReturnValue(2000);
  expect(targets.areOutdated()).toBe(false);
});
