import {
  describeTopicPartitions,
  errorCodes,
  fetch,
  metadata,
  produce,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import type { Services } from "../../requests/dispatch/services.ts";
import { produceBody } from "../../testing/sim-client.ts";
import { ALLOWS_ALL, authorized } from "./authorized.ts";
import { OPEN_ID, SECRET_ID } from "./testing/case.ts";
import { DenyingNode } from "./testing/denying-node.ts";

type Page = ResponseOf<typeof describeTopicPartitions>;

const world = new DenyingNode();
const { client, handlers } = world;

beforeEach(() => {
  world.denied = [];
});

it("handlers are not wrapped if the program's authorizer allows everything", () => {
  expect(authorized(handlers, { ports: { authorizer: ALLOWS_ALL } } as Services)).toBe(handlers);
});

it("the authorizer receives the client's identity", () => {
  client.ask(metadata, { topics: [{ name: "open" }] });
  expect(world.lastClient).toMatchObject({
    principal: "User:ANONYMOUS",
    clientHost: "/127.0.0.1",
    listener: "PLAINTEXT",
  });
});

it("Fetch responds immediately for an unauthorized topic, and reads the others", () => {
  world.denied = ["read topic secret"];
  const partitions = [{ partition: 0, partitionMaxBytes: 1000 }];
  const wait = { maxWaitMs: 30_000, minBytes: 1_000_000, maxBytes: 1_000_000 };
  const send = (version: number, topics: readonly object[]) => {
    const body = { ...wait, topics: topics.map((topic) => ({ ...topic, partitions })) };
    const { responses } = client.ask(fetch, body, { version, withinMs: 1000 })!;
    return responses.map((topic) => [topic.partitions[0]!.errorCode, topic.partitions[0]!.records?.length ?? 0]);
  };
  const results = [
    [errorCodes.TOPIC_AUTHORIZATION_FAILED, 0],
    [errorCodes.NONE, expect.toSatisfy((bytes: number) => bytes > 0)],
  ];
  expect(send(12, [{ topic: "secret" }, { topic: "open" }])).toEqual(results);
  expect(send(fetch.versionMax, [{ topicId: SECRET_ID }, { topicId: OPEN_ID }])).toEqual(results);
  world.denied = ["read topic none"];
  expect(send(12, [{ topic: "none" }])).toEqual([[errorCodes.TOPIC_AUTHORIZATION_FAILED, 0]]);
  expect(send(fetch.versionMax, [{ topicId: "3".repeat(32) }])).toEqual([[errorCodes.UNKNOWN_TOPIC_ID, 0]]);
});

it("Produce with acks=0 closes the connection, and appends what is allowed", () => {
  world.denied = ["write topic secret"];
  const [open, secret] = ["open", "secret"].map((topic) => produceBody(topic, ["b"], { acks: 0 }));
  const topicData = [...secret!.topicData!, ...open!.topicData!];
  expect(client.ask(produce, { ...open, topicData }, { version: 9 })).toBeUndefined();
  expect(client.consume("open")).toEqual(["a", "b"]);
  expect(client.consume("secret")).toEqual(["a"]);
});

it("the DescribeTopicPartitions cursor does not reveal an unauthorized topic", () => {
  world.denied = ["describe topic secret"];
  const names: string[] = [];
  for (let cursor: Page["nextCursor"] = null; ;) {
    const page: Page = client.ask(describeTopicPartitions, { topics: [], responsePartitionLimit: 1, cursor })!;
    names.push(...page.topics.map(({ name }) => name!));
    cursor = page.nextCursor;
    if (cursor === null) break;
    expect(cursor.topicName).not.toBe("secret");
  }
  expect(new Set(names)).toEqual(new Set(["__consumer_offsets", "open"]));
});
