import * as kafka from "@chronik/kafka-protocol";
import { WalError } from "@chronik/wal";
import { describe, expect, it, vi } from "vitest";
import { assemblyOf } from "../../node/broker-node.ts";
import type { Authorizer } from "../../ports.ts";
import { type Ack, acquiredIn } from "./testing/share-member.ts";
import { ShareRig } from "./testing/share-rig.ts";

const { gap, accept, release, reject, renew } = kafka.acknowledgeTypes;
const { errorCodes } = kafka;
const { NONE, INVALID_REQUEST, INVALID_RECORD_STATE, SHARE_SESSION_NOT_FOUND } = errorCodes;
const LONG = { maxWaitMs: 100_000 };
const RENEW_ONLY = { isRenewAck: true, maxWaitMs: 0, minBytes: 0, maxBytes: 0, maxRecords: 0 };

const errorsIn = ({ responses }: kafka.ShareFetchResponse) =>
  responses.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorCode));

function setUp(sizes: readonly number[], options?: ConstructorParameters<typeof ShareRig>[0]) {
  const rig = new ShareRig(options);
  rig.produce(sizes);
  return { rig, a: rig.member("a"), b: rig.member("b") };
}

describe("delivery", () => {
  it("gives each record to one member until it is accepted or rejected, also after a restart", () => {
    const { rig, a, b } = setUp([3, 4]);
    expect([a.take({ maxRecords: 2 }), b.take()]).toEqual([["0-2#1"], ["3-6#1"]]);
    expect(b.take({}, [[3, 6, accept, release, reject, gap]])).toEqual(["4-4#2"]);
    rig.restart();
    expect(rig.member("c").take(LONG)).toEqual(["0-2#1", "4-4#2"]);
  });

  it("returns at most the node's fetch.max.bytes", () => {
    const { a } = setUp([60, 60], { options: { fetchBytesMax: 1024 } });
    expect([a.take(), a.take()]).toEqual([["0-59#1"], ["60-119#1"]]);
  });

  it("wakes a waiting fetch when a lock expires, which renewing postpones", () => {
    const { rig, a, b } = setUp([2]);
    expect(a.fetch().acquisitionLockTimeoutMs).toBe(30_000);
    const waiting = b.startFetch(LONG);
    rig.sim.advance(5000);
    expect(a.take(RENEW_ONLY, [[0, 0, renew]])).toEqual([]);
    expect(acquiredIn(b.await(waiting))).toEqual(["1-1#2"]);
    expect([a.acknowledge([[1, 1, accept]]), a.acknowledge([[0, 0, accept]])]).toEqual([INVALID_RECORD_STATE, NONE]);
  });

  it("reports whether redelivered records were released, or may have crashed their consumer", () => {
    const { a, b } = setUp([1]);
    const strict = { shareAcquireMode: kafka.shareAcquireModes.recordLimit };
    const responses = [a.fetch(strict), a.fetch(strict, [[0, 0, release]])];
    a.disconnect();
    responses.push(b.fetch(strict));
    expect(responses.flatMap(acquiredIn)).toEqual(["0-0#1", "0-0#2", "0-0#3"]);
    expect(responses.map((each) => each.responses[0]!.partitions[0]!.wereReleased)).toEqual([false, true, false]);
  });

  it("delays released records by the group's backoff, until the delivery limit", () => {
    const { rig, a } = setUp([1]);
    const backoff = { "share.release.backoff.ms": 400, "share.release.backoff.max.ms": 1000 };
    rig.configure({ "share.release.backoff.mode": "exponential", ...backoff });
    a.take();
    const delays = [2, 3, 4, 5].map((count) => {
      const fromMs = rig.sim.scheduler.nowMs();
      expect(a.take(LONG, [[0, 0, release]])).toEqual([`0-0#${count}`]);
      return Math.floor((rig.sim.scheduler.nowMs() - fromMs) / 100) * 100;
    });
    expect(delays).toEqual([400, 800, 1000, 1000]);
    expect(a.take({ maxWaitMs: 2000 }, [[0, 0, release]])).toEqual([]);
  });

  it("serves waiting members in order of arrival, and partitions in turn", () => {
    const { rig, a, b } = setUp([]);
    const first = a.startFetch(LONG);
    rig.sim.advance(100);
    const second = b.startFetch(LONG);
    rig.sim.advance(100);
    rig.produce([1, 1]);
    expect([acquiredIn(a.await(first)), acquiredIn(b.await(second))]).toEqual([["0-0#1"], ["1-1#1"]]);
    const both = rig.member("c", { partitions: [1, 2] });
    both.take();
    for (const index of [1, 2]) rig.produce([1, 1], index);
    const taken = [0, 1, 2, 3].flatMap(() => both.take({ maxRecords: 1 }));
    expect(taken).toEqual(["1:0-0#1", "2:0-0#1", "1:1-1#1", "2:1-1#1"]);
  });

  it("waits for minBytes, and returns one batch even above maxBytes", () => {
    const { rig, a } = setUp([1]);
    const waiting = a.startFetch({ ...LONG, minBytes: 200 });
    rig.sim.advance(500);
    expect(waiting.response).toBeUndefined();
    rig.produce([20, 1, 1]);
    expect(acquiredIn(a.await(waiting))).toEqual(["0-20#1"]);
    expect(a.take({ maxBytes: 1 })).toEqual(["21-21#1"]);
  });

  it("with read_committed, waits for a transaction's end and skips it if it was aborted", { tags: "long" }, () => {
    const { rig, a } = setUp([]);
    rig.configure({ "share.isolation.level": "read_committed" });
    const abort = rig.produceInTransaction();
    rig.produce([1]);
    const waiting = a.startFetch(LONG);
    rig.sim.advance(500);
    expect(waiting.response).toBeUndefined();
    abort();
    expect(acquiredIn(a.await(waiting))).toEqual(["1-1#1"]);
  });

  it("follows the log start offset, and still takes acknowledgements of deleted records", () => {
    const { rig, a } = setUp([2, 4]);
    a.take({ maxRecords: 1 });
    const topics = [{ name: "jobs", partitions: [{ partitionIndex: 0, offset: 4 }] }];
    rig.client.ask(kafka.deleteRecords, { topics, timeoutMs: 5000 });
    expect(a.acknowledge([[0, 1, accept, release]])).toBe(NONE);
    expect(a.take()).toEqual(["4-5#1"]);
  });

  it("does not carry state over to a re-created topic", { tags: "long" }, () => {
    const { rig, a } = setUp([2]);
    a.take();
    const waiting = a.startFetch(LONG, [[0, 1, accept]]);
    rig.sim.advance(100);
    rig.client.ask(kafka.deleteTopics, { topics: [{ name: "jobs" }], timeoutMs: 5000 });
    expect(errorsIn(a.await(waiting))).toEqual([errorCodes.UNKNOWN_TOPIC_ID]);
    rig.createTopic();
    rig.resetOffset(0);
    rig.produce([1]);
    expect(rig.member("b").take()).toEqual(["0-0#1"]);
  });

  it("notices an offset reset while an old session keeps the partition loaded", () => {
    const { rig, a, b } = setUp([2]);
    a.take();
    a.acknowledge([[0, 1, accept]]);
    rig.resetOffset(1);
    expect(b.take()).toEqual(["1-1#1"]);
  });

  it("delivers nothing to a group that the coordinator has not initialized", () => {
    const { rig } = setUp([1]);
    const response = rig.member("a", { groupId: "other" }).fetch(LONG);
    expect(errorsIn(response)).toEqual([errorCodes.UNKNOWN_TOPIC_OR_PARTITION]);
  });

  it("reads old records from the disk, once for each member", { tags: "long" }, () => {
    const { rig } = setUp([2, 2, 2]);
    rig.restart();
    const { log } = assemblyOf(rig.sim.node)!.services.replicas.partition(rig.topicId, 0)!.replica;
    vi.spyOn(log, "isRecent").mockReturnValue(false);
    const readAhead = vi.spyOn(log, "readAhead");
    const members = ["a", "b", "c"].map((id) => rig.member(id));
    const pending = members.map((member) => member.startFetch({ ...LONG, maxRecords: 1 }));
    const taken = pending.flatMap((fetch) => acquiredIn(members[0]!.await(fetch)));
    expect(taken.sort()).toEqual(["0-1#1", "2-3#1", "4-5#1"]);
    expect(readAhead).toHaveBeenCalledTimes(3);
  });

  it("keeps records that cannot be read, retries slowly, and serves the other partitions", () => {
    const { rig } = setUp([2]);
    rig.produce([2], 1);
    const { log } = assemblyOf(rig.sim.node)!.services.replicas.partition(rig.topicId, 0)!.replica;
    const read = vi.spyOn(log, "read").mockImplementation(() => {
      throw new WalError("corruptBatch", "the batch is corrupt");
    });
    const a = rig.member("a", { partitions: [0, 1] });
    const responses = [1, 2, 3].map(() => {
      rig.sim.advance(500);
      return a.fetch({ maxRecords: 2 });
    });
    expect(responses.flatMap(errorsIn)).toContain(errorCodes.KAFKA_STORAGE_ERROR);
    expect(responses.flatMap(acquiredIn)).toEqual(["1:0-1#1"]);
    read.mockClear();
    for (const endMs = rig.sim.scheduler.nowMs() + 1000; rig.sim.scheduler.nowMs() < endMs;) a.fetch();
    expect(read.mock.calls.length).toBeLessThanOrEqual(11);
    read.mockRestore();
    expect(a.take(LONG)).toEqual(["0-1#1"]);
  });

  it("delivers each record once while response memory is short", { tags: "long" }, () => {
    const { a, b } = setUp([400, 400, 400], { options: { queuedResponseBytesMax: 1 } });
    const limits = { ...LONG, maxRecords: 1 };
    const pending = [a.startFetch(limits), b.startFetch(limits), a.startFetch(limits)];
    const taken = pending.flatMap((fetch) => acquiredIn(a.await(fetch)));
    expect([...taken, ...b.take()].sort()).toEqual(["0-399#1", "400-799#1", "800-1199#1"]);
  });

  it("acquires nothing for a response that the quota withholds", () => {
    const { rig, a, b } = setUp([100, 100]);
    const entity = [{ entityType: "client-id", entityName: "sim" }];
    const setQuota = (remove: boolean) =>
      rig.client.ask(kafka.alterClientQuotas, {
        entries: [{ entity, ops: [{ key: "consumer_byte_rate", value: 100, remove }] }],
      });
    setQuota(false);
    expect(a.take()).toEqual(["0-99#1"]);
    const throttled = b.fetch();
    expect([acquiredIn(throttled), throttled.throttleTimeMs > 0]).toEqual([[], true]);
    setQuota(true);
    expect(rig.member("c").take()).toEqual(["100-199#1"]);
  });
});

