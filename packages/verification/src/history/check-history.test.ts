import { describe, expect, it } from "vitest";
import { HistoryBuilder } from "./testing/history-builder.ts";

const NEVER = { mayLoseUnreplicated: () => false };
const ALWAYS = { mayLoseUnreplicated: () => true };

describe("writes", () => {
  it("are valid if each is in the log once, at its acknowledged offset", () => {
    const builder = new HistoryBuilder().send("p-0", 0).send("p-1", 1).send("q-0", 2).log("p-0@0 p-1@1 q-0@2");
    expect(builder.anomalies()).toEqual([]);
  });

  it("with an unknown outcome may be present or absent", () => {
    const builder = new HistoryBuilder().send("p-0", null, { type: "info" }).send("p-1", null, { type: "open" });
    expect(builder.log("p-1@0").names()).toEqual([]);
    expect(builder.log("").names()).toEqual([]);
  });

  it("are lost if they were acknowledged and are not in the log", () => {
    const builder = new HistoryBuilder().send("p-0", 0).send("p-1", 1).log("p-0@0");
    expect(builder.names()).toEqual(["lost-write"]);
    expect(builder.anomalies()[0]!.detail).toBe("t-0: p-1, acknowledged at 1, is not in the log");
  });

  it("are lost, even without a final log, if a consumer read past them and no consumer saw them", () => {
    const lost = new HistoryBuilder().send("p-0", 0).send("p-1", 1).send("p-2", 2).seek("c", 2).poll("c", 2, "p-2@2");
    expect(lost.seek("d", 0).poll("d", 0, "p-0@0").names()).toEqual(["lost-write"]);
    const unread = new HistoryBuilder().send("p-0", 0).send("p-1", 1).seek("c", 0).poll("c", 0, "p-0@0");
    expect(unread.names()).toEqual([]);
  });

  it("on a compacted topic may be removed only if a later record has the same key", () => {
    const compacted = { compacted: true, compactedAtMs: () => 0 };
    const builder = new HistoryBuilder().send("p-0", 0).send("p-1", 1).seek("c", 0).poll("c", 0, "p-0@0").seek("d", 0);
    builder.poll("d", 0, "p-1@1").log("p-1@1");
    expect(builder.names(compacted)).toEqual([]);
    expect(builder.names({ ...compacted, compactedAtMs: () => 1e6 })).toEqual(["poll-skip"]);
    expect(builder.names()).toEqual(expect.arrayContaining(["lost-write", "vanished-read", "poll-skip"]));
    expect(new HistoryBuilder().send("p-0", 0).send("p-1", 1).log("p-0@0").names(compacted)).toEqual(["lost-write"]);
  });

  it("with acks=1 count as lost after any fault", () => {
    const builder = new HistoryBuilder().send("p-0", 0, { acks: 1, idempotent: false }).log("");
    expect(builder.names(ALWAYS)).toEqual(["lost-write"]);
  });

  const LEADER_ONLY = { acks: 1, idempotent: false, allowsLeaderOnlyAcks: true } as const;

  it.each([0, 1] as const)("with leader-only acks=%i count as lost only if no fault excuses the loss", (acks) => {
    const builder = new HistoryBuilder().send("p-0", acks === 0 ? null : 0, { ...LEADER_ONLY, acks }).log("");
    expect(builder.names(NEVER)).toEqual(["lost-write"]);
    expect(builder.names(ALWAYS)).toEqual([]);
    expect(builder.names()).toEqual([]);
  });

  it("with leader-only acks=1 may have their offset reused after a loss", () => {
    const builder = new HistoryBuilder().send("p-0", 0, LEADER_ONLY).send("q-0", 0).log("q-0@0");
    expect(builder.names(ALWAYS)).toEqual([]);
    expect(builder.names(NEVER)).toEqual(["inconsistent-offsets", "lost-write"]);
  });

  it("may be lost, even after being read, only at offsets that an unclean election discarded", () => {
    const builder = new HistoryBuilder()
      .send("p-0", 0)
      .send("p-1", 1)
      .seek("c", 0)
      .poll("c", 0, "p-0@0 p-1@1")
      .send("q-0", 1);
    builder.log("p-0@0 q-0@1");
    expect(builder.names({ isDiscarded: ({ offset }) => offset === 1 })).toEqual([]);
    expect(builder.names({ isDiscarded: ({ offset }) => offset === 0 })).toContain("lost-write");
  });

  it("from an idempotent producer are duplicates if they appear twice, regardless of retries", () => {
    expect(new HistoryBuilder().send("p-0", 0, { attempts: 3 }).log("p-0@0 p-0@1").names()).toEqual(["duplicate"]);
    const polled = new HistoryBuilder().send("p-0", 1).seek("c", 0).poll("c", 0, "p-0@0").log("p-0@0");
    expect(polled.names()).toContain("duplicate");
  });

  it("from an idempotent producer may reappear if they were deleted and the producer state was lost", () => {
    const builder = (attempts: number) =>
      new HistoryBuilder()
        .send("p-0", 3, { attempts })
        .seek("c", 0)
        .poll("c", 0, "p-0@0")
        .log("p-0@3", { startOffset: 3 });
    const forgottenBelow = () => 1;
    expect(builder(2).names({ forgottenBelow })).not.toContain("duplicate");
    expect(builder(1).names({ forgottenBelow })).toContain("duplicate");
    expect(builder(2).names({ forgottenBelow: (_, offset) => (offset > 3 ? 1 : 0) })).toContain("duplicate");
    expect(builder(2).names()).toContain("duplicate");
  });

  it("from a non-idempotent producer are duplicates only if they were sent once", () => {
    const sent = (attempts: number) =>
      new HistoryBuilder().send("p-0", 0, { attempts, idempotent: false }).log("p-0@0 p-0@1");
    expect(sent(2).names()).toEqual([]);
    expect(sent(1).names()).toEqual(["duplicate"]);
  });

  it("from one producer keep their order if the producer guarantees it", () => {
    const builder = (options: object) =>
      new HistoryBuilder().send("p-0", 1, options).send("p-1", 0, options).log("p-1@0 p-0@1");
    expect(builder({}).names()).toEqual(["nonmonotonic-send"]);
    expect(builder({ idempotent: false, inFlightMax: 1 }).names()).toEqual(["nonmonotonic-send"]);
    expect(builder({ idempotent: false, inFlightMax: 5 }).names()).toEqual([]);
    expect(new HistoryBuilder().send("p-0", 1).send("q-0", 0).log("q-0@0 p-0@1").names()).toEqual([]);
  });

  it("may seem reordered if a retry reaches a node that has forgotten the deleted first copy", () => {
    const builder = (attempts: number, log: string, startOffset: number) =>
      new HistoryBuilder().send("p-0", 2, { attempts }).send("p-1", 1).log(log, { startOffset });
    expect(builder(2, "p-0@2", 2).names({ forgottenBelow: () => 2 })).toEqual([]);
    expect(builder(1, "p-0@2", 2).names({ forgottenBelow: () => 2 })).toEqual(["nonmonotonic-send"]);
    expect(builder(2, "p-0@2", 2).names({ forgottenBelow: () => 1 })).toEqual(["nonmonotonic-send"]);
    expect(builder(2, "p-0@2", 2).names()).toEqual(["nonmonotonic-send"]);
  });
});

