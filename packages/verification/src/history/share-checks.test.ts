import { describe, expect, test } from "vitest";
import type { Evidence, ShareEvidence } from "./evidence.ts";
import { History } from "./history.ts";
import type { OutcomeType, PolledRecord } from "./operation.ts";
import { shareGroup } from "./share-checks.ts";
import type { AcknowledgeType, ShareAcknowledgeValue, ShareFetchValue } from "./share-operation.ts";

const WHERE = { topic: "t", topicId: "id", partition: 0 };
const RECORD: PolledRecord = { offset: 0, key: null, value: "job" };
const LOG = { ...WHERE, startOffset: 0, endOffset: 1, records: [RECORD] };
const LOCK_MS = 100;

/** Builds the history of one record with a delivery limit of 2. Each session has its own worker. */
class Story {
  readonly #time = { nowMs: 0 };
  readonly history = new History(this.#time);

  wait(durationMs: number): this {
    this.#time.nowMs += durationMs;
    return this;
  }

  deliver(
    session: string,
    deliveryCount: number,
    leaderEpoch: number | null = 0,
    records = [RECORD],
    offset = 0,
  ): this {
    const ranges = [{ firstOffset: offset, lastOffset: offset, deliveryCount }];
    const fetch = this.#fetch(session);
    this.wait(1).history.ok(fetch, { acquired: [{ ...WHERE, ranges, records, leaderEpoch }] });
    return this;
  }

  /** An empty fetch, which shows that the session is still open. */
  poll(session: string): this {
    this.history.ok(this.#fetch(session), { acquired: [] });
    return this;
  }

  loseFetch(): this {
    this.history.info(this.#fetch("lost"), "no response");
    return this;
  }

  acknowledge(session: string, type: AcknowledgeType, outcome: OutcomeType = "ok", deletedOffset = 0): this {
    const value = { ...WHERE, group: "g", session, node: 1, acknowledgements: [{ offset: 0, type }], deletedOffset };
    const operation = this.wait(1).history.invoke<ShareAcknowledgeValue>(session, { f: "share-acknowledge", ...value });
    if (outcome === "ok") this.wait(1).history.ok(operation);
    else if (outcome !== "open") this.wait(1).history[outcome](operation, "error");
    return this;
  }

  reset(startOffset: number): this {
    this.wait(1).history.done("admin", { f: "share-reset", group: "g", startOffsets: [startOffset] });
    return this;
  }

  anomalies(share: Partial<ShareEvidence> = {}, evidence: Partial<Evidence> = {}): string[] {
    const settings = { lockMsMin: LOCK_MS, deliveryLimit: 2, readCommitted: false, offsetReset: "earliest" } as const;
    const all = { group: "g", ...settings, logs: [LOG], deadLetters: null, ...share };
    return shareGroup({ history: this.history, logs: [LOG], share: all, ...evidence }).map(({ name }) => name);
  }

  #fetch(session: string) {
    const value = { f: "share-fetch", group: "g", session, node: 1, partitions: [WHERE] } as const;
    return this.wait(1).history.invoke<ShareFetchValue>(session, value);
  }
}

const delivered = () => new Story().deliver("a", 1);
const letters = (...list: { deliveryCount?: number; value?: string }[]) => ({
  copiesRecords: false,
  letters: list.map((letter) => ({ ...WHERE, offset: 0, deliveryCount: 2, value: "", ...letter })),
});

describe("locks", () => {
  test("are exclusive", () => {
    expect(delivered().deliver("b", 2).poll("a").anomalies()).toEqual(["double-lock"]);
  });

  test("end with a new leader, a lost session, a release or an expiry", () => {
    expect(delivered().deliver("b", 2, 1).poll("a").anomalies()).toEqual([]);
    expect(delivered().deliver("b", 2).anomalies()).toEqual([]);
    expect(delivered().acknowledge("a", "release", "info").deliver("b", 2).poll("a").anomalies()).toEqual([]);
    expect(delivered().wait(LOCK_MS).deliver("b", 2).poll("a").anomalies()).toEqual([]);
  });

  test("are extended by a confirmed renewal", () => {
    const renewed = (outcome: OutcomeType) =>
      delivered().wait(60).acknowledge("a", "renew", outcome).wait(60).deliver("b", 2).poll("a").anomalies();
    expect(renewed("ok")).toEqual(["double-lock"]);
    expect(renewed("info")).toEqual([]);
  });
});

describe("deliveries", () => {
  test.each(["accept", "reject"] as const)("end with a confirmed %s, even on a new leader", (type) => {
    const again = (outcome: OutcomeType) => delivered().acknowledge("a", type, outcome).deliver("b", 1, 1).anomalies();
    expect(again("ok")).toEqual(["delivery-after-acknowledgement"]);
    expect(again("info")).toEqual([]);
  });

  test("by a deposed leader after an acknowledgement are reported too", () => {
    const story = new Story().deliver("a", 1, 1).acknowledge("a", "accept").deliver("b", 1, 0);
    expect(story.anomalies()).toEqual(["delivery-after-acknowledgement"]);
  });

  test("stay within the limit, and one leader uses each count once", () => {
    expect(delivered().deliver("b", 2).deliver("c", 3).anomalies()).toEqual(["excess-delivery"]);
    expect(delivered().deliver("b", 2).deliver("c", 2).anomalies()).toEqual(["excess-delivery"]);
    expect(delivered().deliver("b", 2).deliver("c", 2, 1).anomalies()).toEqual([]);
  });

  test("contain only one record on the last attempt", () => {
    const last = (...records: (typeof RECORD)[]) =>
      new Story().deliver("a", 3, 0, records).anomalies({ deliveryLimit: 3 });
    expect(last(RECORD, { ...RECORD, offset: 1 })).toEqual(["crowded-last-delivery"]);
    expect(last(RECORD)).toEqual([]);
  });

  test("contain the log's record", () => {
    expect(new Story().deliver("a", 2, 0, []).anomalies()).toEqual(["wrong-delivery"]);
  });

  test("contain no aborted record under read_committed", () => {
    const story = delivered().acknowledge("a", "accept");
    const committedLogs = [{ ...LOG, records: [] }];
    expect(story.anomalies({ readCommitted: true }, { committedLogs })).toEqual(["aborted-delivery"]);
    expect(story.anomalies({ readCommitted: false }, { committedLogs })).toEqual([]);
  });

  test("start again at the offset of a reset", () => {
    const accepted = () => delivered().acknowledge("a", "accept");
    expect(accepted().reset(0).deliver("b", 1).acknowledge("b", "accept").anomalies()).toEqual([]);
    expect(accepted().reset(0).anomalies()).toEqual(["lost-record"]);
    expect(accepted().reset(1).anomalies()).toEqual([]);
    expect(accepted().reset(1).deliver("b", 1).anomalies()).toEqual(["delivery-before-reset"]);
  });

  test("are not checked at offsets that an unclean election discarded", () => {
    const story = delivered().acknowledge("a", "accept").deliver("b", 1, 1);
    expect(story.anomalies({}, { isDiscarded: () => true })).toEqual([]);
  });
});

describe("a record", () => {
  test("at a reused offset must be delivered, although its predecessor was accepted", () => {
    const story = new Story().deliver("a", 1, 0, [{ ...RECORD, value: "lost" }]).acknowledge("a", "accept");
    expect(story.anomalies({}, { isDiscarded: () => true })).toEqual(["skipped-after-loss"]);
    expect(story.anomalies({}, { isDiscarded: () => true, compactedAtMs: () => 0 })).toEqual([]);
    expect(story.deliver("b", 1, 2).anomalies({}, { isDiscarded: () => true })).toEqual([]);
  });

  test("is lost unless it is accepted, rejected or may have reached the limit", () => {
    expect(new Story().anomalies()).toEqual(["lost-record"]);
    expect(delivered().acknowledge("a", "release").anomalies()).toEqual(["lost-record"]);
    expect(delivered().acknowledge("a", "accept", "fail").anomalies()).toEqual(["lost-record"]);
    expect(delivered().acknowledge("a", "accept", "open").anomalies()).toEqual([]);
    expect(delivered().loseFetch().anomalies()).toEqual([]);
  });

  test("before the first delivery is skipped with the reset policy latest", () => {
    expect(new Story().anomalies({ offsetReset: "latest" })).toEqual([]);
    expect(delivered().anomalies({ offsetReset: "latest" })).toEqual(["lost-record"]);
  });

  test("that reached the limit has a dead letter with that count", () => {
    const story = delivered().loseFetch();
    expect(story.anomalies({ deadLetters: letters({}) })).toEqual([]);
    expect(story.anomalies({ deadLetters: letters() })).toEqual(["lost-dead-letter"]);
    expect(story.anomalies({ deadLetters: letters({ deliveryCount: 1 }) })).toEqual(["lost-record"]);
  });

  test("is copied to its dead letter on request", () => {
    const copied = (value: string) => ({ deadLetters: { ...letters({ value }), copiesRecords: true } });
    const story = delivered().acknowledge("a", "reject");
    expect(story.anomalies(copied("job"))).toEqual([]);
    expect(story.anomalies(copied(""))).toEqual(["lost-dead-letter"]);
  });

  test("may be skipped only if compaction had removed it from a leader by then", () => {
    const share = { deadLetters: letters() };
    const removedAt = (atMs: number) => ({ compacted: true, compactedAtMs: () => atMs });
    expect(new Story().anomalies(share, removedAt(100))).toEqual([]);
    expect(new Story().anomalies(share, removedAt(Number.POSITIVE_INFINITY))).toEqual(["lost-record"]);
    const rejected = delivered().acknowledge("a", "reject");
    expect(rejected.anomalies(share, removedAt(3))).toEqual([]);
    expect(rejected.anomalies(share, removedAt(100))).toEqual(["lost-dead-letter"]);
    const gap = new Story().deliver("a", 1, 0, []);
    expect(gap.anomalies(share, removedAt(0))).toEqual([]);
    expect(gap.anomalies(share, removedAt(100))).toEqual(["wrong-delivery"]);
  });

  test("that is compacted away must have been delivered if a later one was delivered before that", () => {
    const anomalies = (story: Story, atMs: number) => {
      const send = { f: "send", ...WHERE, key: "k", value: "job", acks: -1, idempotent: true, inFlightMax: 1 } as const;
      story.history.done("p", { ...send, offset: 0 });
      story.deliver("a", 1, 0, [{ ...RECORD, offset: 1 }], 1);
      return story.anomalies({ logs: [{ ...LOG, records: [] }] }, { compactedAtMs: () => atMs });
    };
    expect(anomalies(new Story(), 100)).toEqual(["lost-record"]);
    expect(anomalies(new Story(), 0)).toEqual([]);
    expect(anomalies(new Story().loseFetch(), 100)).toEqual([]);
    expect(anomalies(delivered(), 100)).toEqual([]);
  });

  test("that was rejected before it was deleted has a dead letter", () => {
    const deleted = { logs: [{ ...LOG, records: [] }], deadLetters: letters() };
    expect(delivered().acknowledge("a", "reject").anomalies(deleted)).toEqual(["lost-dead-letter"]);
    expect(delivered().acknowledge("a", "reject", "ok", 1).anomalies(deleted)).toEqual([]);
  });
});

test("`latest` excuses the records before the first delivery, except in an added partition", () => {
  const skipped = (isAdded: boolean) => new Story().anomalies({ offsetReset: "latest", logs: [{ ...LOG, isAdded }] });
  expect([skipped(false), skipped(true)]).toEqual([[], ["lost-record"]]);
});
