import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { ACL_OPERATIONS } from "../access/acl.ts";
import type { Cluster } from "../cluster.ts";
import { findDeniedTopic } from "./permissions.ts";

const UNREPORTED = -(2 ** 31);

test.each([
  [errorCodes.NONE, 1 << ACL_OPERATIONS.READ, null],
  [errorCodes.NONE, 1 << ACL_OPERATIONS.WRITE, "orders"],
  [errorCodes.NONE, UNREPORTED, null],
  [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, UNREPORTED, null],
  [errorCodes.TOPIC_AUTHORIZATION_FAILED, UNREPORTED, "orders"],
])("with error %i and operations %i, the denied topic is %s", async (errorCode, topicAuthorizedOperations, denied) => {
  const topics = [{ name: "orders", errorCode, topicAuthorizedOperations }];
  const cluster = { request: async () => ({ topics }) } as unknown as Cluster;
  expect(await findDeniedTopic(cluster, ["orders"], "READ")).toBe(denied);
});
