import { describeConfigs, errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { ApiRequest } from "./api-request.ts";
import { readHealth } from "./health.ts";
import { MinIsr } from "./min-isr.ts";

const CLUSTER = { brokers: [], clusterAuthorizedOperations: -1 };

/** Returns a request to a cluster without topics. */
function requestTo(cluster: object): ApiRequest {
  const describe = async () => ({ topics: [] });
  return { cluster: { ...cluster, describe }, facts: {}, minIsr: new MinIsr() } as unknown as ApiRequest;
}

it("reports a failed data directory as chronik status does, and keeps the other findings of its node", async () => {
  const finding = { kind: "failedReplica", isProblem: true, isLocal: true, message: "EIO", advice: "", commands: [] };
  const health = { metadataIndex: 1, voters: [1], toleratedFailures: 0, findings: [finding] };
  const cluster = {
    brokers: async () => [1],
    request: async () => ({ results: [{ errorCode: errorCodes.KAFKA_STORAGE_ERROR }], health, ...CLUSTER }),
    checkResponse() {},
  };
  expect(await readHealth(requestTo(cluster))).toMatchObject({
    quorum: { voters: [1] },
    findings: [{ kind: "failedReplica" }, { kind: "failedDirectory", isProblem: true }],
  });
});

it("reports a disk as full or filling up when chronik status does, before a write has failed", async () => {
  const health = { metadataIndex: 1, voters: [1], toleratedFailures: 0, findings: [] };
  const cluster = {
    brokers: async () => [1, 2, 3],
    async request(nodeId: number, api: unknown) {
      if (api === describeConfigs) return { results: [{ configs: [{ value: nodeId === 3 ? "20" : "10" }] }] };
      const usableBytes = nodeId === 2 ? 20e6 : 60e6;
      return { results: [{ errorCode: errorCodes.NONE, totalBytes: 400e6, usableBytes }], health, ...CLUSTER };
    },
    checkResponse() {},
  };
  expect((await readHealth(requestTo(cluster))).findings).toMatchObject([
    { kind: "fullDisk", isProblem: true, message: "the disk of node 2 is full" },
    { kind: "lowDisk", isProblem: false, message: "the disk of node 3 is filling up" },
  ]);
});
