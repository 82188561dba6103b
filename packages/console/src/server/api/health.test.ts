import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { ApiRequest } from "./api-request.ts";
import { readHealth } from "./health.ts";

it("reports a failed data directory as chronik status does, and keeps the other findings of its node", async () => {
  const finding = { kind: "failedReplica", isProblem: true, isLocal: true, message: "EIO", advice: "", commands: [] };
  const health = { metadataIndex: 1, voters: [1], toleratedFailures: 0, findings: [finding] };
  const cluster = {
    brokers: async () => [1],
    request: async () => ({ results: [{ errorCode: errorCodes.KAFKA_STORAGE_ERROR }], health }),
    checkResponse() {},
  };
  expect(await readHealth({ cluster } as unknown as ApiRequest)).toMatchObject({
    quorum: { voters: [1] },
    findings: [{ kind: "failedReplica" }, { kind: "failedDirectory", isProblem: true }],
  });
});

it("reports a disk as full when chronik status does, before a write has failed", async () => {
  const health = { metadataIndex: 1, voters: [1], toleratedFailures: 0, findings: [] };
  const cluster = {
    brokers: async () => [1, 2],
    async request(nodeId: number) {
      const usableBytes = nodeId === 1 ? 2 ** 26 : 2 ** 26 - 1;
      return { results: [{ errorCode: errorCodes.NONE, totalBytes: 400e6, usableBytes }], health };
    },
    checkResponse() {},
  };
  expect((await readHealth({ cluster } as unknown as ApiRequest)).findings).toMatchObject([
    { kind: "fullDisk", isProblem: true, message: "the disk of node 2 is full" },
  ]);
});
