import { apiVersions, errorCodes, metadata } from "@chronik/kafka-protocol";
import * as operations from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import { FakeCluster } from "../testing/fake-cluster.ts";
import { describeMirror, isSourceUnavailable, promoteMirror } from "./mirror.ts";

/** Starts one node that supports these APIs besides Metadata. */
async function startWith(...apis: (typeof operations.promoteMirror)[]) {
  const fake = await FakeCluster.start(1);
  const node = fake.nodes[0]!;
  const apiKeys = [apiVersions, metadata, ...apis].map((api) => {
    return { apiKey: api.key, minVersion: api.versionMin, maxVersion: api.versionMax };
  });
  node.handlers.set(apiVersions, () => ({ apiKeys }));
  return { node, client: fake.client() };
}

it("explains that a broker has no mirrors", async () => {
  const { client } = await startWith();
  await expect(describeMirror(client)).rejects.toThrow("cannot describe the mirror: the node is Apache Kafka, or");
});

it("retries while the controller changes or is busy, but not if it cannot read the source", async () => {
  const { node, client } = await startWith(operations.promoteMirror);
  const responses = [
    { errorCode: errorCodes.NOT_CONTROLLER },
    { errorCode: errorCodes.REQUEST_TIMED_OUT },
    { errorCode: errorCodes.BROKER_NOT_AVAILABLE, errorMessage: "one\x1b[2J\ntwo" },
    {},
  ];
  node.handlers.set(operations.promoteMirror, () => responses.shift()!);
  const error = await promoteMirror(client, {}).catch((cause: unknown) => cause);
  expect(isSourceUnavailable(error)).toBe(true);
  expect(error).toHaveProperty("message", "cannot promote the mirror: one\\u001b[2J\n  two");
});
