import { ClientError, type Cluster } from "@chronik/client";
import { expect, it } from "vitest";
import { requireTopicIds } from "./topic-identity.ts";

const [SEEN, OTHER] = ["1".repeat(32), "2".repeat(32)];
const has = (topicId: string, mayBeOutdated = false) => ({
  mayBeOutdated,
  topics: [{ name: "orders", errorCode: 0, topicId }],
});

/** Null stands for a node that is unreachable. */
function check(...responses: (object | null)[]): Promise<void> {
  const request = async (node: number) => responses[node] ?? Promise.reject(new ClientError("UNREACHABLE", "down"));
  const cluster = { brokers: async () => [...responses.keys()], request } as unknown as Cluster;
  return requireTopicIds(cluster, new Map([["orders", SEEN]]));
}

it("rejects an id that only a node with outdated metadata still has", async () => {
  await expect(check(has(SEEN), has(OTHER), null)).rejects.toMatchObject({ status: 409 });
  await expect(check(has(SEEN), null, null)).rejects.toMatchObject({ status: 503 });
});

it("tolerates a minority that is unreachable or cut off", async () => {
  await expect(check(has(SEEN), has(SEEN), null)).resolves.toBeUndefined();
  await expect(check(has(SEEN), has(SEEN), has(OTHER, true))).resolves.toBeUndefined();
});

it("checks every id of a topic that is named several times", async () => {
  const cluster = { brokers: async () => [0], request: async () => has(OTHER) } as unknown as Cluster;
  const seen = [SEEN, OTHER].map((id) => ["orders", id] as const);
  await expect(requireTopicIds(cluster, seen)).rejects.toMatchObject({ status: 409 });
});
