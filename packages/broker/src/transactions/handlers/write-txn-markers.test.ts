import { errorCodes, type RequestInputOf, type writeTxnMarkers } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { ManualTurns } from "../../testing/turns.ts";
import type { EndTransaction } from "../delivery/ports.ts";
import { writeTxnMarkersHandler } from "./write-txn-markers.ts";

const end = { producerId: 7, producerEpoch: 2, coordinatorEpoch: 5 };

function setup() {
  const turns = new ManualTurns();
  const written: unknown[] = [];
  /** Error by partition. A partition without an entry never responds. */
  const errors: Record<number, number> = {};
  const partitions: EndTransaction = {
    endTransaction: (at, end, done) => {
      written.push({ at, end });
      const error = errors[at.partition];
      if (error !== undefined) turns.defer(() => done(error));
    },
  };
  const services = { ports: { timers: turns } } as unknown as Services;
  const send = (markers: RequestInputOf<typeof writeTxnMarkers>["markers"], version = 2) =>
    call(writeTxnMarkersHandler(services, partitions), version, { markers });
  return { turns, written, errors, send };
}

it.each([1, 2])("responds for each partition when its marker is committed: v%i", (version) => {
  const { turns, written, errors, send } = setup();
  Object.assign(errors, { 0: errorCodes.NONE, 1: errorCodes.INVALID_PRODUCER_EPOCH, 5: errorCodes.NONE });
  const topics = [
    { name: "a", partitionIndexes: [0, 1] },
    { name: "b", partitionIndexes: [5] },
  ];
  const marker = { ...end, transactionResult: false, topics, ...(version > 1 && { transactionVersion: 2 }) };
  const box = send([marker, { ...marker, producerId: 8, transactionResult: true, topics: [] }], version);
  expect(box.response).toBeUndefined();
  turns.endTurn();
  expect(box.response).toEqual({
    markers: [
      {
        producerId: 7,
        topics: [
          {
            name: "a",
            partitions: [
              { partitionIndex: 0, errorCode: 0 },
              { partitionIndex: 1, errorCode: errorCodes.INVALID_PRODUCER_EPOCH },
            ],
          },
          { name: "b", partitions: [{ partitionIndex: 5, errorCode: 0 }] },
        ],
      },
      { producerId: 8, topics: [] },
    ],
  });
  const observed = { ...end, result: "abort", transactionVersion: version > 1 ? 2 : 0 };
  expect(written[2]).toEqual({ at: { topic: "b", partition: 5 }, end: observed });
});

it("reports the partitions whose marker did not commit in time", () => {
  const { turns, errors, send } = setup();
  errors[0] = errorCodes.NONE;
  const box = send([{ ...end, transactionResult: true, topics: [{ name: "a", partitionIndexes: [0, 1] }] }]);
  turns.advance(30_000);
  const { partitions } = box.response!.markers[0]!.topics[0]!;
  expect(partitions.map(({ errorCode }) => errorCode)).toEqual([0, errorCodes.REQUEST_TIMED_OUT]);
});

it("responds to an empty request", () => {
  const { send } = setup();
  expect(send([]).response).toEqual({ markers: [] });
});
