import { encodeBatch, errorCodes, type FetchResponse, type MetadataResponse } from "@chronik/kafka-protocol";
import { expect, it, vi } from "vitest";
import { Cluster } from "../cluster.ts";
import { PartitionReader } from "./partition-reader.ts";

it("loses no records of one partition if another partition in the response fails", async () => {
  const cluster = new Cluster([]);
  const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, leaderId: 1 }));
  vi.spyOn(cluster, "describe").mockResolvedValue({
    topics: [{ name: "t", partitions }],
  } as unknown as MetadataResponse);
  const records = encodeBatch({ records: [{ timestamp: 0, key: null, value: null }] });
  const response = (...codes: number[]) => {
    const results = codes.map((errorCode, partitionIndex) => ({ partitionIndex, errorCode, records }));
    return { errorCode: 0, responses: [{ topic: "t", partitions: results }] } as unknown as FetchResponse;
  };
  const request = vi.spyOn(cluster, "request").mockResolvedValue(response(0, errorCodes.NOT_LEADER_OR_FOLLOWER));
  const positions = [0, 1].map((partition) => ({ topic: "t", partition, offset: 0, end: 1 }));
  const reader = new PartitionReader(cluster, positions, { isolation: "read_uncommitted", onNote: () => {} });
  expect(await reader.next()).toEqual([]);
  request.mockResolvedValue(response(0, 0));
  expect((await reader.next()).map(({ partition }) => partition)).toEqual([0, 1]);
});
