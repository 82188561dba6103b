import { beforeEach, describe, expect, test } from "vitest";
import { EarlyAcks } from "./early-acks.ts";
import { FakeReplica } from "./testing/fake-log.ts";

let acks: EarlyAcks;
let replica: FakeReplica;

beforeEach(() => {
  acks = new EarlyAcks((topic) => topic === "t");
  replica = new FakeReplica();
  replica.fake.batches = [1, 2, 3].map((fill) => Uint8Array.of(fill));
});

describe("a topic with early acknowledgments", () => {
  test("keeps earlier acknowledgments and the leader's high watermark, up to the log end", () => {
    replica.durableEndOffset = 1;
    expect(acks.acknowledged(replica, 2)).toBe(2);
    replica.highWatermark = 3;
    expect(acks.acknowledged(replica, 2)).toBe(2);
    replica.leadingEpoch = 1;
    expect(acks.acknowledged(replica, 2)).toBe(3);
    expect(acks.acknowledged(replica, 9)).toBe(3);
  });

  test("does not rely on a node that is still registered from before its crash", () => {
    const registered = (nodeEpoch: number) => new Map([[1, { nodeEpoch, fenced: false, directoryId: "d" }]]);
    expect(acks.isOutdated("t", 1, registered(5))).toBe(false);
    acks.ended(1, 5);
    expect(acks.isOutdated("t", 1, registered(5))).toBe(true);
    expect(acks.isOutdated("other", 1, registered(5))).toBe(false);
    expect(acks.isOutdated("t", 1, registered(6))).toBe(false);
  });

  test.each([
    ["in the ISR", { isr: [1, 2] }, true],
    ["eligible", { isr: [2], elr: [1] }, true],
    ["neither", { isr: [2], elr: [3] }, false],
    ["the last replica, with the loss unrecorded", { isr: [1] }, true],
    [
      "the last replica, with the loss recorded",
      { isr: [1], unclean: { requested: false, last: { leaderEpoch: 1 } } },
      false,
    ],
  ])("must not trust a log that lost records: %s", (_name, image, isTrusted) => {
    const log = Object.assign(replica.fake, { topic: "t" }).asLog;
    expect(acks.excuses(log, { acknowledged: 4, highWatermark: 4 })).toBe(true);
    Object.assign(replica, { elr: undefined }, image);
    expect(acks.isTrusted(log, 1, replica.image)).toBe(isTrusted);
    expect(acks.isTrusted(log, 1, replica.image)).toBe(false);
  });
});

test("other topics must not lose records", () => {
  const log = Object.assign(replica.fake, { topic: "other" }).asLog;
  expect(acks.excuses(log, { acknowledged: 4, highWatermark: 4 })).toBe(false);
});
