import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { responseError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { removeGroup } from "./group-changes.ts";

it.each([
  [errorCodes.COORDINATOR_NOT_AVAILABLE, true],
  [errorCodes.NON_EMPTY_GROUP, false],
])("says whether a deletion that failed with error %i may still take effect", async (errorCode, isUncertain) => {
  const cluster = {
    coordinatorOf: async () => 1,
    request: async () => ({ results: [{ errorCode }] }),
    responseError: (_api: unknown, what: string, code: number) => responseError(what, code),
  } as unknown as Cluster;
  const error = await removeGroup(cluster, "g");
  expect([error?.kafkaCode, error?.message.includes("may still take effect")]).toEqual([errorCode, isUncertain]);
});
