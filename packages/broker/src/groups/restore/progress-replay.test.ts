import { encodeBatch, encodeEndTxnMarker, readBatches, ZERO_UUID } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import type { CoordinatorRecord } from "../../coordinator/index.ts";
import type { PartitionImage } from "../../metadata/index.ts";
import { DELIVERY_STATES, type StateBatch } from "../../share/index.ts";
import { encodeStateRecord } from "../../share/state/state-records.ts";
import type { CommittedOffset } from "../group-metadata.ts";
import { DELETED_TOPIC_PREFIX, encodeRecord } from "../stored-record.ts";
import { OffsetsReplay, type ReplayedTopic, ShareStateReplay } from "./progress-replay.ts";

const ID = "1".repeat(32);
const OTHER_ID = "2".repeat(32);
/** Partition 1 has lost its records from offset 20 on. */
const TOPIC: ReplayedTopic = {
  topicId: ID,
  name: "orders",
  endOffsets: [100, 100],
  partitions: [
    { partition: 0 },
    { partition: 1, losses: [{ leaderEpoch: 3, endOffset: 20 }] },
  ] as unknown as PartitionImage[],
};

function stored(bytes: Uint8Array) {
  return { header: [...readBatches(bytes)][0]!.header, bytes };
}

function batchOf(record: CoordinatorRecord, producerId?: number) {
  const producer = producerId === undefined ? {} : { producerId, producerEpoch: 0, transactional: true };
  return stored(encodeBatch({ ...producer, records: [{ ...record, timestamp: 0 }] }));
}

function marker(producerId: number, result: "commit" | "abort") {
  return stored(encodeEndTxnMarker({ producerId, producerEpoch: 0, coordinatorEpoch: 0, timestamp: 0, result }));
}

type CommitOptions = Partial<CommittedOffset & { topic: string; partition: number; producerId: number }>;

function commit(groupId: string, offset: number | null, options: CommitOptions = {}) {
  const { topic = "orders", partition = 0, producerId, ...fields } = options;
  const common = { topicId: ID, leaderEpoch: 9, metadata: "", commitTimestampMs: 1, expireTimestampMs: -1 };
  const value = offset === null ? null : { ...common, offset, ...fields };
  return batchOf(encodeRecord({ kind: "offset", groupId, topic, partition, value }), producerId);
}

function replayed(batches: ReturnType<typeof stored>[], committed: number[] = []) {
  const replay = new OffsetsReplay(TOPIC);
  for (const batch of batches) replay.add(batch);
  return Object.fromEntries(
    replay.finish(committed).map(({ groupId, partitions }) => [groupId, partitions[0]!.offset]),
  );
}

test("the topic id selects the offsets, and the name only if they have none", () => {
  const batches = [
    ...[commit("last", 1), commit("last", 2)],
    ...[commit("deleted", 1), commit("deleted", null)],
    ...[commit("replaced", 1), commit("replaced", 2, { topicId: OTHER_ID })],
    ...[commit("moved", 3, { topic: DELETED_TOPIC_PREFIX + ID }), commit("moved", 9, { topicId: OTHER_ID })],
    ...[commit("newer", 5, { commitTimestampMs: 2 }), commit("newer", 4, { topic: DELETED_TOPIC_PREFIX + ID })],
    ...[commit("old", 6, { topicId: ZERO_UUID }), commit("other", 7, { topicId: ZERO_UUID, topic: "users" })],
  ];
  expect(replayed(batches)).toEqual({ last: 2, replaced: 1, moved: 3, newer: 5, old: 6 });
});

test("only the transactions that committed, or whose commit was decided, count", () => {
  const groups = ["committed", "aborted", "decided", "open"];
  const batches = groups.flatMap((group, producerId) => [commit(group, 1), commit(group, 2, { producerId })]);
  const offsets = replayed([...batches, marker(0, "commit"), marker(1, "abort")], [2]);
  expect(offsets).toEqual({ committed: 2, aborted: 1, decided: 2, open: 1 });
});

test("the offset of a transaction outlasts a commit to a new topic of the name, if the transaction commits", () => {
  const groups = ["committed", "aborted", "decided", "open"];
  const batches = groups.flatMap((group, producerId) => [
    ...[commit(group, 1), commit(group, 2, { producerId })],
    commit(group, 9, { topicId: OTHER_ID }),
  ]);
  const own = [commit("own", 2, { producerId: 0 }), commit("own", 9, { producerId: 0, topicId: OTHER_ID })];
  const offsets = replayed([...batches, ...own, marker(0, "commit"), marker(1, "abort")], [2]);
  expect(offsets).toEqual({ committed: 2, aborted: 1, decided: 2, open: 1, own: 2 });
});

test("an offset is not beyond the restored log, or beyond a later loss of records", () => {
  const batches = [
    commit("ahead", 150),
    commit("before", 30, { partition: 1 }),
    commit("after", 30, { partition: 1, lossEpoch: 3 }),
  ];
  expect(replayed(batches)).toEqual({ ahead: 100, before: 20, after: 30 });
});

test("share state ends with the log, and a partition without state starts at its first record", () => {
  const { available, acquired, acknowledged } = DELIVERY_STATES;
  const range = (firstOffset: number, lastOffset: number, deliveryState: StateBatch["deliveryState"]) => {
    return { firstOffset, lastOffset, deliveryState, deliveryCount: 2 };
  };
  const key = { groupId: "workers", topicId: ID, partition: 0 };
  const state = { stateEpoch: 1, leaderEpoch: 0, snapshotEpoch: 0, timestampMs: 0, deliveryCompleteCount: 0 };
  const batches = [range(10, 11, acquired), range(90, 110, acknowledged), range(120, 130, acknowledged)];
  const replay = new ShareStateReplay(TOPIC);
  for (const record of [
    { kind: "snapshot", key, value: { ...state, startOffset: 0, batches: [] } },
    { kind: "update", key, value: { ...state, startOffset: 10, batches } },
    {
      kind: "snapshot",
      key: { ...key, groupId: "others", topicId: OTHER_ID },
      value: { ...state, startOffset: 0, batches },
    },
  ] as const) {
    replay.add(batchOf(encodeStateRecord(record)));
  }
  const partitions = [
    { partition: 0, offset: 10, batches: [range(10, 11, available), range(90, 99, acknowledged)] },
    { partition: 1, offset: 0, batches: [] },
  ];
  expect(replay.finish()).toMatchObject([{ groupId: "workers", isShareGroup: true, partitions }]);
});