describe("reads", () => {
  const sent = () => new HistoryBuilder().send("p-0", 0).send("p-1", 1).send("p-2", 2).log("p-0@0 p-1@1 p-2@2");

  it("are valid if they match the log", () => {
    const builder = sent()
      .seek("c", 0)
      .poll("c", 0, "p-0@0")
      .poll("c", 1, "p-1@1 p-2@2")
      .seek("c", 1)
      .poll("c", 1, "p-1@1");
    expect(builder.anomalies()).toEqual([]);
  });

  it("are inconsistent if an offset has two values", () => {
    expect(sent().poll("c", 1, "q-7@1").names()).toContain("inconsistent-offsets");
    const acked = new HistoryBuilder().send("p-0", 0).send("q-0", 0).log("p-0@0");
    expect(acked.names()).toContain("inconsistent-offsets");
    expect(acked.anomalies().find(({ name }) => name === "inconsistent-offsets")!.detail).toBe(
      "t-0 at 0: p-0 (the final log) and q-0 (the response to q)",
    );
  });

  it("have vanished if the final log lacks them", () => {
    const builder = new HistoryBuilder().send("p-0", null, { type: "info" }).seek("c", 0).poll("c", 0, "p-0@0").log("");
    expect(builder.names()).toEqual(["vanished-read"]);
  });

  it("must match a send to that partition that did not fail, including its key", () => {
    expect(new HistoryBuilder().log("p-0@0").names()).toEqual(["unsent-read"]);
    expect(new HistoryBuilder().send("p-0", 0, { type: "fail" }).log("p-0@0").names()).toEqual(["unsent-read"]);
    expect(new HistoryBuilder().send("p-0", 0, { key: "k" }).log("p-0@0").names()).toEqual(["unsent-read"]);
    expect(new HistoryBuilder().send("p-0", 0).log("p-0@0").names()).toEqual([]);
    const elsewhere = new HistoryBuilder().send("p-0", 0, { partition: 1 }).poll("c", 0, "p-0@0");
    expect(elsewhere.names()).toContain("unsent-read");
  });

  it("never go back without a seek", () => {
    const back = sent().seek("c", 0).poll("c", 0, "p-0@0 p-1@1").poll("c", 2, "p-1@1");
    expect(back.names()).toEqual(["nonmonotonic-poll"]);
    const within = sent().seek("c", 0).poll("c", 0, "p-0@0 p-1@1 p-1@1");
    expect(within.names()).toEqual(["int-nonmonotonic-poll"]);
  });

  it("never skip an existing record", () => {
    expect(sent().seek("c", 0).poll("c", 0, "p-0@0").poll("c", 1, "p-2@2").names()).toEqual(["poll-skip"]);
    expect(sent().seek("c", 0).poll("c", 0, "p-0@0 p-2@2").names()).toEqual(["int-poll-skip"]);
    expect(sent().seek("c", 0).poll("c", 0, "p-1@1").names()).toEqual(["poll-skip"]);
    const gap = new HistoryBuilder().send("p-0", 0).send("p-1", 2).log("p-0@0 p-1@2");
    expect(gap.seek("c", 0).poll("c", 0, "p-0@0 p-1@2").names()).toEqual([]);
  });

  it("of two consumers are checked independently", () => {
    const builder = sent()
      .seek("c", 0)
      .seek("d", 0)
      .poll("c", 0, "p-0@0 p-1@1")
      .poll("d", 0, "p-0@0")
      .poll("c", 2, "p-2@2");
    expect(builder.names()).toEqual([]);
  });

  it("of a deleted topic are not checked", () => {
    const builder = new HistoryBuilder().send("p-0", 0).done("a", { f: "delete-topic", topic: "t" }).log("");
    expect(builder.names()).toEqual([]);
  });
});

