import { Cluster, describeGroup, findGroups, PLAINTEXT } from "@chronik/client";
import {
  consumerGroupHeartbeat,
  consumerProtocolSubscription,
  errorCodes,
  joinGroup,
  offsetCommit,
} from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { sendRequest } from "../../../test/send-request.ts";
import { startNode } from "../start.ts";
import type { RunningNode } from "../types.ts";

let kafka: RunningNode;
beforeEach(async () => {
  kafka = await startNode({ memory: true, topics: [{ name: "orders", records: ["1", "2"] }, "payments"] });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await kafka.close();
});

const addressOf = ({ port }: RunningNode) => ({ host: "127.0.0.1", port });

function clientOf(node: RunningNode): Cluster {
  const cluster = new Cluster([addressOf(node)], PLAINTEXT);
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Joins with the consumer protocol. Returns a function that commits an offset of `orders`. */
async function join(
  groupId: string,
  subscription: { subscribedTopicNames?: string[]; subscribedTopicRegex?: string; instanceId?: string },
): Promise<(offset: number) => Promise<void>> {
  await clientOf(kafka).coordinatorOf(groupId);
  const memberId = "member";
  const body = { groupId, memberId, memberEpoch: 0, rebalanceTimeoutMs: 60_000, topicPartitions: [] };
  const { memberEpoch } = await vi.waitFor(async () => {
    const request = { ...body, subscribedTopicNames: [], ...subscription };
    const response = await sendRequest(addressOf(kafka), consumerGroupHeartbeat, request);
    expect(response.errorCode).toBe(errorCodes.NONE);
    return response;
  }, 30_000);
  return async (committedOffset) => {
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset }] }];
    const commit = { groupId, memberId, generationIdOrMemberEpoch: memberEpoch, topics };
    const response = await sendRequest(addressOf(kafka), offsetCommit, commit, 9);
    expect(response.topics[0]!.partitions[0]!.errorCode).toBe(errorCodes.NONE);
  };
}

test.each([{ subscribedTopicNames: ["orders", "payments", "missing"] }, { subscribedTopicRegex: "orders|pay.*" }])(
  "untilConsumed covers the subscription %o of a consumer protocol member",
  async (subscription) => {
    const commit = await join("shop", subscription);
    const until = () => kafka.untilConsumed("shop", { timeoutMs: 0 });
    await expect(until()).rejects.toThrow("nothing of orders-0");
    await commit(2);
    await until();
    await kafka.produce("payments", ["1"]);
    await expect(until()).rejects.toThrow("nothing of payments-0");
  },
);

test("untilConsumed names a subscription that matches no topic", async () => {
  await join("shop", { subscribedTopicNames: ["ordres"] });
  await expect(kafka.untilConsumed("shop", { timeoutMs: 0 })).rejects.toThrow(
    "no topic matches its subscription (ordres); existing groups: shop (Stable)",
  );
});

test("untilConsumed warns once before a test runner's timeout, and continues to wait", async () => {
  const commit = await join("shop", { subscribedTopicNames: ["orders"] });
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  const consumed = kafka.untilConsumed("shop");
  const now = performance.now.bind(performance);
  vi.spyOn(performance, "now").mockImplementation(() => now() + 3000);
  await vi.waitFor(() => expect(warn).toHaveBeenCalled(), 30_000);
  await commit(2);
  await consumed;
  expect(warn.mock.calls.map(([message]) => message)).toEqual([
    expect.stringMatching(/group shop after 3000 ms: .* nothing of orders-0.*; existing groups: shop \(Stable\)$/),
  ]);
});

test("untilConsumed warns if the broker closes during the wait", async () => {
  await join("shop", { subscribedTopicNames: ["orders"] });
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  const abandoned = expect(kafka.untilConsumed("shpo", { timeoutMs: 60_000 })).rejects.toThrow();
  await expect(kafka.untilConsumed("shpo", { timeoutMs: 50 })).rejects.toThrow("within 50 ms");
  await kafka.close();
  await abandoned;
  expect(warn.mock.calls.map(([message]) => message)).toEqual([
    expect.stringContaining("closes: it has no members and no committed offsets; existing groups: shop (Stable)"),
  ]);
});

test("describes consumer protocol members, which a fork removes and advanceTime expires", async () => {
  await join("shop", { subscribedTopicRegex: "ord.*", instanceId: "first" });
  const client = clientOf(kafka);
  const fork = await kafka.fork();
  onTestFinished(() => fork.close());
  expect(await describeGroup(clientOf(fork), "shop")).toMatchObject({ type: "consumer", state: "Empty", members: [] });
  expect(await findGroups(client)).toMatchObject([{ groupId: "shop", groupType: "consumer" }]);
  expect((await describeGroup(client, "shop")).members).toMatchObject([
    {
      instance: "first",
      client: "test",
      protocol: "consumer",
      topics: ["orders"],
      pattern: "ord.*",
      partitions: [{ topic: "orders", partition: 0 }],
    },
  ]);
  await kafka.advanceTime(60_000);
  expect((await describeGroup(client, "shop")).members).toEqual([]);
});

test("the controls see the classic members of a consumer protocol group", async () => {
  const commit = await join("shop", { subscribedTopicNames: ["orders"] });
  await commit(2);
  const protocols = [{ name: "range", metadata: consumerProtocolSubscription.encode({ topics: ["payments"] }, 3) }];
  const timeouts = { sessionTimeoutMs: 120_000, rebalanceTimeoutMs: 60_000 };
  const body = { groupId: "shop", memberId: "", protocolType: "consumer", protocols, ...timeouts };
  expect(await sendRequest(addressOf(kafka), joinGroup, body, 3)).toMatchObject({ errorCode: errorCodes.NONE });
  const client = clientOf(kafka);
  expect((await describeGroup(client, "shop")).members).toMatchObject([
    { protocol: "consumer", topics: ["orders"] },
    { protocol: "classic", topics: ["payments"] },
  ]);
  await kafka.produce("payments", ["1"]);
  await expect(kafka.untilConsumed("shop", { timeoutMs: 0 })).rejects.toThrow("nothing of payments-0");
  const fork = await kafka.fork();
  onTestFinished(() => fork.close());
  expect((await describeGroup(clientOf(fork), "shop")).members).toEqual([]);
  await kafka.advanceTime(60_000);
  // The group is downgraded when its last consumer protocol member expires.
  expect(await describeGroup(client, "shop")).toMatchObject({ type: "classic", members: [{ protocol: "classic" }] });
  await kafka.advanceTime(180_000);
  expect((await describeGroup(client, "shop")).members).toEqual([]);
});
