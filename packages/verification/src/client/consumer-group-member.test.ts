import {
  consumerGroupHeartbeat,
  errorCodes,
  fetch,
  findCoordinator,
  offsetCommit,
  offsetFetch,
  type RequestOf,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { ConsumerGroupMember, type ConsumerGroupMemberOptions } from "./consumer-group-member.ts";
import { ScriptedBrokers } from "./testing/scripted-brokers.ts";

type Heartbeat = RequestOf<typeof consumerGroupHeartbeat>;

/** Sets up a coordinator on node 2 that responds with the state that the test puts into `scripted`. */
function joining(options: Partial<ConsumerGroupMemberOptions> = {}) {
  const brokers = new ScriptedBrokers();
  brokers.leaders = [0, 1, 2].map(() => ({ leaderId: 1, leaderEpoch: 0 }));
  const scripted = { errorCode: 0, epoch: 1, partitions: [0, 1], offsetsError: 0 };
  brokers.on(fetch, () => {});
  brokers.on(findCoordinator, ({ respond }) => {
    respond({ coordinators: [{ key: "g", nodeId: 2, host: "node2", port: 9092, errorCode: 0 }] });
  });
  brokers.on(consumerGroupHeartbeat, ({ body: { memberId }, respond }) => {
    const { errorCode, epoch: memberEpoch, partitions } = scripted;
    if (errorCode !== 0) return respond({ errorCode, memberEpoch: 0, heartbeatIntervalMs: 0 });
    const assignment = { topicPartitions: [{ topicId: brokers.topicId, partitions }] };
    respond({ errorCode, memberId, memberEpoch, heartbeatIntervalMs: 100, assignment });
  });
  brokers.on(offsetFetch, ({ body, respond }) => {
    const partitions = body.groups[0]!.topics![0]!.partitionIndexes.map((partitionIndex) => {
      return { partitionIndex, committedOffset: 7, metadata: "", errorCode: scripted.offsetsError };
    });
    respond({ groups: [{ groupId: "g", errorCode: 0, topics: [{ name: "t", partitions }] }] });
  });
  brokers.on(offsetCommit, ({ body, respond }) => {
    const partitions = body.topics[0]!.partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode: 0 }));
    respond({ topics: [{ name: "t", topicId: brokers.topicId, partitions }] });
  });
  const member = new ConsumerGroupMember({
    ...brokers.options("m"),
    group: "g",
    topic: "t",
    commitIntervalMs: 10_000,
    retryBackoffMs: 10,
    ...options,
  });
  member.start();
  brokers.queue.runFor(80);
  const heartbeats = () => brokers.named("ConsumerGroupHeartbeat").map(({ body }) => body as Heartbeat);
  return { brokers, queue: brokers.queue, history: brokers.history, member, scripted, heartbeats };
}

const owned = ({ topicPartitions }: Heartbeat) => topicPartitions?.flatMap(({ partitions }) => partitions) ?? null;

describe("ConsumerGroupMember", () => {
  it("acknowledges its assignment immediately and resumes from the committed offsets", () => {
    const { member, heartbeats, history, brokers } = joining();
    expect([member.stable, member.epoch, member.assigned, member.position(1)]).toEqual([true, 1, [0, 1], 7]);
    expect(heartbeats().map((one) => [one.memberEpoch, one.subscribedTopicNames, owned(one)])).toEqual([
      [0, ["t"], []],
      [1, null, [0, 1]],
    ]);
    expect(history.of("assigned")[0]).toMatchObject({ generation: 1, partitions: [0, 1], protocol: "consumer" });
    const { groups } = brokers.named("OffsetFetch")[0]!.body as RequestOf<typeof offsetFetch>;
    expect(groups).toMatchObject([{ memberId: "member-m", memberEpoch: 1 }]);
  });

  it("commits revoked partitions and keeps the others", () => {
    const { member, scripted, queue, heartbeats, history } = joining();
    scripted.partitions = [1];
    queue.runFor(120);
    expect([member.stable, member.assigned, member.position(0), member.position(1)]).toEqual([true, [1], undefined, 7]);
    expect(history.of("commit").map(({ partition, offset, generation }) => [partition, offset, generation])).toEqual([
      [0, 7, 1],
    ]);
    expect(owned(heartbeats().at(-1)!)).toEqual([1]);
  });

  it.each([errorCodes.FENCED_MEMBER_EPOCH, errorCodes.UNKNOWN_MEMBER_ID])(
    "drops its assignment after error %i and rejoins",
    (error) => {
      const { member, scripted, queue, heartbeats } = joining();
      scripted.errorCode = error;
      queue.runFor(100);
      expect([member.stable, member.assigned, member.position(0)]).toEqual([false, [], undefined]);
      scripted.errorCode = 0;
      const before = heartbeats().length;
      queue.runFor(100);
      expect([heartbeats()[before]!.memberEpoch, owned(heartbeats()[before]!)]).toEqual([0, []]);
      expect(member.stable).toBe(true);
    },
  );

  it("sends its full state after an error, because the last heartbeat may have been lost", () => {
    const { member, scripted, queue, heartbeats } = joining();
    scripted.errorCode = errorCodes.NOT_COORDINATOR;
    queue.runFor(100);
    const last = heartbeats().at(-1)!;
    expect([last.memberEpoch, last.subscribedTopicNames, owned(last)]).toEqual([1, ["t"], [0, 1]]);
    expect(member.assigned).toEqual([0, 1]);
  });

  it("does not fetch before it knows the committed offsets", () => {
    const { member, scripted, queue } = joining();
    scripted.offsetsError = errorCodes.NOT_COORDINATOR;
    scripted.partitions = [0, 1, 2];
    queue.runFor(120);
    expect([member.stable, member.assigned, member.position(2)]).toEqual([false, [0, 1, 2], undefined]);
    scripted.offsetsError = 0;
    queue.runFor(100);
    expect([member.stable, member.position(2)]).toEqual([true, 7]);
  });

  it.each([
    [null, -1],
    ["i", -2],
  ])("commits and leaves on stop, with instance id %s and epoch %i", (groupInstanceId, epoch) => {
    const { member, queue, heartbeats, history } = joining({ groupInstanceId });
    member.stop();
    queue.runFor(100);
    expect([member.idle, heartbeats().at(-1)!.memberEpoch, history.of("commit").length]).toEqual([true, epoch, 2]);
  });
});