describe("groups", () => {
  it("are valid if each generation resumes where the previous one stopped", () => {
    const builder = new HistoryBuilder()
      .assigned("m1", 1)
      .committed(1, -1)
      .commit(1, 3)
      .assigned("m2", 2)
      .committed(2, 3)
      .commit(2, 5)
      .committed(null, 5);
    expect(builder.anomalies()).toEqual([]);
  });

  it("have one owner per partition and generation", () => {
    expect(new HistoryBuilder().assigned("m1", 1).assigned("m2", 1).names()).toEqual(["two-owners"]);
    expect(new HistoryBuilder().assigned("m1", 1, [0]).assigned("m2", 1, [1]).assigned("m2", 2, [0]).names()).toEqual(
      [],
    );
    // A static member that restarted.
    expect(new HistoryBuilder().assigned("i", 1).assigned("i", 1).names()).toEqual([]);
  });

  it("reject commits from a past generation", () => {
    expect(new HistoryBuilder().assigned("m1", 1).assigned("m2", 2).commit(1, 3).names()).toEqual(["fenced-commit"]);
    expect(new HistoryBuilder().assigned("m1", 1).assigned("m2", 2).commit(1, 3, "fail").names()).toEqual([]);
    expect(new HistoryBuilder().assigned("m1", 1).commit(1, 3).assigned("m2", 2).names()).toEqual([]);
  });

  it("with the consumer protocol accept commits from older epochs until the partition is reassigned", () => {
    const builder = () => new HistoryBuilder().moved("m1", 1, [0, 1]).moved("m2", 2, [1]);
    expect(builder().commit(1, 3).names()).toEqual([]);
    expect(builder().moved("m1", 2, [0]).commit(1, 3).names()).toEqual([]);
    expect(builder().moved("m3", 3, [0]).commit(1, 3).names()).toEqual(["fenced-commit"]);
    expect(new HistoryBuilder().moved("m1", 1).moved("m2", 1).names()).toEqual(["two-owners"]);
    const late = (member: string) =>
      new HistoryBuilder().moved("m1", 1).commit(1, 3, "info").commit(2, 5, "ok", member);
    expect(late("m1").committed(3, 3).names()).toEqual([]);
    expect(late("m2").committed(3, 3).names()).toEqual(["lost-commit"]);
  });

  it("lose no commit", () => {
    expect(new HistoryBuilder().commit(1, 3).committed(2, -1).names()).toEqual(["lost-commit"]);
    expect(new HistoryBuilder().commit(1, 3).commit(1, 5).committed(2, 3).names()).toEqual(["lost-commit"]);
    expect(new HistoryBuilder().commit(1, 3).commit(1, 5).committed(null, 3).names()).toEqual(["lost-commit"]);
    const old = new HistoryBuilder().commit(1, 3, "info").commit(2, 5).committed(3, 3);
    expect(old.names()).toEqual(["lost-commit"]);
  });

  it("may or may not show a commit with an unknown outcome", () => {
    const builder = () => new HistoryBuilder().commit(1, 3).commit(1, 5, "info");
    expect(builder().committed(null, 3).names()).toEqual([]);
    expect(builder().committed(null, 5).names()).toEqual([]);
    expect(new HistoryBuilder().commit(1, 5, "open").commit(1, 3).committed(null, 5).names()).toEqual([]);
  });

  it("guarantee a member only the commits of earlier generations", () => {
    expect(new HistoryBuilder().commit(1, 3).commit(2, 5).committed(2, 3).names()).toEqual([]);
    expect(new HistoryBuilder().commit(1, 3).commit(3, 5).committed(2, 3).names()).toEqual([]);
  });

  it("show no offset that was never committed or was rejected", () => {
    expect(new HistoryBuilder().commit(1, 3).committed(2, 4).names()).toEqual(["phantom-commit"]);
    expect(new HistoryBuilder().commit(1, 3, "fail").committed(2, 3).names()).toEqual(["phantom-commit"]);
    expect(new HistoryBuilder().committed(2, 3).commit(2, 3).names()).toEqual(["phantom-commit"]);
  });

  it("have received every record below their committed offset", () => {
    const builder = () =>
      new HistoryBuilder().send("p-0", 0).send("p-1", 1).log("p-0@0 p-1@1").seek("m1", 0).poll("m1", 0, "p-0@0", "g");
    expect(builder().commit(1, 1).names()).toEqual([]);
    expect(builder().commit(1, 2).names()).toEqual(["unseen"]);
    expect(builder().commit(1, 2, "fail").names()).toEqual([]);
    expect(builder().poll("m2", 1, "p-1@1", "h").commit(1, 2).names()).toEqual(["unseen"]);
    expect(builder().poll("m2", 1, "p-1@1", "g").commit(1, 2).names()).toEqual([]);
  });

  it("may miss a record that compaction has removed from a leader, even if a replica still has it", () => {
    const builder = new HistoryBuilder()
      .send("p-0", 0)
      .send("p-1", 1)
      .log("p-0@0 p-1@1")
      .seek("m1", 0)
      .poll("m1", 0, "p-1@1", "g");
    expect(builder.commit(1, 2).names({ compacted: true, compactedAtMs: () => 0 })).toEqual([]);
    expect(builder.names({ compacted: true })).toContain("unseen");
  });
});

