import { crc32c } from "@chronik/crc32c";
import { expect, test, vi } from "vitest";
import { concatenated, framing, makeBatch } from "../../test/kafka-batch.ts";
import { WalFixture } from "../../test/wal-fixture.ts";
import { checkFollowerBatches, checkLeaderBatches, knownChecksum } from "./batches.ts";

const END = { logEndOffset: 0, lastEpoch: 0 };
const batchesOf = (...sizes: number[]) =>
  sizes.map((payloadBytes, baseOffset) => makeBatch({ baseOffset, payloadBytes, fill: baseOffset + 1 }));

test.each([[[5000]], [[20_000, 10, 7000]]])(
  "the checksum of batches of %j bytes follows from their headers",
  (sizes) => {
    const batches = batchesOf(...sizes);
    const whole = concatenated(batches);
    expect(knownChecksum(framing, checkLeaderBatches(framing, batches, END))).toBe(crc32c(whole));
    expect(knownChecksum(framing, checkFollowerBatches(framing, whole, { end: END }))).toBe(crc32c(whole));
  },
);

test("the checksum of small batches is left to the journal", () => {
  expect(knownChecksum(framing, checkLeaderBatches(framing, batchesOf(5000, 10), END))).toBeUndefined();
});

test("a follower verifies the batches that no other thread has verified", () => {
  const [first, second] = batchesOf(100, 100).map(({ bytes }) => bytes);
  const verify = vi.fn(framing.verify);
  const verifyingReader = { bytesMin: 1, read: () => false, hasVerified: (bytes: Uint8Array) => bytes === first };
  const fixture = new WalFixture({ verifyingReader, framing: { ...framing, verify } });
  const log = fixture.create();
  log.appendAsFollower(first!, fixture.outcomes.done("first"));
  log.appendAsFollower(second!, fixture.outcomes.done("second"));
  expect(verify.mock.calls).toEqual([[second]]);
  expect(log.logEndOffset).toBe(2);
});
