import { describe, expect, test } from "vitest";
import { encodeProducerSnapshot, producerSnapshotSize } from "./producer-snapshot.ts";
import { decodeTransactionSnapshot, encodeTransactionSnapshot } from "./transaction-snapshot.ts";

const aborted = Float64Array.of(7, 100, 110, 90, 2 ** 52, 200, 2 ** 53 - 1, 201);
const ended = Float64Array.of(300, 310);
const code = (code: string) => expect.objectContaining({ name: "ProtocolError", code });

describe("the transactions of a snapshot", () => {
  test("round-trip, even if there are none", () => {
    expect(decodeTransactionSnapshot(encodeTransactionSnapshot({ aborted, ended }))).toEqual({ aborted, ended });
    const none = { aborted: new Float64Array(0), ended: new Float64Array(0) };
    expect(decodeTransactionSnapshot(encodeTransactionSnapshot(none))).toEqual(none);
  });

  test("are rejected if a bit is flipped or bytes are missing", () => {
    const bytes = encodeTransactionSnapshot({ aborted, ended });
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const corrupted = Uint8Array.from(bytes);
      corrupted[bit >> 3]! ^= 1 << (bit & 7);
      expect(() => decodeTransactionSnapshot(corrupted)).toThrow(
        code(bit < 16 ? "UNSUPPORTED_VERSION" : "CHECKSUM_MISMATCH"),
      );
    }
    for (let length = 0; length < bytes.length; length++) {
      expect(() => decodeTransactionSnapshot(bytes.subarray(0, length))).toThrow();
    }
  });

  test("follow the producer entries", () => {
    const entry = {
      producerId: 7,
      producerEpoch: 2,
      lastSequence: 9,
      lastOffset: 104,
      offsetDelta: 4,
      timestamp: 1000,
    };
    for (const count of [0, 1, 3]) {
      const producers = encodeProducerSnapshot(Array(count).fill(entry), count);
      expect(producerSnapshotSize(Buffer.concat([producers, Buffer.alloc(99)]))).toBe(producers.length);
    }
    expect(() => producerSnapshotSize(new Uint8Array(9))).toThrow(code("TRUNCATED"));
  });
});
