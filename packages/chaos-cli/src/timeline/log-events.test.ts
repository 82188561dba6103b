import { expect, test } from "vitest";
import { eventsOfLog } from "./log-events.ts";

const LOG = `2026-12-24 08:44:57.077 INFO  controller election role=follower term=1 leader=1
2026-12-24 08:44:57.333 INFO  startup 7/7 Kafka listener opened, node is ready: PLAINTEXT://127.0.0.1:25645 peers=25648
2026-12-24 08:44:57.647 INFO  topic created topic=orders partitions=1
2026-12-24 08:44:59.806 WARN  node fenced: its replicas are offline node=3 nodeEpoch=7
2026-12-24 08:44:59.811 INFO  ISR shrunk topicPartition=orders-2 isr=1,2 leaderEpoch=1 removed=3 reason="node 3 is \\"fenced\\""
2026-12-24 08:45:00.296 INFO  controller election role=candidate term=2 leader=null
2026-12-24 08:45:00.807 INFO  ISR shrunk: and 41 more
{"level":30,"msg":"leader changed"}
    at stack (file.js:1:2)
2026-12-24 08:45`;

test("extracts cluster events and the affected nodes from a node's log", () => {
  const events = eventsOfLog(LOG, 2).map(({ atMs, node, kind, phase = "", text }) =>
    [new Date(atMs).toISOString().slice(17, 23), node, kind, phase, text].join(" "),
  );
  expect(events).toEqual([
    "57.077 1 election  became the controller: term=1",
    "57.333 2 process ends startup 7/7 Kafka listener opened, node is ready: PLAINTEXT://127.0.0.1:25645; peers=25648",
    "59.806 3 fencing begins node fenced: its replicas are offline; node=3, nodeEpoch=7",
    '59.811 3 isr  ISR shrunk: orders-2, isr=1,2, leaderEpoch=1, removed=3 (node 3 is "fenced")',
    "00.296 2 election  has no controller: term=2",
    "00.807  isr  ISR shrunk: and 41 more",
  ]);
});
