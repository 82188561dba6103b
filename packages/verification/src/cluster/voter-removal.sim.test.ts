import { errorCodes, unregisterBroker } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

function setup(voters: number[]) {
  const broker = { voters, brokerSessionTimeoutMs: 9000 };
  const world = new TestCluster({ seed: 1, knobs: { joinersVote: false, broker } });
  const { cluster } = world;
  world.startAll();
  world.queue.runFor(3000);
  /** The error of each removal, and whether the node was still a voter when it was reported. */
  const results = new Map<number, { errorCode: number | undefined; isVoter: boolean }>();
  const remove = (brokerId: number, via: number): void => {
    const origin = { principal: "User:ANONYMOUS", clientHost: "operator", listener: "PLAINTEXT" };
    const context = { ...origin, apiVersion: 0, clientId: null, close: () => {} };
    const assembly = cluster.inspect(via)!;
    const { handlers } = assembly;
    const { quorum } = assembly.voting;
    cluster.simNode(via)!.post(() =>
      handlers.get(unregisterBroker.key)!.handle({ brokerId }, context, (response) => {
        const { errorCode } = response as { errorCode?: number };
        results.set(brokerId, { errorCode, isVoter: quorum.isVoter(brokerId) });
      }),
    );
  };
  return { world, cluster, results, remove };
}

const REMOVED = { errorCode: errorCodes.NONE, isVoter: false };
const STILL_NEEDED = { errorCode: errorCodes.REQUEST_TIMED_OUT, isVoter: true };

it("of two concurrent removals of the last two voters, only one succeeds", () => {
  const { world, results, remove } = setup([1, 2]);
  remove(1, 3);
  remove(2, 3);
  world.until(() => results.size === 2);
  expect([...results.values()]).toEqual([REMOVED, STILL_NEEDED]);
});

it("a removal does not succeed while the quorum needs the node because another voter has just frozen", () => {
  const { world, cluster, results, remove } = setup([1, 2, 3]);
  const controller = cluster.node(1)!.status()!.raft.leader!;
  const [frozen, leaving] = cluster.ids.filter((node) => node !== controller) as [number, number];
  cluster.machine(frozen).pause();
  world.queue.runFor(3000);
  remove(leaving, controller);
  world.until(() => results.size === 1);
  expect(results.get(leaving)).toEqual(STILL_NEEDED);
  cluster.machine(frozen).resume();
  world.until(() => !cluster.liveNodes.includes(leaving));
});

it.each([1, 2, 3])("voter %i responds to its own removal before it stops", (node) => {
  const { world } = setup([1, 2, 3]);
  expect(new TestClient(world).request(node, unregisterBroker, { brokerId: node })?.errorCode).toBe(errorCodes.NONE);
});