describe("acknowledgements", () => {
  it("are rejected together if one of them is invalid", () => {
    const { a, b } = setUp([5, 5]);
    a.take({ maxRecords: 5 });
    b.take();
    const cases: [Ack, number][] = [
      [[0, 3, accept], INVALID_REQUEST],
      [[1, 3, accept], INVALID_RECORD_STATE],
      [[3, 2, accept], INVALID_REQUEST],
      [[-5, 2, accept], INVALID_REQUEST],
      [[2, Number.MAX_SAFE_INTEGER, accept], INVALID_REQUEST],
      [[2, 4], INVALID_REQUEST],
      [[2, 4, accept, accept], INVALID_REQUEST],
      [[2, 2, 5], INVALID_REQUEST],
      [[2, 2, renew], INVALID_REQUEST],
      [[4, 5, accept], INVALID_RECORD_STATE],
    ];
    expect(cases.map(([ack]) => [ack, a.acknowledge([[0, 1, accept], ack])])).toEqual(cases);
    expect(a.take({}, [[0, 4, release]])).toEqual(["0-4#2"]);
  });

  it("report on request which offsets were already complete", () => {
    const { a } = setUp([3]);
    a.take();
    const send = (ack: Ack, includeStartOffset = true) =>
      a.await(a.startAcknowledge([ack], { includeStartOffset })).responses[0]!.partitions[0]!;
    expect([send([0, 0, accept]), send([0, 1, accept]), send([2, 2, accept], false)]).toMatchObject(
      [0, 1, -1].map((startOffset) => ({ errorCode: NONE, startOffset })),
    );
  });

  it("do not wait for an earlier fetch on the connection", () => {
    const { rig, a } = setUp([1]);
    a.take();
    a.startFetch(LONG);
    const pending = a.startAcknowledge([[0, 0, accept]]);
    rig.sim.advance(500);
    expect(pending.response?.errorCode).toBe(NONE);
  });

  it("cannot renew if the group forbids it", () => {
    const { rig, a } = setUp([1]);
    rig.configure({ "share.renew.acknowledge.enable": false });
    a.take();
    expect(a.acknowledge([[0, 0, renew]], { isRenewAck: true })).toBe(INVALID_RECORD_STATE);
  });
});