describe("topics", () => {
  const created = () => new HistoryBuilder().done("a", { f: "create-topic", topic: "x" });

  it("exist after creation and are absent after deletion", () => {
    expect(created().names({ topicsAtEnd: new Map([["x", 1]]) })).toEqual([]);
    expect(created().names({ topicsAtEnd: new Map() })).toEqual(["lost-topic"]);
    const deleted = () => created().done("a", { f: "delete-topic", topic: "x" });
    expect(deleted().names({ topicsAtEnd: new Map() })).toEqual([]);
    expect(deleted().names({ topicsAtEnd: new Map([["x", 1]]) })).toEqual(["undeleted-topic"]);
    expect(deleted().names()).toEqual([]);
  });

  it("keep their added partitions unless they were recreated", () => {
    const grown = () => created().done("a", { f: "grow-topic", topic: "x", partitions: 3 });
    expect(grown().names({ topicsAtEnd: new Map([["x", 3]]) })).toEqual([]);
    expect(grown().names({ topicsAtEnd: new Map([["x", 4]]) })).toEqual([]);
    expect(grown().names({ topicsAtEnd: new Map([["x", 1]]) })).toEqual(["lost-partitions"]);
    const again = grown().done("a", { f: "delete-topic", topic: "x" }).done("a", { f: "create-topic", topic: "x" });
    expect(again.names({ topicsAtEnd: new Map([["x", 1]]) })).toEqual([]);
  });

  it("detects a lost configuration unless a later change may have replaced it", () => {
    const altered = (value: string, fields = {}) =>
      ({ f: "alter-topic", topic: "x", config: "c", value, ...fields }) as const;
    const atEnd = (value: string) => ({ configsAtEnd: new Map([["x", new Map([["c", value]])]]) });
    const builder = new HistoryBuilder().done("a", altered("1")).done("a", altered("2"));
    expect(builder.names(atEnd("2"))).toEqual([]);
    expect(builder.names(atEnd("1"))).toEqual(["lost-config"]);
    expect(builder.names({ configsAtEnd: new Map([["x", new Map()]]) })).toEqual(["lost-config"]);
    expect(builder.names({ configsAtEnd: new Map() })).toEqual([]);
    const late = new HistoryBuilder().done("a", altered("1", { attempts: 2 })).done("a", altered("2"));
    expect(late.names(atEnd("1"))).toEqual([]);
  });

  it("may be absent after a deletion with an unknown outcome", () => {
    const builder = created();
    builder.history.info(builder.history.invoke("a", { f: "delete-topic", topic: "x" }), "no response");
    expect(builder.names({ topicsAtEnd: new Map() })).toEqual([]);
    expect(builder.names({ topicsAtEnd: new Map([["x", 1]]) })).toEqual([]);
  });
});

it("a client's report becomes an anomaly with the same name", () => {
  const builder = new HistoryBuilder();
  builder.history.report("c", "corrupt-batch", "t-0: batch 0–1");
  expect(builder.anomalies()).toMatchObject([{ name: "corrupt-batch", detail: "c: t-0: batch 0–1" }]);
});
