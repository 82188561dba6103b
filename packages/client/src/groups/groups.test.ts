import { expect, it } from "vitest";
import type { Cluster } from "../cluster.ts";
import { findGroups } from "./groups.ts";

it("lists a group once even if a node that is cut off still claims it", async () => {
  const request = async (node: number) => ({
    errorCode: 0,
    groups: ["moved", `own-${node}`].map((groupId) => ({ groupId, groupType: "share" })),
  });
  const groups = await findGroups({ brokers: async () => [1, 2], request } as unknown as Cluster);
  expect(groups.map(({ groupId }) => groupId)).toEqual(["moved", "own-1", "own-2"]);
});
