import { ProtocolError } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { PeerMessage } from "../../peers/messages.ts";
import { MARKERS, type MarkersRequest, OUTCOMES, PARTITIONS } from "./peer-transaction-requests.ts";

const end = { producerId: 2 ** 52, producerEpoch: 32_767, coordinatorEpoch: 3, transactionVersion: 2 } as const;
const markers: MarkersRequest = {
  incarnation: "i",
  number: 9,
  firstOpen: 4,
  markers: [
    { end: { ...end, result: "commit" }, partitions: [{ topic: "ä", partition: 0, leaderEpoch: 5 }] },
    { end: { ...end, result: "abort" }, partitions: [] },
  ],
};
const producer = { producerId: 1, producerEpoch: 0 };
const partitions = [{ topic: "a", partition: 1 }];
const addition = { ...producer, transactionalId: "t", verifyOnly: true, transactionVersion: 0, partitions };
const query = { ...producer, topic: "a", topicId: "id", partition: 1, start: { leaderEpoch: 2, offset: 3 } };

it.each<[string, PeerMessage, unknown]>([
  ["markers", MARKERS.body, markers],
  ["partitions", PARTITIONS.body, [addition]],
  ["outcomes", OUTCOMES.body, [{ query, partitions: [{ partition: 4, leaderEpoch: 5 }] }]],
  ["response", MARKERS.response, { errors: [0, -1, 90], logEndOffsets: [] }],
])("a message round-trips, and is rejected if truncated: %s", (_, message, value) => {
  const bytes = message.encode(value);
  expect(message.decode(bytes)).toEqual(value);
  for (let length = 0; length < bytes.length; length++) {
    expect(() => message.decode(bytes.subarray(0, length))).toThrow(ProtocolError);
  }
  expect(() => message.decode(Uint8Array.of(...bytes, 0))).toThrow(ProtocolError);
});
