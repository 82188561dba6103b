import { ClientError } from "@chronik/client";
import { createRestorePoint } from "@chronik/kafka-protocol/internal";
import { expect, test } from "vitest";
import { requestBackup } from "./backup-request.ts";

/** Each node needs five consecutive requests, and the client's choice of any node changes after every request. */
function clusterOf({ failingRequest = 0 } = {}) {
  const asked: number[] = [];
  const connectionTo = (node: number) => ({
    async request() {
      if (asked.push(node) === failingRequest) throw new ClientError("UNREACHABLE", "the node has stopped");
      if (asked.length > 20) throw new Error("the work never ends");
      const isDone = asked.length >= 5 && asked.slice(-5).every((each) => each === node);
      return { errorCode: 0, failure: isDone ? null : { message: "working", isTransient: true, isInProgress: true } };
    },
  });
  const cluster = {
    request: () => connectionTo(asked.length).request(),
    connectionTo: async () => connectionTo(asked.length),
    checkResponse: () => {},
  };
  return { cluster: cluster as never, asked };
}

test("work in progress is awaited on one node", async () => {
  const { cluster, asked } = clusterOf();
  await requestBackup(cluster, createRestorePoint, {} as never);
  expect(asked).toEqual([0, 1, 1, 1, 1, 1]);
});

test("another node takes over if that one fails", async () => {
  const { cluster, asked } = clusterOf({ failingRequest: 3 });
  await requestBackup(cluster, createRestorePoint, {} as never);
  expect(asked).toEqual([0, 1, 1, 3, 4, 4, 4, 4, 4]);
});
