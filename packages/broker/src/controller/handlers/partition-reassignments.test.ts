import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { partitionId } from "../../metadata/index.ts";
import { TEST_RULES, TOPIC_ID } from "../../metadata/testing/cluster.ts";
import { FakeMetadata } from "../duties/testing/fake-metadata.ts";
import {
  alterPartitionReassignmentsHandler,
  cancelReassignmentsHandler,
  checkReassignmentsHandler,
} from "./alter-partition-reassignments.ts";
import { listPartitionReassignmentsHandler } from "./list-partition-reassignments.ts";
import type { ReassignmentServices } from "./reassignments/check-deletions.ts";
import type { ReplicaCondition } from "./reassignments/ports.ts";

const INTACT: ReplicaCondition = { corruptOffset: null, endOffset: 20 };
const CORRUPT: ReplicaCondition = { corruptOffset: 5, endOffset: 20 };

/** Three nodes, with `orders-0` on nodes 1 and 2. A node with the condition null does not respond. */
function fixture(conditions: Record<number, ReplicaCondition | null> = {}) {
  let nowMs = 0;
  const quorum = { sync: (done: (isCurrent: boolean) => void) => done(true) };
  const read: ReassignmentServices["replicaConditions"]["read"] = (node, _keys, done) => {
    const { [node]: condition = INTACT } = conditions;
    done(new Map(condition === null ? [] : [[partitionId({ topicId: TOPIC_ID, partition: 0 }), condition]]));
  };
  const set = (delayMs: number, callback: () => void) => {
    // Retries run at once. The deadline of a verification is never reached.
    if (delayMs <= 100) {
      nowMs += delayMs;
      callback();
    }
    return { cancel() {} };
  };
  const metadata = new FakeMetadata();
  metadata.cluster.register(1, 2, 3).topicOn(1, 2);
  const services = {
    image: () => metadata.image,
    propose: (...args: Parameters<FakeMetadata["propose"]>) => metadata.propose(...args),
    metadataRules: TEST_RULES,
    syncMetadata: (done: (isCurrent: boolean) => void) => quorum.sync(done),
    replicaConditions: {
      read,
      verify: (_node: number, _key: unknown, done: (state: string) => void) => done("intact"),
    },
    ports: { clock: { monotonicMs: () => nowMs }, timers: { set } },
  } as unknown as ReassignmentServices;
  const alter = (partitions: { partitionIndex: number; replicas: number[] | null }[], name = "orders") =>
    call(alterPartitionReassignmentsHandler(services), 1, { topics: [{ name, partitions }] });
  const list = (topics: { name: string; partitionIndexes: number[] }[] | null) =>
    call(listPartitionReassignmentsHandler(services), 0, { topics }).response!.topics;
  const dryRun = (replicas: number[] | null) => {
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, replicas }] }];
    return call(checkReassignmentsHandler(services), 0, { topics }).response!;
  };
  /** Returns the error message, which a dry run must predict. */
  const change = (replicas: number[] | null) => {
    const predicted = dryRun(replicas).responses;
    expect(metadata.proposed).toEqual([]);
    const result = alter([{ partitionIndex: 0, replicas }]);
    if (metadata.proposed.length > 0) metadata.commit();
    expect(result.response!.responses).toEqual(predicted);
    return predicted[0]!.partitions[0]!.errorMessage;
  };
  const cancel = (from: number[], to: number[]) => {
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, from, to }] }];
    return call(cancelReassignmentsHandler(services), 0, { topics });
  };
  return { metadata, quorum, cancel, alter, list, dryRun, change };
}

describe("AlterPartitionReassignments", () => {
  it("responds for each partition after the metadata log has applied the command", () => {
    const { metadata, alter, list } = fixture();
    const response = alter([
      { partitionIndex: 0, replicas: [2, 3] },
      { partitionIndex: 1, replicas: [1] },
      { partitionIndex: -1, replicas: null },
    ]);
    expect(response.response).toBeUndefined();
    metadata.commit();
    expect(response.response).toMatchObject({ errorCode: 0, allowReplicationFactorChange: true });
    const codes = response.response!.responses[0]!.partitions.map(({ errorCode }) => errorCode);
    expect(codes).toEqual([0, errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.UNKNOWN_TOPIC_OR_PARTITION]);
    const moving = { partitionIndex: 0, replicas: [2, 3, 1], addingReplicas: [3], removingReplicas: [1] };
    expect(list(null)).toEqual([{ name: "orders", partitions: [moving] }]);
  });

  it("returns per-partition rejections and top-level failures", () => {
    const { metadata, alter } = fixture();
    const refused = alter([{ partitionIndex: 0, replicas: null }]);
    metadata.commit();
    const [partition] = refused.response!.responses[0]!.partitions;
    expect(partition).toMatchObject({
      errorCode: errorCodes.NO_REASSIGNMENT_IN_PROGRESS,
      errorMessage: "no reassignment is in progress",
    });
    const undecided = alter([{ partitionIndex: 0, replicas: [1] }]);
    metadata.reject(errorCodes.REQUEST_TIMED_OUT);
    expect(undecided.response).toMatchObject({ errorCode: errorCodes.REQUEST_TIMED_OUT, responses: [] });
  });

  it("proposes no command for unknown partitions", () => {
    const { metadata, alter } = fixture();
    const response = alter([{ partitionIndex: 0, replicas: [1] }], "unknown");
    expect(metadata.proposed).toEqual([]);
    expect(response.response!.responses).toMatchObject([
      { name: "unknown", partitions: [{ errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION }] },
    ]);
  });
});

