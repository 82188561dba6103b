import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { checkShareSupport } from "./share-request.ts";

function failingWith(error: Error): Cluster {
  return { request: () => Promise.reject(error) } as unknown as Cluster;
}

test("explains that a broker without the API has no share groups, and keeps other errors", async () => {
  const tooOld = new ClientError("REFUSED", "no version", { kafkaCode: errorCodes.UNSUPPORTED_VERSION });
  await expect(checkShareSupport(failingWith(tooOld))).rejects.toThrow("the cluster does not support share groups");
  const down = new ClientError("UNREACHABLE", "down");
  await expect(checkShareSupport(failingWith(down))).rejects.toBe(down);
});
