import { encodeEndTxnMarker, stampBaseOffset } from "@chronik/kafka-protocol";
import { describe, expect, test } from "vitest";
import { LogShadow } from "./log-shadow.ts";
import { demandStableOffset, stableOffsetOf, stableOffsetsAhead } from "./stable-offset.ts";
import { batchOf, FakeLog } from "./testing/fake-log.ts";

/** Each word is a batch: `-` without a transaction, `1` in a transaction of producer 1, and `1!` its marker. */
function shadowOf(batches: string): LogShadow {
  const log = new FakeLog();
  const shadow = LogShadow.of(log.asLog);
  for (const [offset, word] of batches.split(" ").entries()) {
    const producer = { producerId: Number.parseInt(word, 10), producerEpoch: 0, transactional: true };
    const bytes = word.endsWith("!")
      ? encodeEndTxnMarker({ ...producer, result: "commit", coordinatorEpoch: 0, timestamp: 0 })
      : batchOf(offset, word, 1, word === "-" ? {} : { ...producer, baseSequence: 0 });
    stampBaseOffset(bytes, 0, offset);
    log.appendAsFollower(bytes, () => {});
  }
  return shadow;
}

describe("the last stable offset", () => {
  test.each([
    ["- - -", 0, 2, 2],
    ["- 1 - 1", 0, 4, 1],
    ["1 2 1!", 0, 3, 1],
    ["1 2 2!", 0, 3, 0],
    ["1 1! 1", 0, 3, 2],
    ["- 1 1!", 0, 2, 1],
    ["- 1 1!", 0, 3, 3],
    ["1 - 1", 1, 3, 2],
  ])("of %s from %i with the high watermark %i is %i", (batches, startOffset, highWatermark, expected) => {
    expect(stableOffsetOf(shadowOf(batches), startOffset, highWatermark)).toBe(expected);
  });

  test("of a replica must be the derived one, or the log start offset after a deletion", () => {
    const check = (reported: number, startOffset: number) => () =>
      demandStableOffset({ reported, derived: 5, startOffset }, () => "t-0");
    expect(check(5, 0)).not.toThrow();
    expect(check(2, 2)).not.toThrow();
    for (const wrong of [check(6, 0), check(0, 0), check(3, 2)]) expect(wrong).toThrow("does not match the log");
  });

  test("of a restarted replica may count the committed markers above its high watermark", () => {
    const shadow = shadowOf("1 - 2 - 1! 2!");
    const accepted = (markersEnd: number) =>
      stableOffsetsAhead(shadow, { startOffset: 0, highWatermark: 4, markersEnd });
    expect([accepted(4), accepted(5), accepted(6)]).toEqual([[], [2], [2, 4]]);
    const check = (reported: number) => () =>
      demandStableOffset({ reported, derived: 0, ahead: accepted(6), startOffset: 0 }, () => "t-0");
    expect(check(2)).not.toThrow();
    expect(check(3)).toThrow("does not match the log");
  });
});
