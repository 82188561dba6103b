import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { LeaderBatch } from "../log/replica-state.ts";
import { UnknownProducers } from "./unknown-producers.ts";

const append = { kind: "append" };
const rejected = (error: number) => ({ kind: "refused", error });
const notYet = rejected(errorCodes.LEADER_NOT_AVAILABLE);
const outOfOrder = rejected(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);

/** A leader's partition that knows no producer yet. */
function fixture({ mayOvertake = false } = {}) {
  const producers = new UnknownProducers({ replica: { knowsProducer: () => false } });
  /** Checks a batch of an unknown producer, as the partition does. */
  const send = (baseSequence: number, producerEpoch = 0) => {
    const sent = { ...batch(baseSequence, producerEpoch), mayOvertake };
    const verdict = producers.check(sent);
    producers.decided(sent, verdict.kind === "append" ? "appended" : "refused");
    return verdict;
  };
  const reject = (baseSequence: number, producerEpoch = 0) =>
    producers.decided(batch(baseSequence, producerEpoch), "refused");
  return { send, refuse: reject };
}

function batch(baseSequence: number, producerEpoch: number): LeaderBatch {
  return { bytes: new Uint8Array(0), recordCount: 1, maxTimestamp: 0, producerId: 7, producerEpoch, baseSequence };
}

describe("UnknownProducers", () => {
  it("start at any sequence", () => {
    expect(fixture().send(40)).toEqual(append);
  });

  it("start at sequence 0 even if a batch may have been rejected", () => {
    expect(fixture({ mayOvertake: true }).send(0)).toEqual(append);
  });

  it("never overtake a batch that the leader has rejected", () => {
    const { send, refuse: reject } = fixture();
    reject(6);
    reject(5);
    reject(7);
    expect(send(6)).toEqual(outOfOrder);
    expect(send(5)).toEqual(append);
  });

  it("defer each batch once that is in flight behind a deferred one", () => {
    const { send } = fixture({ mayOvertake: true });
    expect([send(5), send(6), send(7)]).toEqual([notYet, notYet, notYet]);
    expect([send(6), send(7)]).toEqual([outOfOrder, outOfOrder]);
    expect(send(5)).toEqual(append);
  });

  it("never overtake across the sequence wraparound or in a new epoch", () => {
    const last = 2 ** 31 - 1;
    const { send, refuse: reject } = fixture();
    reject(last);
    expect(send(0)).toEqual(outOfOrder);
    reject(0, 1);
    expect(send(last)).toEqual(rejected(errorCodes.INVALID_PRODUCER_EPOCH));
    expect(send(1, 1)).toEqual(outOfOrder);
    expect(send(0, 1)).toEqual(append);
  });

  it("start only on a retry if an earlier batch may be outstanding", () => {
    const { send } = fixture({ mayOvertake: true });
    expect(send(6)).toEqual(notYet);
    expect(send(7)).toEqual(notYet);
    expect(send(5)).toEqual(notYet);
    expect(send(6)).toEqual(notYet);
    expect(send(5)).toEqual(append);
  });
});
