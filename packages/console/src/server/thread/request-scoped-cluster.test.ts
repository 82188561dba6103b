import { type Cluster, findOffsets, LATEST, PLAINTEXT } from "@chronik/client";
import { expect, it } from "vitest";
import { failureOf } from "../api/failure.ts";
import { RequestScopedCluster } from "./request-scoped-cluster.ts";

it("names the partition without a leader when the time for retries has passed", async () => {
  const partitions = [{ partitionIndex: 0, leaderId: -1, leaderEpoch: 1 }];
  const described = { brokers: [], controllerId: 1, topics: [{ name: "orders", errorCode: 0, partitions }] };
  const shared = { describe: async () => described } as unknown as Cluster;
  const options = { ownNode: 1, signal: new AbortController().signal, timeoutMs: 150 };
  const cluster = new RequestScopedCluster(shared, PLAINTEXT, options);
  const error = await findOffsets(cluster, [{ topic: "orders", partition: 0 }], LATEST).catch((thrown) => thrown);
  expect(failureOf(error, false)).toEqual({ status: 503, body: { error: "orders-0 has no leader: is a node down?" } });
});
