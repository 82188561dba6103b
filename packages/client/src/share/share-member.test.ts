import { errorCodes, findCoordinator, type RequestOf, shareGroupHeartbeat } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { FakeCluster } from "../testing/fake-cluster.ts";
import { ShareMember } from "./share-member.ts";

it.for(["moved", "failed"])("leaves its group if the coordinator has %s since the last heartbeat", async (what) => {
  const fake = await FakeCluster.start(2);
  let coordinator = fake.nodes[0]!;
  const epochs: number[] = [];
  for (const node of fake.nodes) {
    node.handlers.set(findCoordinator, () => coordinator);
    node.handlers.set(shareGroupHeartbeat, ({ memberEpoch }: RequestOf<typeof shareGroupHeartbeat>) => {
      if (node !== coordinator) return { errorCode: errorCodes.NOT_COORDINATOR };
      epochs.push(memberEpoch);
      return { memberEpoch: 1, heartbeatIntervalMs: 60_000, assignment: null };
    });
  }
  const member = await new Promise<ShareMember>((resolve, onError) => {
    const joining = new ShareMember(fake.client(), {
      group: "g",
      topics: ["t"],
      onAssignment: () => resolve(joining),
      onError,
    });
    void joining.run();
  });
  if (what === "failed") for (const socket of coordinator.sockets) socket.destroy();
  coordinator = fake.nodes[1]!;
  await member.leave();
  expect(epochs).toEqual([0, -1]);
});
