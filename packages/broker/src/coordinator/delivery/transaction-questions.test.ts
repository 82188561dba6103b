import { ProtocolError } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { decodePeerQuestion, encodePeerQuestion } from "../../cluster/quorum/peer-questions.ts";
import {
  decodeTransactionQuestion,
  decodeTransactionResponse,
  encodeErrors,
  encodeTransactionQuestion,
  type TransactionQuestion,
} from "./transaction-questions.ts";

const end = { producerId: 2 ** 52, producerEpoch: 32_767, coordinatorEpoch: 3, transactionVersion: 2 } as const;
const questions: readonly TransactionQuestion[] = [
  {
    ...{ kind: "markers", incarnation: "i", number: 9, firstOpen: 4 },
    markers: [
      { end: { ...end, result: "commit" }, partitions: [{ topic: "ä", partition: 0, leaderEpoch: 5 }] },
      { end: { ...end, result: "abort" }, partitions: [] },
    ],
  },
  {
    kind: "partitions",
    requests: [
      {
        ...{ transactionalId: "t", producerId: 1, producerEpoch: 0, verifyOnly: true, transactionVersion: 0 },
        partitions: [{ topic: "a", partition: 1 }],
      },
    ],
  },
];

it.each(questions)("a question arrives as it was sent, and cut short it is none: $kind", (question) => {
  const bytes = encodeTransactionQuestion(question);
  expect(decodeTransactionQuestion(bytes)).toEqual(question);
  for (let length = 1; length < bytes.length; length++) {
    expect(() => decodeTransactionQuestion(bytes.subarray(0, length))).toThrow(ProtocolError);
  }
  expect(() => decodeTransactionQuestion(Uint8Array.of(...bytes, 0))).toThrow(ProtocolError);
  // Whoever answers the other questions does not know it.
  expect(decodePeerQuestion(bytes)).toBeUndefined();
});

it("an answer arrives as it was sent, and cut short it is none", () => {
  const bytes = encodeErrors([0, -1, 90]);
  expect(decodeTransactionResponse(bytes)).toEqual({ errors: [0, -1, 90], logEndOffsets: [] });
  for (let length = 0; length < bytes.length; length++) {
    expect(() => decodeTransactionResponse(bytes.subarray(0, length))).toThrow(ProtocolError);
  }
});

it("other questions, and none at all, are not about transactions", () => {
  expect(decodeTransactionQuestion(encodePeerQuestion({ kind: "clock" }))).toBeUndefined();
  expect(decodeTransactionQuestion(new Uint8Array(0))).toBeUndefined();
});
