import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { decodeResponse } from "../wire.ts";
import { encodeCommittedFetch, FETCH, readCommittedFetch } from "./committed-fetch.ts";

const TRANSACTIONAL = 0b1_0000;
const CONTROL = 0b10_0000;
const ABORT_KEY = Buffer.from([0, 0, 0, 0]);
const COMMIT_KEY = Buffer.from([0, 0, 0, 1]);
/** Version 0 and coordinator epoch 0. */
const MARKER_VALUE = "\0".repeat(6);

/** Encodes a record batch with one record. */
function batch(options: {
  offset: number;
  producer: number;
  attributes?: number;
  key?: Buffer;
  value?: string;
}): Buffer {
  const { offset, producer, attributes = TRANSACTIONAL, key, value = "" } = options;
  const head = Buffer.alloc(61);
  const keyed = key === undefined ? Buffer.from([1]) : Buffer.concat([Buffer.from([2 * key.length]), key]);
  // Attributes, a timestamp of two bytes, offset 0.
  const content = Buffer.concat([
    Buffer.from([0, 0x80, 0x02, 0]),
    keyed,
    Buffer.from([2 * value.length]),
    Buffer.from(value),
    Buffer.from([0]),
  ]);
  const whole = Buffer.concat([head, Buffer.from([2 * content.length]), content]);
  whole.writeBigInt64BE(BigInt(offset), 0);
  whole.writeInt32BE(whole.length - 12, 8);
  whole.writeInt8(2, 16); // magic
  whole.writeInt16BE(attributes, 21);
  whole.writeBigInt64BE(BigInt(producer), 43);
  whole.writeInt32BE(1, 57);
  return whole;
}

const end = (offset: number, producer: number, key: Buffer) =>
  batch({ offset, producer, key, value: MARKER_VALUE, attributes: TRANSACTIONAL | CONTROL });

/** A Fetch v4 response for one partition. */
function response(aborted: readonly (readonly [producer: number, firstOffset: number])[], records: Buffer): Buffer {
  const head = Buffer.from("0000000100000000000000010001740000000100000002" + "0000", "hex");
  const offsets = Buffer.alloc(16 + 4 + 16 * aborted.length + 4);
  offsets.writeBigInt64BE(30n, 0);
  offsets.writeBigInt64BE(20n, 8);
  offsets.writeInt32BE(aborted.length, 16);
  for (const [index, [producer, firstOffset]] of aborted.entries()) {
    offsets.writeBigInt64BE(BigInt(producer), 20 + 16 * index);
    offsets.writeBigInt64BE(BigInt(firstOffset), 28 + 16 * index);
  }
  offsets.writeInt32BE(records.length, offsets.length - 4);
  return Buffer.concat([head, offsets, records]);
}

function read(from: number, aborted: Parameters<typeof response>[0], ...batches: Buffer[]) {
  return readCommittedFetch(decodeResponse(FETCH, response(aborted, Buffer.concat(batches))), from);
}

describe("a read_committed fetch", () => {
  it("requests committed records from an offset", () => {
    const request = encodeCommittedFetch("t", 2, 5);
    expect(request.readInt32BE(0)).toBe(request.length - 4);
    const body = "ffffffff 00000064 00000001 00100000 01 00000001 0001 74 00000001 00000002 0000000000000005 00100000";
    expect(request.toString("hex").endsWith(body.replaceAll(" ", ""))).toBe(true);
  });

  it("returns committed records and advances past the markers", () => {
    const fetched = read(10, [], batch({ offset: 10, producer: 1, value: "a" }), end(11, 1, COMMIT_KEY));
    expect(fetched).toEqual({
      errorCode: 0,
      highWatermark: 30,
      lastStableOffset: 20,
      nextOffset: 12,
      records: [{ offset: 10, key: null, headers: [], value: "a" }],
    });
  });

  it("omits aborted records, even if the fetch starts inside several aborted transactions", () => {
    const { records, nextOffset } = read(
      13,
      [
        [1, 10],
        [2, 12],
      ],
      batch({ offset: 13, producer: 2, value: "b" }),
      end(14, 2, ABORT_KEY),
      batch({ offset: 15, producer: 1, value: "a" }),
      end(16, 1, ABORT_KEY),
      batch({ offset: 17, producer: 2, value: "next" }),
      batch({ offset: 18, producer: 1, value: "plain", attributes: 0 }),
    );
    expect(records.map(({ value }) => value)).toEqual(["next", "plain"]);
    expect(nextOffset).toBe(19);
  });

  it("leaves a partial batch for the next fetch", () => {
    const second = batch({ offset: 11, producer: 1, value: "b" });
    const { records, nextOffset } = read(
      10,
      [],
      batch({ offset: 10, producer: 1, value: "a" }),
      second.subarray(0, 40),
    );
    expect(records.map(({ value }) => value)).toEqual(["a"]);
    expect(nextOffset).toBe(11);
  });

  it("rejects a batch that cannot be decompressed", () => {
    expect(() => read(0, [], batch({ offset: 0, producer: 1, attributes: 1 }))).toThrow("gzip failed");
  });
});

it("reads a batch that KafkaJS has compressed", () => {
  const GZIP = 1;
  const plain = batch({ offset: 3, producer: 1, attributes: GZIP, value: "a" });
  const compressed = Buffer.concat([plain.subarray(0, 61), gzipSync(plain.subarray(61))]);
  compressed.writeInt32BE(compressed.length - 12, 8);
  expect(read(3, [], compressed).records).toMatchObject([{ offset: 3, value: "a" }]);
});
