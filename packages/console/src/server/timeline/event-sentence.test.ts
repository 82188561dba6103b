import { expect, test } from "vitest";
import { burstSentence, eventSentence } from "./event-sentence.ts";

test.each([
  ["Kafka listener opened, node is ready: PLAINTEXT://localhost:9092", {}, "Node 2 started and is ready for clients."],
  ["leader changed", { reason: "node 1 is fenced" }, "Node 2 became the leader of orders-0 because node 1 is fenced."],
  [
    "leader changed",
    { reason: "unclean leader election" },
    "Node 2 became the leader of orders-0 in an unclean leader election.",
  ],
  [
    "ISR shrunk",
    { removed: "2,3", reason: "node 2 is fenced, node 3 was restarted" },
    "Nodes 2 and 3 left the in-sync replicas of orders-0 because node 2 is fenced and node 3 was restarted.",
  ],
  ["ISR expanded", { added: "2" }, "Node 2 caught up and joined the in-sync replicas of orders-0."],
  ["something new", {}, "Node 2 reported: something new: orders-0."],
])("describes %s", (message, fields, sentence) => {
  expect(eventSentence(2, message, { topicPartition: "orders-0", ...fields })).toBe(sentence);
});

test("describes the rest of a burst", () => {
  expect(burstSentence(2, "ISR shrunk", 19_900)).toBe('Node 2 had 19,900 more "ISR shrunk" events.');
});
