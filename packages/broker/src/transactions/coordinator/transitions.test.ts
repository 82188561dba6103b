import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { ongoing, situation, transaction } from "./testing/metadata.ts";
import { EPOCH_MAX, type TransactionMetadata } from "./transaction-metadata.ts";
import {
  completed,
  type Decision,
  decideAdd,
  decideEnd,
  decideFence,
  decideInit,
  type Situation,
  type TransactionResult,
  verifyPartitions,
} from "./transitions.ts";

const LAST_EPOCH = EPOCH_MAX - 1;

/** Summarizes a decision for tables: the error name or the resulting state. */
function summarize(decision: Decision): string {
  if (decision.kind === "reject") return errorInfo(decision.error)!.name;
  if (decision.kind === "needsProducerId") return "needs a producer id";
  const { status, producerId, producerEpoch } = decision.kind === "keep" ? decision.metadata : decision.to;
  return `${decision.kind}: ${status} ${producerId}/${producerEpoch}`;
}

function changed(decision: Decision): TransactionMetadata {
  if (decision.kind !== "change") throw new Error(`expected a change, got ${summarize(decision)}`);
  return decision.to;
}

describe("InitProducerId", () => {
  const init = (at: Situation, expected: [number, number] | null = null) =>
    decideInit(
      {
        timeoutMs: 9000,
        expected: expected && { producerId: expected[0], producerEpoch: expected[1] },
      },
      at,
    );

  it("allocates a producer id for a new transactional id", () => {
    expect(summarize(init(situation(undefined)))).toBe("needs a producer id");
    const created = changed(init(situation(undefined, { newProducerId: 40 }), [7, 3]));
    expect(created).toEqual(
      transaction({ producerId: 40, producerEpoch: 0, timeoutMs: 9000, startedMs: -1, updatedMs: 5000 }),
    );
  });

  it("bumps the epoch, which fences the previous producer", () => {
    expect(changed(init(situation(transaction())))).toMatchObject({
      status: "Empty",
      producerEpoch: 4,
      lastProducerEpoch: -1,
      timeoutMs: 9000,
    });
    const ended = transaction({ status: "CompleteCommit", startedMs: 1000 });
    expect(changed(init(situation(ended)))).toMatchObject({ status: "Empty", producerEpoch: 4, startedMs: -1 });
  });

  it.each([
    ["PrepareCommit", "CONCURRENT_TRANSACTIONS"],
    ["PrepareAbort", "CONCURRENT_TRANSACTIONS"],
  ] as const)("waits while the transaction is in %s", (status, outcome) => {
    expect(summarize(init(situation(ongoing({ status }))))).toBe(outcome);
  });

  it("waits for an in-flight record before any other result", () => {
    expect(summarize(init(situation(transaction(), { busy: true }), [99, 9]))).toBe("CONCURRENT_TRANSACTIONS");
  });

  it("aborts an open transaction first", () => {
    expect(summarize(init(situation(ongoing())))).toBe("change: PrepareAbort 7/4");
  });

  describe("for a producer that recovers from an error (KIP-360)", () => {
    it.each([
      ["with its current id and epoch", [7, 3], "change: Empty 7/4"],
      ["with a fenced epoch", [7, 2], "PRODUCER_FENCED"],
      ["with a replaced id", [6, 3], "PRODUCER_FENCED"],
    ] as const)("%s", (_, expected, outcome) => {
      expect(summarize(init(situation(transaction()), [...expected]))).toBe(outcome);
    });

    it("repeats a lost response, but fences the producer once another one has started", () => {
      const first = changed(init(situation(transaction()), [7, 3]));
      const again = changed(init(situation(first), [7, 3]));
      expect(again).toMatchObject({ producerId: 7, producerEpoch: 4 });
      expect(summarize(init(situation(again), [7, 3]))).toBe("change: Empty 7/4");
      const other = changed(init(situation(again)));
      expect(summarize(init(situation(other), [7, 3]))).toBe("PRODUCER_FENCED");
      expect(summarize(init(situation(other), [7, 4]))).toBe("PRODUCER_FENCED");
    });

    it("repeats a lost response that exhausted the epochs", () => {
      const last = transaction({ producerEpoch: LAST_EPOCH, lastProducerEpoch: LAST_EPOCH - 1 });
      expect(summarize(init(situation(last), [7, LAST_EPOCH - 1]))).toBe(`change: Empty 7/${LAST_EPOCH}`);
      const rotated = changed(init(situation(last, { newProducerId: 8 }), [7, LAST_EPOCH]));
      expect(rotated).toMatchObject({ producerId: 8, producerEpoch: 0 });
      const again = changed(init(situation(rotated), [7, LAST_EPOCH]));
      expect(summarize(init(situation(again), [7, LAST_EPOCH]))).toBe("change: Empty 8/0");
    });
  });

  it("switches to a new producer id when the epochs are exhausted", () => {
    for (const producerEpoch of [LAST_EPOCH, EPOCH_MAX]) {
      const at = transaction({ producerEpoch });
      expect(summarize(init(situation(at)))).toBe("needs a producer id");
      expect(summarize(init(situation(at, { newProducerId: 8 })))).toBe("change: Empty 8/0");
    }
  });
});

