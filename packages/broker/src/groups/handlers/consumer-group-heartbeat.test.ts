import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, test } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { CoordinatorBench } from "../testing/coordinator-bench.ts";
import { consumerGroupHeartbeatHandler } from "./consumer-group-heartbeat.ts";

const { INVALID_REQUEST, NONE, UNSUPPORTED_ASSIGNOR } = errorCodes;

/** The fields required to join, except the subscription. */
const JOIN = { groupId: "group", memberId: "a", memberEpoch: 0, rebalanceTimeoutMs: 60_000, topicPartitions: [] };

/** Topic `orders` has four partitions. */
function setUp(bench = new CoordinatorBench()) {
  const groups = bench.lead(0);
  const handler = consumerGroupHeartbeatHandler(groups);
  const heartbeat = (more: object) => {
    const sent = call(handler, 1, { ...JOIN, ...more });
    bench.turns.endTurn();
    return sent.response!;
  };
  const allOfOrders = { topicPartitions: [{ topicId: bench.topicIds.get("orders")!, partitions: [0, 1, 2, 3] }] };
  return { groups, heartbeat, allOfOrders };
}

describe("ConsumerGroupHeartbeat", () => {
  test("members may request only the configured assignors, of which the first is the default", () => {
    const consumers = {
      sessionTimeoutMs: 45_000,
      heartbeatIntervalMs: 5000,
      sizeMax: 9,
      assignors: ["range"],
    } as const;
    const { groups, heartbeat } = setUp(new CoordinatorBench({ groups: { consumers } }));
    expect(heartbeat({ subscribedTopicNames: ["orders"], serverAssignor: "uniform" })).toMatchObject({
      errorCode: errorCodes.UNSUPPORTED_ASSIGNOR,
      errorMessage: "assignor uniform is not in group.consumer.assignors; use one of: range",
    });
    heartbeat({ subscribedTopicNames: ["orders"] });
    expect(groups.describeConsumers("group")).toMatchObject({ assignor: "range" });
  });

  // The Java consumer sends an empty list while its java.util.regex.Pattern matches no topic.
  test.each([{ subscribedTopicNames: [] }, { subscribedTopicRegex: "" }])(
    "a member joins with %j, and subscribes to a topic later",
    (subscription) => {
      const { heartbeat, allOfOrders } = setUp();
      const joined = heartbeat(subscription);
      expect(joined).toMatchObject({ errorCode: NONE, assignment: { topicPartitions: [] } });
      const subscribed = heartbeat({ memberEpoch: joined.memberEpoch, subscribedTopicNames: ["orders"] });
      expect(subscribed).toMatchObject({ errorCode: NONE, assignment: allOfOrders });
    },
  );

  test.each([{ subscribedTopicNames: ["orders"] }, { subscribedTopicRegex: "ord.*" }])(
    "a member with %j that missed a response sends all fields and gets its assignment again",
    (subscription) => {
      const { heartbeat, allOfOrders } = setUp();
      const { memberEpoch } = heartbeat(subscription);
      expect(heartbeat({ memberEpoch, rebalanceTimeoutMs: -1 })).toMatchObject({ errorCode: NONE, assignment: null });
      expect(heartbeat({ memberEpoch, ...subscription })).toMatchObject({ errorCode: NONE, assignment: allOfOrders });
    },
  );

  test.each([
    [{ subscribedTopicNames: null }, INVALID_REQUEST],
    [{ rebalanceTimeoutMs: -1 }, INVALID_REQUEST],
    [{ topicPartitions: null }, INVALID_REQUEST],
    [{ memberId: "" }, INVALID_REQUEST],
    [{ memberEpoch: -2 }, INVALID_REQUEST],
    [{ groupId: "" }, INVALID_REQUEST],
    [{ groupId: " " }, INVALID_REQUEST],
    [{ serverAssignor: "sticky" }, UNSUPPORTED_ASSIGNOR],
  ])("%j is rejected with a reason", (wrong, errorCode) => {
    const response = setUp().heartbeat({ subscribedTopicNames: ["orders"], ...wrong });
    expect(response).toMatchObject({ errorCode, errorMessage: expect.any(String) });
  });
});
