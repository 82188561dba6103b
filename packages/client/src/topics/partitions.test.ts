import { expect, it } from "vitest";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { findLeaders } from "./partitions.ts";

it("tells a partition that does not exist from one without a leader", async () => {
  const topics = [{ name: "emails", errorCode: 0, partitions: [{ partitionIndex: 0, leaderId: -1 }] }];
  const cluster = {
    describeLeaders: async () => ({ topics }),
    metadataError: (message: string) => new ClientError("NOT_NOW", message),
  } as unknown as Cluster;
  const find = (partition: number) => findLeaders(cluster, [{ topic: "emails", partition }]);
  await expect(find(0)).rejects.toThrow("emails-0 has no leader");
  await expect(find(5)).rejects.toThrow("topic emails has no partition 5: was it deleted and created again?");
});