describe("AddPartitionsToTxn", () => {
  const request = {
    producerId: 7,
    producerEpoch: 3,
    partitions: [
      { topic: "t", partition: 1 },
      { topic: "u", partition: 0 },
    ],
    transactionVersion: 2,
  };
  const partitions = new Map([
    ["t", new Set([1])],
    ["u", new Set([0])],
  ]);

  it.each(["Empty", "CompleteCommit", "CompleteAbort"] as const)("opens a transaction after %s", (status) => {
    const before = transaction({ status, startedMs: 1000 });
    const after = changed(decideAdd(request, situation(before)));
    expect(after).toMatchObject({ status: "Ongoing", partitions, startedMs: 5000, updatedMs: 5000 });
    expect(after.transactionVersion).toBe(2);
  });

  it("adds to an open transaction without resetting its start time", () => {
    const before = ongoing();
    const after = changed(decideAdd(request, situation(before)));
    expect(after).toMatchObject({ partitions: new Map([...partitions, ["t", new Set([0, 1])]]), startedMs: 1000 });
    expect(before.partitions).toEqual(new Map([["t", new Set([0])]]));
  });

  it("writes nothing for known partitions if the epoch identifies the transaction", () => {
    const open = ongoing({ partitions });
    expect(decideAdd(request, situation(open))).toEqual({ kind: "keep", metadata: open });
    expect(summarize(decideAdd({ ...request, transactionVersion: 0 }, situation(open)))).toBe("change: Ongoing 7/3");
  });

  it.each([
    ["an unknown id", undefined, {}, "INVALID_PRODUCER_ID_MAPPING"],
    ["another producer id", ongoing({ producerId: 8 }), {}, "INVALID_PRODUCER_ID_MAPPING"],
    ["another epoch", ongoing({ producerEpoch: 4 }), {}, "PRODUCER_FENCED"],
    ["an ending transaction", ongoing({ status: "PrepareCommit", producerEpoch: 4 }), {}, "CONCURRENT_TRANSACTIONS"],
    ["an in-flight record", ongoing({ producerId: 8 }), { busy: true }, "CONCURRENT_TRANSACTIONS"],
  ])("rejects %s", (_, current, rest, outcome) => {
    expect(summarize(decideAdd(request, situation(current, rest)))).toBe(outcome);
  });

  it("in verify-only mode, reports for each partition whether it is in the transaction", () => {
    const verify = (current: TransactionMetadata | undefined) =>
      verifyPartitions(request, current).map((error) => errorInfo(error)!.name);
    const open = ongoing({ partitions: new Map([["u", new Set([0])]]) });
    expect(verify(open)).toEqual(["TRANSACTION_ABORTABLE", "NONE"]);
    expect(verify({ ...open, producerEpoch: 4 })).toEqual(["PRODUCER_FENCED", "PRODUCER_FENCED"]);
    expect(verify({ ...open, status: "PrepareAbort" })[0]).toBe("CONCURRENT_TRANSACTIONS");
    expect(verify(undefined)[0]).toBe("INVALID_PRODUCER_ID_MAPPING");
  });
});

describe("EndTxn before transaction.version 2", () => {
  const end = (result: TransactionResult, current: TransactionMetadata | undefined, rest: Partial<Situation> = {}) =>
    summarize(decideEnd({ producerId: 7, producerEpoch: 3, result, transactionVersion: 0 }, situation(current, rest)));

  it.each([
    ["Empty", "INVALID_TXN_STATE", "INVALID_TXN_STATE"],
    ["Ongoing", "change: PrepareCommit 7/3", "change: PrepareAbort 7/3"],
    ["PrepareCommit", "CONCURRENT_TRANSACTIONS", "CONCURRENT_TRANSACTIONS"],
    ["PrepareAbort", "CONCURRENT_TRANSACTIONS", "CONCURRENT_TRANSACTIONS"],
    ["CompleteCommit", "change: CompleteCommit 7/3", "INVALID_TXN_STATE"],
    ["CompleteAbort", "INVALID_TXN_STATE", "change: CompleteAbort 7/3"],
  ] as const)("in %s", (status, commit, abort) => {
    expect(end("commit", ongoing({ status }))).toBe(commit);
    expect(end("abort", ongoing({ status }))).toBe(abort);
  });

  it("rejects fenced and unknown producers", () => {
    expect(end("commit", ongoing({ producerEpoch: 4 }))).toBe("PRODUCER_FENCED");
    expect(end("commit", ongoing({ producerId: 8 }))).toBe("INVALID_PRODUCER_ID_MAPPING");
    expect(end("commit", undefined)).toBe("INVALID_PRODUCER_ID_MAPPING");
    expect(end("commit", ongoing(), { busy: true })).toBe("CONCURRENT_TRANSACTIONS");
  });
});

