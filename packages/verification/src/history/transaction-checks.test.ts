import { describe, expect, it } from "vitest";
import type { OutcomeType } from "./operation.ts";
import { HistoryBuilder } from "./testing/history-builder.ts";

const IN_A = { transaction: "A" };

describe("a transaction", () => {
  const ended = (type: OutcomeType) =>
    new HistoryBuilder().transaction("A", type).send("p-0", 0, IN_A).send("p-1", 1, IN_A);

  it("is valid if it is fully present or fully absent, matching its outcome", () => {
    expect(ended("ok").log("p-0@0 p-1@1").committedLog("p-0@0 p-1@1").names()).toEqual([]);
    expect(ended("fail").log("p-0@0 p-1@1").committedLog("").names()).toEqual([]);
    for (const records of ["p-0@0 p-1@1", ""]) {
      expect(ended("info").log("p-0@0 p-1@1").committedLog(records).names()).toEqual([]);
    }
  });

  it("that was committed must be present", () => {
    expect(ended("ok").log("p-0@0 p-1@1").committedLog("").names()).toEqual(["lost-transaction"]);
    expect(ended("ok").log("p-0@0 p-1@1").committedLog("p-0@0").names()).toEqual(["lost-transaction"]);
  });

  it("that was not committed must not be read", () => {
    expect(ended("fail").log("p-0@0 p-1@1").committedLog("p-1@1").names()).toEqual(["aborted-read"]);
    const polled = ended("fail").log("p-0@0 p-1@1").committedLog("").seek("c", 0);
    expect(polled.poll("c", 0, "p-0@0", null, true).names()).toEqual(["aborted-read"]);
  });

  it("is visible to read_uncommitted consumers as soon as it is written", () => {
    const read = ended("fail").log("p-0@0 p-1@1").committedLog("").seek("c", 0).poll("c", 0, "p-0@0 p-1@1");
    expect(read.names()).toEqual([]);
  });

  it("is never torn", () => {
    expect(ended("info").log("p-0@0 p-1@1").committedLog("p-1@1").names()).toEqual(["torn-transaction"]);
    const polled = ended("info").log("p-0@0 p-1@1").committedLog("").seek("c", 0).poll("c", 0, "p-0@0", null, true);
    expect(polled.names()).toEqual(["torn-transaction"]);
  });

  it("may lack records that were deleted or compacted away", () => {
    expect(ended("ok").log("p-1@1", { startOffset: 1 }).committedLog("p-1@1").names()).toEqual([]);
    const compacted = { compacted: true };
    expect(ended("ok").log("p-1@1").committedLog("p-1@1").names(compacted)).toEqual([]);
    const replacing = ended("ok").transaction("B", "fail").send("q-0", 2, { transaction: "B" });
    expect(replacing.log("q-0@2").committedLog("").names(compacted)).toContain("lost-transaction");
  });
});

describe("a read_committed consumer", () => {
  const builder = () =>
    new HistoryBuilder()
      .send("p-0", 0)
      .transaction("A", "fail")
      .send("x-0", 1, IN_A)
      .transaction("B", "ok")
      .send("x-1", 2, { transaction: "B" })
      .send("p-1", 3)
      .log("p-0@0 x-0@1 x-1@2 p-1@3")
      .committedLog("p-0@0 x-1@2 p-1@3")
      .seek("c", 0);

  it("skips only aborted records", () => {
    expect(builder().poll("c", 0, "p-0@0 x-1@2 p-1@3", null, true).names()).toEqual([]);
    expect(builder().poll("c", 0, "p-0@0 p-1@3", null, true).names()).toEqual(["int-poll-skip"]);
    expect(builder().poll("c", 0, "p-0@0 x-1@2").names()).toEqual(["int-poll-skip"]);
  });

  it("may commit offsets past aborted records", () => {
    expect(builder().poll("c", 0, "p-0@0 x-1@2 p-1@3", "g", true).commit(1, 4).names()).toEqual([]);
    expect(builder().poll("c", 0, "p-0@0 p-1@3", "g", true).commit(1, 4).names()).toContain("unseen");
    const aborted = new HistoryBuilder().transaction("A", "fail").send("x-0", 0, IN_A).log("x-0@0").committedLog("");
    expect(aborted.commit(1, 1).names()).toEqual([]);
  });
});

describe("offsets", () => {
  const at = (offset: number) => ({ offsets: { group: "g", topic: "t", partition: 0, offset } });
  const builder = (second: OutcomeType) =>
    new HistoryBuilder()
      .transaction("A", "ok", at(1))
      .send("p-0", 0, IN_A)
      .transaction("B", second, at(2))
      .send("p-1", 1, { transaction: "B" })
      .log("p-0@0 p-1@1");
  const read = (from: HistoryBuilder, offset: number, metadata: string) =>
    from.done("reader", { f: "committed", group: "g", topic: "t", partition: 0, generation: null, offset, metadata });

  it("are those of the last committed transaction", () => {
    expect(read(builder("ok").committedLog("p-0@0 p-1@1"), 2, "B").names()).toEqual([]);
    expect(read(builder("fail").committedLog("p-0@0"), 1, "A").names()).toEqual([]);
    expect(read(builder("info").committedLog("p-0@0 p-1@1"), 2, "B").names()).toEqual([]);
    expect(read(builder("info").committedLog("p-0@0"), 1, "A").names()).toEqual([]);
  });

  it("are lost if the group has older ones or none", () => {
    expect(read(builder("ok").committedLog("p-0@0 p-1@1"), 1, "A").names()).toEqual(["lost-commit"]);
    expect(read(builder("info").committedLog("p-0@0 p-1@1"), 1, "A").names()).toEqual(["lost-commit"]);
    expect(read(builder("fail").committedLog("p-0@0"), -1, "").names()).toEqual(["lost-commit"]);
  });

  it("must not be visible without the records of their transaction", () => {
    expect(read(builder("fail").committedLog("p-0@0"), 2, "B").names()).toEqual(["aborted-commit"]);
    expect(read(builder("info").committedLog("p-0@0"), 2, "B").names()).toEqual(["aborted-commit"]);
  });
});

describe("a fenced producer", () => {
  const initialised = (producerEpoch: number) =>
    ({ f: "init-producer", transactionalId: "x", producerId: 1, producerEpoch }) as const;

  it("must not write", () => {
    const builder = () => new HistoryBuilder().done("x", initialised(0)).transaction("A", "fail").send("p-0", 0, IN_A);
    expect(builder().done("y", initialised(1)).log("p-0@0").committedLog("").names()).toEqual([]);
    const late = builder()
      .done("y", initialised(1))
      .send("p-1", null, { ...IN_A, type: "info" });
    expect(late.log("p-0@0 p-1@1").committedLog("").names()).toEqual(["zombie-write"]);
    expect(late.log("p-0@0").committedLog("").names()).toEqual([]);
  });
});
