import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { NextSequence } from "../../../controller/quorum/ports.ts";
import type { LeaderBatch } from "../log/replica-state.ts";
import { type AskOthers, FormerProducers } from "./former-producers.ts";
import { UnknownProducers } from "./unknown-producers.ts";

const PRODUCER = { topic: "topic", partition: 3, producerId: 7 };
const append = { kind: "append" };
const rejected = (error: number) => ({ kind: "refused", error });
const notYet = rejected(errorCodes.LEADER_NOT_AVAILABLE);
const outOfOrder = rejected(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
const unknown = rejected(errorCodes.UNKNOWN_PRODUCER_ID);

/** A leader's partition that knows no producer yet. */
function fixture(options: { logEndOffset?: number; askOthers?: AskOthers } = {}) {
  const { logEndOffset = 0 } = options;
  const former = new FormerProducers();
  if (options.askOthers !== undefined) former.connect(options.askOthers);
  const producers = new UnknownProducers(
    {
      key: { topicId: "new", partition: PRODUCER.partition },
      topic: PRODUCER.topic,
      replica: { logEndOffset, knowsProducer: () => false },
    },
    former,
  );
  /** Checks a batch of an unknown producer, as the partition does. */
  const send = (baseSequence: number, producerEpoch = 0) => {
    const sent = batch(baseSequence, producerEpoch);
    const verdict = producers.check(sent);
    producers.decided(sent, verdict.kind === "append" ? "appended" : "refused");
    return verdict;
  };
  const reject = (baseSequence: number, producerEpoch = 0) =>
    producers.decided(batch(baseSequence, producerEpoch), "refused");
  return { former, producers, send, refuse: reject };
}

function batch(baseSequence: number, producerEpoch: number): LeaderBatch {
  const { producerId } = PRODUCER;
  return { bytes: new Uint8Array(0), recordCount: 1, maxTimestamp: 0, producerId, producerEpoch, baseSequence };
}

describe("UnknownProducers", () => {
  it("start an empty log with sequence 0", () => {
    const { send } = fixture();
    expect(send(1)).toEqual(unknown);
    expect(send(0)).toEqual(append);
  });

  it("start it at another sequence only on a retry after UNKNOWN_PRODUCER_ID", () => {
    const { send } = fixture();
    expect(send(5)).toEqual(unknown);
    expect(send(6)).toEqual(outOfOrder);
    expect(send(4)).toEqual(unknown);
    expect(send(5)).toEqual(outOfOrder);
    expect(send(4)).toEqual(append);
  });

  it("never overtake a batch that the leader has rejected", () => {
    const { send, refuse: reject } = fixture({ logEndOffset: 9 });
    reject(6);
    reject(5);
    reject(7);
    expect(send(6)).toEqual(outOfOrder);
    expect(send(5)).toEqual(append);
  });

  it("defer each batch once that is in flight behind a deferred one", () => {
    const { send } = fixture({ logEndOffset: 9 });
    expect([send(5), send(6), send(7)]).toEqual([notYet, notYet, notYet]);
    expect([send(6), send(7)]).toEqual([outOfOrder, outOfOrder]);
    expect(send(5)).toEqual(append);
  });

  it("never overtake across the sequence wraparound or in a new epoch", () => {
    const last = 2 ** 31 - 1;
    const { send, refuse: reject } = fixture({ logEndOffset: 9 });
    reject(last);
    expect(send(0)).toEqual(outOfOrder);
    reject(0, 1);
    expect(send(last)).toEqual(rejected(errorCodes.INVALID_PRODUCER_EPOCH));
    expect(send(1, 1)).toEqual(outOfOrder);
    expect(send(0, 1)).toEqual(append);
  });

  it("start at any sequence in a used log, but only on a retry, since an earlier batch may be in flight", () => {
    const { send } = fixture({ logEndOffset: 9 });
    expect(send(6)).toEqual(notYet);
    expect(send(7)).toEqual(notYet);
    expect(send(5)).toEqual(notYet);
    expect(send(6)).toEqual(notYet);
    expect(send(5)).toEqual(append);
  });
});

describe("UnknownProducers of a recreated topic", () => {
  const next: NextSequence = { producerEpoch: 2, nextSequence: 40 };

  it("continue after what was acknowledged in the deleted topic", () => {
    const { former, send } = fixture();
    former.note(PRODUCER, next);
    expect(send(41, 2)).toEqual(unknown);
    expect(send(40, 1)).toEqual(rejected(errorCodes.INVALID_PRODUCER_EPOCH));
    expect(send(40, 2)).toEqual(append);
  });

  it("never overtake a batch that was not acknowledged there, even after other producers wrote", () => {
    const { former, send } = fixture({ logEndOffset: 9 });
    former.note(PRODUCER, next);
    expect(send(41, 2)).toEqual(notYet);
    expect(send(40, 2)).toEqual(append);
  });

  it("wait for the other nodes' responses, and are then accepted", () => {
    const asked: { known: (next: NextSequence) => void; done: (allResponded: boolean) => void }[] = [];
    const askOthers: AskOthers = (producer, known, done) => {
      expect(producer).toEqual({ ...PRODUCER, topicId: "new" });
      asked.push({ known, done });
      return true;
    };
    const { send } = fixture({ askOthers });
    expect(send(40, 2)).toEqual(notYet);
    expect(send(41, 2)).toEqual(notYet);
    expect(asked.length).toBe(1);
    asked[0]!.known({ producerEpoch: 2, nextSequence: 30 });
    expect(send(40, 2)).toEqual(notYet);
    asked[0]!.known(next);
    asked[0]!.known({ producerEpoch: 1, nextSequence: 90 });
    asked[0]!.done(true);
    expect([send(41, 2), send(41, 2)]).toEqual([notYet, outOfOrder]);
    expect(send(40, 2)).toEqual(append);
  });

  it("defer the transactional batches in flight behind one that waits for the other nodes", () => {
    const { producers, send } = fixture({ askOthers: () => true });
    const overtake = (baseSequence: number) => producers.rejectOutOfOrder(batch(baseSequence, 0));
    expect([send(40), overtake(41), overtake(42)]).toEqual([notYet, notYet, notYet]);
    expect([send(40), overtake(41), overtake(42)]).toEqual([notYet, notYet, notYet]);
  });

  it("are rejected once no other node knows them", () => {
    const responses: ((allResponded: boolean) => void)[] = [];
    const { send } = fixture({ askOthers: (_producer, _known, done) => responses.push(done) > 0 });
    expect(send(40)).toEqual(notYet);
    responses.shift()!(false);
    expect(send(40)).toEqual(notYet);
    responses.shift()!(true);
    expect(send(40)).toEqual(unknown);
    expect(responses).toEqual([]);
  });
});
