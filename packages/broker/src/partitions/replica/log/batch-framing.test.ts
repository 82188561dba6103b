import { encodeBatch } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { kafkaBatchFraming } from "./batch-framing.ts";

it("accepts the copy of a compacted batch only if it matches the checksum or the records of the corrupt one", () => {
  const compacted = (value: number) => {
    const records = [{ timestamp: 1, key: null, value: Uint8Array.of(value) }];
    return encodeBatch({ baseOffset: 0, lastOffsetDelta: 1, records });
  };
  const own = compacted(1);
  for (const position of [0, 18, own.length - 1]) {
    const corrupt = own.map((byte, at) => (at === position ? byte ^ 1 : byte));
    const accepted = [own, compacted(2)].map((copy) => kafkaBatchFraming.isCopyOf!(copy, () => corrupt));
    expect(accepted, `byte ${position}`).toEqual([true, false]);
  }
});