describe("share sessions", { tags: "long" }, () => {
  it("reject invalid requests and epochs", () => {
    const { a } = setUp([]);
    expect(a.fetch({ shareSessionEpoch: 1 }).errorCode).toBe(SHARE_SESSION_NOT_FOUND);
    expect(a.fetch({ shareSessionEpoch: -1 }).errorCode).toBe(SHARE_SESSION_NOT_FOUND);
    expect(a.fetch({ shareSessionEpoch: 0 }, [[0, 0, accept]]).errorCode).toBe(INVALID_REQUEST);
    const unknown = Array.from({ length: 1001 }, (_, partitionIndex) => ({ partitionIndex }));
    for (const fields of [
      { groupId: null },
      { groupId: "g".repeat(4097) },
      { memberId: null },
      { memberId: "m".repeat(37) },
      { isRenewAck: true },
      { shareAcquireMode: 2 },
      { topics: [{ topicId: "f".repeat(32), partitions: unknown }] },
    ]) {
      expect(a.fetch({ shareSessionEpoch: 0, ...fields }).errorCode).toBe(INVALID_REQUEST);
    }
    expect(a.fetch({ shareSessionEpoch: 0 }).errorCode).toBe(NONE);
    const results = [0, 2, 1, 1].map((shareSessionEpoch) => a.acknowledge([], { shareSessionEpoch }));
    const { INVALID_SHARE_SESSION_EPOCH: STALE } = errorCodes;
    expect(results).toEqual([STALE, STALE, NONE, STALE]);
  });

  it("release the member's records when they close or their connection ends, but not when they are replaced", () => {
    const { rig, a, b } = setUp([2]);
    a.take();
    const again = rig.member("a");
    expect(again.take()).toEqual([]);
    a.disconnect();
    expect(b.take()).toEqual([]);
    expect(again.acknowledge([[0, 0, accept]], { shareSessionEpoch: -1 })).toBe(NONE);
    expect(b.take()).toEqual(["1-1#2"]);
    b.startFetch(LONG);
    b.disconnect();
    expect(rig.member("c").take()).toEqual(["1-1#3"]);
  });

  it("keep the locks of a forgotten partition", () => {
    const { rig, a } = setUp([1, 1]);
    a.take({ maxRecords: 1 });
    expect(a.take({ topics: [], forgottenTopicsData: [{ topicId: rig.topicId, partitions: [0] }] })).toEqual([]);
    expect(a.acknowledge([[0, 0, accept]])).toBe(NONE);
  });

  it("are limited in number", () => {
    const shareGroups = {
      topicPartitionCount: 1,
      topicReplicationFactor: 1,
      topicMinInsyncReplicas: 1,
      sessionsMax: 1,
    };
    const { a, b } = setUp([], { options: { shareGroups } });
    a.fetch();
    expect(b.fetch().errorCode).toBe(errorCodes.SHARE_SESSION_LIMIT_REACHED);
    a.disconnect();
    expect(b.fetch({ shareSessionEpoch: 0 }).errorCode).toBe(NONE);
  });

  it("belong to their principal, and need READ on the topics that they remember", () => {
    let mayRead = true;
    const authorizer: Authorizer = { allows: (_, __, type) => mayRead || type !== "topic", allowsAny: () => true };
    const { rig, a } = setUp([1, 1], { ports: { authorizer } });
    a.take({ maxRecords: 1 });
    const other = rig.member("a", { principal: "User:other" });
    expect(other.acknowledge([], { shareSessionEpoch: -1 })).toBe(SHARE_SESSION_NOT_FOUND);
    other.fetch({ shareSessionEpoch: 0, maxRecords: 0 });
    expect(other.acknowledge([[0, 0, accept]], { shareSessionEpoch: 1 })).toBe(INVALID_RECORD_STATE);
    mayRead = false;
    expect(errorsIn(a.fetch({ topics: [] }))).toEqual([errorCodes.TOPIC_AUTHORIZATION_FAILED]);
    expect(a.acknowledge([[0, 0, accept]])).toBe(errorCodes.TOPIC_AUTHORIZATION_FAILED);
  });

  it("deliver nothing to a waiting fetch that has lost READ on the group", () => {
    let mayRead = true;
    const authorizer: Authorizer = { allows: (_, __, type) => mayRead || type !== "group", allowsAny: () => true };
    const { rig, a } = setUp([], { ports: { authorizer } });
    const waiting = a.startFetch(LONG);
    rig.sim.advance(100);
    mayRead = false;
    rig.produce([1]);
    expect(errorsIn(a.await(waiting))).toEqual([errorCodes.TOPIC_AUTHORIZATION_FAILED]);
  });
});