describe("a change that deletes replicas", () => {
  const REJECTION = /node 1 is unreadable at or after offset 5; node \d, .* only intact copy.*chronik status/;

  it("is rejected if it keeps only a corrupt replica", () => {
    const { metadata, change } = fixture({ 1: CORRUPT });
    expect(change([1])).toMatch(REJECTION);
    expect(metadata.cluster.partition().replicas).toEqual([1, 2]);
  });

  it.each([[[2]], [[2, 1]], [[1, 3]], [[3, 2]]])("may move a partition with a corrupt replica to %j", (target) => {
    expect(fixture({ 1: CORRUPT }).change(target)).toBeNull();
  });

  it.each([
    [{ corruptOffset: null, endOffset: 5 }, /^null$/],
    [{ corruptOffset: null, endOffset: 6 }, REJECTION],
    [{ corruptOffset: 0, endOffset: null }, REJECTION],
    [null, REJECTION],
  ])("drops the copy of a move only if it ends before the source's corruption: %j", (copy, outcome) => {
    for (const target of [null, [2]]) {
      const { metadata, change } = fixture({ 1: CORRUPT, 3: copy });
      metadata.cluster.reassign(1);
      metadata.cluster.reassign(3);
      expect(`${change(target)}`).toMatch(outcome);
    }
  });

  it("does not take a new replica that is already in sync for a verified copy", () => {
    const { metadata, change } = fixture({ 3: CORRUPT });
    metadata.cluster.reassign(1, 2, 3);
    metadata.cluster.changeIsr(1, 3);
    expect(change([3])).toMatch(/node 3 is unreadable/);
  });

  it("cancels a move to a node that is down, unless the partition is offline", () => {
    const { metadata, change } = fixture({ 1: CORRUPT });
    metadata.cluster.fence(3);
    metadata.cluster.reassign(3);
    expect(change(null)).toBeNull();
    metadata.cluster.reassign(3);
    metadata.cluster.fence(1, 2);
    expect(change(null)).toMatch(/offline.*only intact copy.*--unclean/);
  });

  it("does not rely on a replica that is out of sync, down or silent", () => {
    const { metadata, change } = fixture({ 1: CORRUPT });
    metadata.cluster.changeIsr(1);
    metadata.cluster.reassign(3);
    expect(change(null)).toMatch(REJECTION);
    metadata.cluster.fence(2);
    expect(change([2, 3])).toBeNull();
    metadata.cluster.reassign();
    expect(change([2])).toMatch(/^node 2 is down/);
    expect(fixture({ 1: null }).change([1])).toMatch(/^node 1 has not reported/);
  });

  it("is checked against current metadata, or not proposed", () => {
    const { metadata, quorum, alter } = fixture({ 1: CORRUPT, 2: CORRUPT });
    quorum.sync = (done) => {
      metadata.cluster.reassign(3);
      done(true);
    };
    const cancellation = [{ partitionIndex: 0, replicas: null }];
    expect(alter(cancellation).response!.responses[0]!.partitions[0]!.errorMessage).toMatch(/only intact copy/);
    quorum.sync = (done) => done(false);
    expect(alter(cancellation).response).toMatchObject({ errorCode: errorCodes.REQUEST_TIMED_OUT });
    expect(metadata.proposed).toEqual([]);
  });

  it("keeps the error of an invalid target", () => {
    expect(fixture().change([])).not.toMatch(/only intact copy/);
  });
});

it("ListPartitionReassignments omits idle, unrequested and unknown partitions", () => {
  const { metadata, list } = fixture();
  const orders = (...partitionIndexes: number[]) => ({ name: "orders", partitionIndexes });
  expect(list(null)).toEqual([]);
  metadata.cluster.reassign(3);
  expect(list([orders(1), { name: "unknown", partitionIndexes: [0] }])).toEqual([]);
  expect(list([orders(0, 1)])).toMatchObject([{ name: "orders", partitions: [{ partitionIndex: 0 }] }]);
});

describe("CancelReassignments", () => {
  const REPLACED = {
    errorCode: errorCodes.INVALID_REQUEST,
    errorMessage: expect.stringContaining("has been replaced"),
  };

  it("cancels only the move in the request", () => {
    const { metadata, cancel, change, list } = fixture();
    change([2, 3]);
    const outcomeOf = (from: number[], to: number[]) => {
      const result = cancel(from, to);
      if (metadata.proposed.length > 0) metadata.commit();
      return result.response!.responses[0]!.partitions[0];
    };
    expect([outcomeOf([1, 2], [3, 2]), outcomeOf([1], [2, 3])]).toMatchObject([REPLACED, REPLACED]);
    expect(list(null)).toHaveLength(1);
    expect(outcomeOf([2, 1], [2, 3])).toMatchObject({ errorCode: errorCodes.NONE });
    expect(outcomeOf([2, 1], [2, 3])).toMatchObject({ errorCode: errorCodes.NO_REASSIGNMENT_IN_PROGRESS });
  });

  it("leaves a move that is committed between the proposal and the cancellation", () => {
    const { metadata, alter, cancel, change, list } = fixture();
    change([2, 3]);
    alter([{ partitionIndex: 0, replicas: [1, 3] }]);
    const result = cancel([1, 2], [2, 3]);
    metadata.commit();
    metadata.commit();
    expect(result.response!.responses[0]!.partitions).toMatchObject([REPLACED]);
    expect(list(null)[0]!.partitions).toMatchObject([{ addingReplicas: [3], removingReplicas: [2] }]);
  });
});
