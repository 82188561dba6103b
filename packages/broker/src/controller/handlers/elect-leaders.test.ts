import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { createTopic, registerNode, TestCluster } from "../../metadata/testing/cluster.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { electLeadersHandler } from "./elect-leaders.ts";

it("ElectLeaders reports a metadata log failure in every version, including v0 without a top-level error", () => {
  const cluster = new TestCluster();
  cluster.do(registerNode(1));
  cluster.do(createTopic({ name: "t", assignments: [[1]] }));
  const rejected = { error: errorCodes.REQUEST_TIMED_OUT, message: "no leader" };
  const propose: Services["propose"] = (_command, _options, done) => done(rejected);
  const handler = electLeadersHandler({ image: () => cluster.image, propose } as Services);
  for (const version of [0, 1, 2]) {
    const response = call(handler, version, { topicPartitions: [{ topic: "t", partitions: [0] }] }).response!;
    expect(response.errorCode).toBe(version === 0 ? 0 : rejected.error);
    expect(response.replicaElectionResults).toEqual([
      { topic: "t", partitionResult: [{ partitionId: 0, errorCode: rejected.error, errorMessage: rejected.message }] },
    ]);
  }
});
