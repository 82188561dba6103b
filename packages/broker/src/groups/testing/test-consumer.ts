import { errorCodes } from "@chronik/kafka-protocol";
import { type Box, box } from "../../coordinator/testing/box.ts";
import type { HeartbeatRequest, HeartbeatResult } from "../consumer/heartbeat-messages.ts";
import { LEAVE_GROUP_EPOCH, LEAVE_STATIC_MEMBER_EPOCH } from "../consumer/member.ts";
import { partitionsOf, type TopicPartitions } from "../consumer/owned-partitions.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";

/** A consumer protocol member of `group` that is driven entirely by the test. */
export class TestConsumer {
  readonly memberId: string;
  readonly instanceId: string | null;
  epoch = 0;
  /** The assignment from the last response. */
  owned: readonly TopicPartitions[] = [];

  constructor(memberId: string, instanceId: string | null = null) {
    this.memberId = memberId;
    this.instanceId = instanceId;
  }

  /** The owned partitions as `topicId-partition`. */
  get partitions(): string[] {
    return this.owned.flatMap(({ topicId, partitions }) => partitions.map((partition) => `${topicId}-${partition}`));
  }

  /** Builds a heartbeat. The first one subscribes to `orders`. */
  request(more: Partial<HeartbeatRequest> = {}): HeartbeatRequest {
    const joins = this.epoch === 0;
    return {
      groupId: "group",
      memberId: this.memberId,
      memberEpoch: this.epoch,
      instanceId: this.instanceId,
      rackId: null,
      clientId: "client",
      clientHost: "/127.0.0.1",
      rebalanceTimeoutMs: joins ? 60_000 : null,
      topicNames: joins ? ["orders"] : null,
      topicRegex: null,
      assignor: null,
      owned: partitionsOf(joins ? [] : this.owned),
      maySee: () => true,
      ...more,
    };
  }

  send(at: GroupCoordinator, more: Partial<HeartbeatRequest> = {}): Box<HeartbeatResult> {
    return box((respond) => at.heartbeatOfConsumer(this.request(more), respond));
  }

  take({ memberEpoch, assignment }: HeartbeatResult): void {
    this.epoch = memberEpoch;
    this.owned = assignment ?? this.owned;
  }

  leave(at: GroupCoordinator, { forAWhile = false } = {}): Box<HeartbeatResult> {
    return this.send(at, { memberEpoch: forAWhile ? LEAVE_STATIC_MEMBER_EPOCH : LEAVE_GROUP_EPOCH });
  }
}

/** Sends heartbeats and applies the responses until no assignment changes. */
export function settle(
  { turns }: { readonly turns: { endTurn(): void } },
  at: GroupCoordinator,
  ...consumers: readonly TestConsumer[]
): void {
  for (let round = 0, before = ""; round < 20; round++) {
    for (const consumer of consumers) {
      const { response } = responseOf(turns, consumer.send(at));
      if (response.errorCode !== errorCodes.NONE) throw new Error(`${consumer.memberId}: ${response.errorCode}`);
      consumer.take(response);
    }
    const now = JSON.stringify(consumers);
    if (now === before) return;
    before = now;
  }
  throw new Error("the group does not settle");
}

function responseOf(turns: { endTurn(): void }, sent: Box<HeartbeatResult>): { response: HeartbeatResult } {
  turns.endTurn();
  if (sent.response === undefined) throw new Error("a heartbeat got no response");
  return { response: sent.response };
}
