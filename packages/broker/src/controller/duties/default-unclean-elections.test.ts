import { SeededRandom } from "@chronik/testkit";
import { Scope } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { UNCLEAN_ELECTIONS } from "../../config/index.ts";
import { ALL_NODES } from "../../metadata/image.ts";
import { createTopic, TOPIC_ID } from "../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { newTopicId } from "../../metadata/topic-id.ts";
import { DefaultUncleanElections } from "./default-unclean-elections.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const topicId = newTopicId(new SeededRandom(1));
const OFF = { name: UNCLEAN_ELECTIONS, value: "false" };

/** Node 1 is the controller. Node 2, the only in-sync replica, is down, and node 3 has a stale replica. */
function setup(topic: Parameters<typeof createTopic>[0] = {}) {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  const logger = new FakeLogger();
  const { cluster } = metadata;
  cluster.register(1, 2, 3);
  cluster.do(createTopic({ topicId, assignments: [[2, 3]], ...topic }));
  const unfence = () => cluster.do({ kind: "unfenceNode", nodeId: 3, nodeEpoch: cluster.node(3).nodeEpoch });
  cluster.fence(3);
  cluster.fence(2);
  unfence();
  const queries: ((response: Uint8Array | Error) => void)[] = [];
  const elections = new DefaultUncleanElections({
    self: 1,
    isEnabled: true,
    metadata,
    addressOf: (port) => ({ host: "localhost", port }),
    network: { ask: (_address, _request, done) => void queries.push(done) },
    clock: time,
    logger,
  });
  const scope = new Scope(time);
  scope.run(elections.run());
  /** Lets node 3 respond to a check, and returns the pending proposals. */
  const check = (response: Uint8Array | Error = Uint8Array.of(1)) => {
    time.advance(1000);
    for (const respond of queries.splice(0)) respond(response);
    return metadata.proposed;
  };
  return { time, metadata, cluster, logger, scope, unfence, check };
}

it("requests an election only once every live node has confirmed the setting", () => {
  const { check, logger } = setup();
  expect(check(Uint8Array.of(0))).toEqual([]);
  expect(check(new Error("timed out"))).toEqual([]);
  expect(logger.lines).toEqual([expect.stringContaining("have not confirmed")]);
  expect(check()).toEqual([{ kind: "electLeaders", partitions: [{ topicId, partitions: [0] }], unclean: true }]);
});

it.each([
  ["a topic that disables the setting", { configs: [OFF] }],
  ["an internal topic", { name: "__consumer_offsets" }],
  ["a topic of an earlier release", { topicId: TOPIC_ID }],
])("leaves %s offline", (_, topic) => {
  expect(setup(topic).check()).toEqual([]);
});

it.each<[string, (scene: ReturnType<typeof setup>) => void]>([
  ["a node starts", ({ cluster }) => cluster.register(4)],
  ["the controller resigns", ({ scope }) => scope.close()],
  [
    "the setting is disabled cluster-wide",
    ({ cluster }) => {
      const changes = [{ ...OFF, operation: "set" as const }];
      cluster.do({ kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes });
    },
  ],
])("requests nothing if %s while the nodes are queried", (_, change) => {
  const scene = setup();
  scene.time.advance(1000);
  change(scene);
  expect(scene.check()).toEqual([]);
});

it("waits before it repeats a request that ended without a leader", () => {
  const { time, metadata, cluster, unfence, check } = setup();
  check();
  metadata.commit();
  cluster.fence(3);
  unfence();
  expect(check()).toEqual([]);
  time.advance(30_000);
  expect(check()).toHaveLength(1);
});
