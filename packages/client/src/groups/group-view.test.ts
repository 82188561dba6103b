import { consumerProtocolAssignment, errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { readGroupView } from "./group-view.ts";
import { encodeSubscription } from "./range-assignor.ts";

/** Reads a group from a coordinator that returns these descriptions in turn. */
function viewFrom(...descriptions: object[]) {
  return readGroupView(
    {
      request: async () => ({ groups: [{ errorCode: errorCodes.NONE, ...descriptions.shift() }] }) as never,
      check: (_api, { errorCode }) => {
        if (errorCode !== errorCodes.NONE) throw new Error(`error ${errorCode}`);
      },
    },
    "shop",
  );
}

const DEAD = { groupState: "Dead", members: [] };
const NOT_FOUND = { errorCode: errorCodes.GROUP_ID_NOT_FOUND };
const ORDERS = [{ topic: "orders", partition: 1 }];
const ASSIGNMENT = consumerProtocolAssignment.encode({ assignedPartitions: [{ topic: "orders", partitions: [1] }] }, 0);

function classic(memberMetadata: Uint8Array, memberAssignment: Uint8Array) {
  return { groupState: "Stable", protocolType: "consumer", members: [{ memberMetadata, memberAssignment }] };
}

it("decodes the payloads of classic members, and tolerates malformed ones", async () => {
  expect(await viewFrom(classic(encodeSubscription(["orders", "payments"]), ASSIGNMENT))).toMatchObject({
    type: "classic",
    members: [{ protocol: "classic", topics: ["orders", "payments"], partitions: ORDERS }],
  });
  const garbage = Uint8Array.of(0, 0, 127, 0, 0, 0, 1);
  expect((await viewFrom(classic(garbage, garbage))).members).toMatchObject([{ topics: [], partitions: [] }]);
});

it("reports the protocol of each member of a mixed group", async () => {
  const assignment = { topicPartitions: [{ topicName: "orders", partitions: [1] }] };
  const member = { subscribedTopicNames: ["orders"], assignment, targetAssignment: assignment };
  const members = [0, 1].map((memberType) => ({ ...member, memberType }));
  expect(await viewFrom(DEAD, { groupState: "Stable", members })).toMatchObject({
    type: "consumer",
    members: ["classic", "consumer"].map((protocol) => ({ protocol, topics: ["orders"], partitions: ORDERS })),
  });
});

it("reads a share group, and treats a broker that has them disabled as having none", async () => {
  const assignment = { topicPartitions: ["orders", ""].map((topicName) => ({ topicName, partitions: [1] })) };
  const members = [{ subscribedTopicNames: ["orders"], assignment }];
  expect(await viewFrom(DEAD, NOT_FOUND, { groupState: "Stable", members })).toMatchObject({
    type: "share",
    members: [{ protocol: "share", topics: ["orders"], partitions: ORDERS }],
  });
  const disabled = { errorCode: errorCodes.UNSUPPORTED_VERSION };
  expect(await viewFrom(DEAD, NOT_FOUND, disabled, DEAD)).toMatchObject({ state: "Dead" });
});

it("finds a group that is converted to the classic protocol between two requests", async () => {
  const converted = classic(encodeSubscription(["orders"]), ASSIGNMENT);
  expect(await viewFrom(DEAD, NOT_FOUND, NOT_FOUND, converted)).toMatchObject({ state: "Stable" });
});

it("does not mistake a failed request for a group without members", async () => {
  const errorCode = errorCodes.NOT_COORDINATOR;
  await expect(viewFrom(DEAD, { errorCode })).rejects.toThrow(`error ${errorCode}`);
});
