import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test, vi } from "vitest";
import { call } from "../coordinator/testing/handler-call.ts";
import { findCoordinatorHandler } from "./find-coordinator.ts";

const NODE = { nodeId: 2, host: "two", port: 9093 };
const SELF = { nodeId: 1, host: "one", port: 9092 };
const NO_NODE = { nodeId: -1, host: "", port: -1 };
const GROUP = 0;
const TRANSACTION = 1;
const SHARE = 2;
const SHARE_KEY = "a:group:q7vN3RIjTF6Jq83vEjRWeA:3";

function directory(known: string) {
  const coordinator = (key: string, listener: string) =>
    key === known && listener === "PLAINTEXT" ? NODE : errorCodes.COORDINATOR_NOT_AVAILABLE;
  return { coordinator, ensureInternalTopic: vi.fn(), partitionCount: () => 50 };
}

function setUp(whyNot: string | null = null) {
  const groups = directory("group");
  const transactions = directory("transaction");
  const shareState = directory(SHARE_KEY);
  const handler = findCoordinatorHandler({
    groups,
    transactions,
    shareState,
    offered: { whyNot: () => whyNot },
    self: () => SELF,
  });
  return { handler, groups, transactions, shareState };
}

test.each([0, 1, 2, 3])("one group, in version %i", (version) => {
  const { handler, groups } = setUp();
  const { response } = call(handler, version, { key: "group" });
  expect(response).toMatchObject({ ...NODE, errorCode: errorCodes.NONE, errorMessage: version === 0 ? "" : null });
  expect(groups.ensureInternalTopic).not.toHaveBeenCalled();
});

test.each([
  [GROUP, "group"],
  [TRANSACTION, "transaction"],
])("several keys of type %i", (keyType, known) => {
  const { handler } = setUp();
  for (const version of [4, 5, 6]) {
    const { response } = call(handler, version, { keyType, coordinatorKeys: [known, "unknown"] });
    expect(response?.coordinators).toMatchObject([
      { key: known, ...NODE, errorCode: errorCodes.NONE, errorMessage: null },
      { key: "unknown", ...NO_NODE, errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE, errorMessage: expect.any(String) },
    ]);
  }
});

test("creates only the matching internal topic if there is no coordinator", () => {
  const { handler, groups, transactions } = setUp();
  const { response } = call(handler, 3, { key: "unknown" });
  expect(response).toMatchObject({ ...NO_NODE, errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE });
  expect(groups.ensureInternalTopic).toHaveBeenCalledOnce();
  expect(transactions.ensureInternalTopic).not.toHaveBeenCalled();
  call(handler, 3, { keyType: TRANSACTION, key: "unknown" });
  expect(transactions.ensureInternalTopic).toHaveBeenCalledOnce();
});

test("finds the coordinator of a share partition from version 6 on", () => {
  const { handler } = setUp();
  const find = (version: number) => call(handler, version, { keyType: SHARE, coordinatorKeys: [SHARE_KEY] }).response;
  expect(find(6)?.coordinators).toMatchObject([{ key: SHARE_KEY, ...NODE, errorCode: errorCodes.NONE }]);
  expect(find(5)?.coordinators).toMatchObject([{ ...NO_NODE, errorCode: errorCodes.INVALID_REQUEST }]);
});

test.each(["group", "g:topic:0", " :q7vN3RIjTF6Jq83vEjRWeA:0", "g:q7vN3RIjTF6Jq83vEjRWeA:2147483648"])(
  "rejects the share partition key %j",
  (key) => {
    const { handler, shareState } = setUp();
    const { response } = call(handler, 6, { keyType: SHARE, coordinatorKeys: [key] });
    expect(response?.coordinators).toMatchObject([{ ...NO_NODE, errorCode: errorCodes.INVALID_REQUEST }]);
    expect(shareState.ensureInternalTopic).not.toHaveBeenCalled();
  },
);

test("explains why transactions are not available yet", () => {
  const { handler, transactions } = setUp("nodes are too old");
  const { response } = call(handler, 3, { keyType: TRANSACTION, key: "transaction" });
  expect(response).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST, errorMessage: "nodes are too old" });
  expect(transactions.ensureInternalTopic).not.toHaveBeenCalled();
});

test("a client that would hide the reason is sent to this node, which rejects InitProducerId", () => {
  const { handler } = setUp("nodes are too old");
  for (const version of [1, 2]) {
    const { response } = call(handler, version, { keyType: TRANSACTION, key: "transaction" });
    expect(response).toMatchObject({ ...SELF, errorCode: errorCodes.NONE });
  }
});
