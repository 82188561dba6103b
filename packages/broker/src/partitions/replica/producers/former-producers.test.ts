import { describe, expect, it } from "vitest";
import { FormerProducers } from "./former-producers.ts";

const of = (producerId: number) => ({ topic: "topic", partition: 0, producerId });
const next = { producerEpoch: 0, nextSequence: 5 };

describe("FormerProducers", () => {
  it("keep the latest sequence per producer, and the most recent producers", () => {
    const former = new FormerProducers();
    former.note(of(1), { producerEpoch: 1, nextSequence: 2 });
    former.note(of(1), { producerEpoch: 0, nextSequence: 9 });
    expect(former.next(of(1))).toEqual({ producerEpoch: 1, nextSequence: 2 });
    for (let producerId = 2; producerId <= 10_001; producerId++) former.note(of(producerId), next);
    expect([former.next(of(1)), former.next(of(2)), former.next(of(10_001))]).toEqual([undefined, next, next]);
  });

  it("respond to other nodes only once this node knows the new topic", () => {
    const former = new FormerProducers();
    former.note(of(1), next);
    const topics = new Map([["new", {} as never]]);
    expect(former.lookUp({ ...of(1), topicId: "newer" }, topics)).toBeUndefined();
    expect(former.lookUp({ ...of(1), topicId: "new" }, topics)).toEqual(next);
    expect(former.lookUp({ ...of(2), topicId: "new" }, topics)).toBeNull();
  });
});
