import { findCoordinator } from "@chronik/kafka-protocol";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const OFFSETS_TOPIC = "__consumer_offsets";

/** Starts two of three initial voters, with a topic and the offsets topic. The third has never started. */
function withoutTheThird(seed: number) {
  const world = new TestCluster({ seed, knobs: { broker: { bootstrapPolicy: "majority" } } });
  for (const id of [1, 2]) world.cluster.machine(id).start();
  world.until(() => world.cluster.readyNodes.length === 2);
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  const hasCoordinator = () =>
    client.request(1, findCoordinator, { coordinatorKeys: ["g"] })?.coordinators[0]?.errorCode === 0;
  world.eventually(hasCoordinator);
  return { world, client };
}

const inSync = (world: TestCluster, topic: string) =>
  world.cluster.ids.every((id) => world.replica(id, topic)?.isr.length === 3);

describe.each(seeds(3))("a partially bootstrapped cluster, seed %i", (seed) => {
  it("adds replicas on the third node without data loss, whichever node dies meanwhile", () => {
    const { world, client } = withoutTheThird(seed);
    expect(world.isr(TOPIC, 1)).toEqual(expect.arrayContaining([1, 2]));
    const acked: string[] = [];
    const produce = (count: number) => {
      for (; count > 0; count--) {
        acked.push(`v${acked.length}`);
        client.produceAcked(TOPIC, [acked.at(-1)!]);
      }
    };
    produce(20);
    world.cluster.machine(3).start();
    world.until(() => world.cluster.readyNodes.length === 3);
    // Before, while and after the replica is added, which happens within a second.
    world.queue.runFor(seed * 250);
    const dying = 1 + (seed % 3);
    world.cluster.machine(dying).powerCut();
    produce(10);
    world.cluster.machine(dying).start();
    world.until(() => inSync(world, TOPIC) && inSync(world, OFFSETS_TOPIC));
    // A non-idempotent producer retries after a lost response, so a record may be duplicated.
    expect([...new Set(client.consume(TOPIC))]).toEqual(acked);
    expect(world.fatal).toEqual([]);
  });
});
