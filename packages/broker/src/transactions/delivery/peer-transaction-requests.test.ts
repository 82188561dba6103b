import { ProtocolError } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { decodePeerRequest, encodePeerRequest } from "../../controller/quorum/peer-requests.ts";
import {
  decodeTransactionRequest,
  decodeTransactionResponse,
  encodeErrors,
  encodeTransactionRequest,
  type PeerTransactionRequest,
} from "./peer-transaction-requests.ts";

const end = { producerId: 2 ** 52, producerEpoch: 32_767, coordinatorEpoch: 3, transactionVersion: 2 } as const;
const requests: readonly PeerTransactionRequest[] = [
  {
    kind: "markers",
    incarnation: "i",
    number: 9,
    firstOpen: 4,
    markers: [
      { end: { ...end, result: "commit" }, partitions: [{ topic: "ä", partition: 0, leaderEpoch: 5 }] },
      { end: { ...end, result: "abort" }, partitions: [] },
    ],
  },
  {
    kind: "partitions",
    requests: [
      {
        transactionalId: "t",
        producerId: 1,
        producerEpoch: 0,
        verifyOnly: true,
        transactionVersion: 0,
        partitions: [{ topic: "a", partition: 1 }],
      },
    ],
  },
];

it.each(requests)("a request round-trips, and is rejected if truncated: $kind", (request) => {
  const bytes = encodeTransactionRequest(request);
  expect(decodeTransactionRequest(bytes)).toEqual(request);
  for (let length = 1; length < bytes.length; length++) {
    expect(() => decodeTransactionRequest(bytes.subarray(0, length))).toThrow(ProtocolError);
  }
  expect(() => decodeTransactionRequest(Uint8Array.of(...bytes, 0))).toThrow(ProtocolError);
  // The general peer request decoder ignores it.
  expect(decodePeerRequest(bytes)).toBeUndefined();
});

it("a response round-trips, and is rejected if truncated", () => {
  const bytes = encodeErrors([0, -1, 90]);
  expect(decodeTransactionResponse(bytes)).toEqual({ errors: [0, -1, 90], logEndOffsets: [] });
  for (let length = 0; length < bytes.length; length++) {
    expect(() => decodeTransactionResponse(bytes.subarray(0, length))).toThrow(ProtocolError);
  }
});

it("other peer requests and empty input are not transaction requests", () => {
  expect(decodeTransactionRequest(encodePeerRequest({ kind: "clock" }))).toBeUndefined();
  expect(decodeTransactionRequest(new Uint8Array(0))).toBeUndefined();
});