describe("EndTxn from transaction.version 2 on", () => {
  const end = (
    result: TransactionResult,
    producerEpoch: number,
    current: TransactionMetadata | undefined,
    rest: Partial<Situation> = {},
  ) => summarize(decideEnd({ producerId: 7, producerEpoch, result, transactionVersion: 2 }, situation(current, rest)));

  it("ends an open transaction with the next epoch", () => {
    expect(end("commit", 3, ongoing())).toBe("change: PrepareCommit 7/4");
    expect(end("abort", 3, ongoing())).toBe("change: PrepareAbort 7/4");
    expect(end("commit", 2, ongoing())).toBe("PRODUCER_FENCED");
    expect(end("commit", 4, ongoing())).toBe("PRODUCER_FENCED");
  });

  /** Kafka's table: the results for a retry with the previous epoch, and for a request with the current epoch. */
  it.each([
    ["Empty", "abort", "PRODUCER_FENCED", "change: PrepareAbort 7/4"],
    ["Empty", "commit", "PRODUCER_FENCED", "INVALID_TXN_STATE"],
    ["CompleteAbort", "abort", "keep: CompleteAbort 7/3", "change: PrepareAbort 7/4"],
    ["CompleteAbort", "commit", "INVALID_TXN_STATE", "INVALID_TXN_STATE"],
    ["CompleteCommit", "abort", "INVALID_TXN_STATE", "change: PrepareAbort 7/4"],
    ["CompleteCommit", "commit", "keep: CompleteCommit 7/3", "INVALID_TXN_STATE"],
  ] as const)("in %s, to %s", (status, result, repeated, current) => {
    expect(end(result, 2, transaction({ status }))).toBe(repeated);
    expect(end(result, 3, transaction({ status }))).toBe(current);
    expect(end(result, 1, transaction({ status }))).toBe("PRODUCER_FENCED");
  });

  it("waits for an in-flight record before any other result", () => {
    expect(end("commit", 0, ongoing({ producerId: 8 }), { busy: true })).toBe("CONCURRENT_TRANSACTIONS");
    expect(end("commit", 2, ongoing({ status: "PrepareCommit" }))).toBe("CONCURRENT_TRANSACTIONS");
  });

  it("switches to a new producer id when the epochs are exhausted (KAFKA-18660)", () => {
    const open = ongoing({ producerEpoch: LAST_EPOCH });
    const request = { producerId: 7, producerEpoch: LAST_EPOCH, result: "commit", transactionVersion: 2 } as const;
    expect(summarize(decideEnd(request, situation(open)))).toBe("needs a producer id");
    const ending = changed(decideEnd(request, situation(open, { newProducerId: 8 })));
    expect(ending).toMatchObject({ producerId: 7, producerEpoch: EPOCH_MAX, nextProducerId: 8 });
    const ended = completed(ending, 6000);
    expect(ended).toMatchObject({ producerId: 8, producerEpoch: 0, previousProducerId: 7, nextProducerId: -1 });
    expect(summarize(decideEnd(request, situation(ended)))).toBe("keep: CompleteCommit 8/0");
    expect(summarize(decideEnd({ ...request, producerEpoch: 5 }, situation(ended)))).toBe(
      "INVALID_PRODUCER_ID_MAPPING",
    );
  });
});

describe("a producer whose transaction times out", () => {
  it("is fenced by one epoch (KAFKA-19367)", () => {
    expect(summarize(decideFence(situation(ongoing())))).toBe("change: PrepareAbort 7/4");
  });

  it("learns that its transaction was aborted, and gets the next epoch", () => {
    const aborted = completed(changed(decideFence(situation(ongoing()))), 6000);
    const end = { producerId: 7, producerEpoch: 3, transactionVersion: 2 };
    expect(summarize(decideEnd({ ...end, result: "abort" }, situation(aborted)))).toBe("keep: CompleteAbort 7/4");
    expect(summarize(decideEnd({ ...end, result: "commit" }, situation(aborted)))).toBe("INVALID_TXN_STATE");
  });

  it("can be fenced with the last epoch, after which there is another producer id", () => {
    const open = ongoing({ producerEpoch: LAST_EPOCH });
    expect(summarize(decideFence(situation(open)))).toBe("needs a producer id");
  });

  it("is not fenced once its transaction has ended", () => {
    expect(decideFence(situation(transaction()))).toEqual({ kind: "reject", error: errorCodes.INVALID_TXN_STATE });
  });
});
