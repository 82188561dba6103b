import { ClientError, type Cluster } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { checkDeletedReplicas, noteOfflineDeletedTopics } from "./waiting-topics.ts";

const POLLING = { polls: 2, delayMs: 0 };
const HELD = { remaining: [{ topic: "orders", nodeIds: [1, 4] }] };

/** Returns a cluster that gives these responses in turn, and repeats the last. */
function responding(...responses: object[]): Cluster {
  const request = async () => (responses.length > 1 ? responses.shift() : responses[0]);
  const checkResponse = (_api: unknown, _subject: string, response: object) => {
    if (response instanceof Error) throw response;
  };
  return { request, checkResponse } as never;
}

function captureNotes(): string[] {
  const notes: string[] = [];
  const stderr = vi.spyOn(process.stderr, "write").mockImplementation((text) => notes.push(String(text)) > 0);
  onTestFinished(() => stderr.mockRestore());
  return notes;
}

it("does not count a node as drained while it has replicas of a deleted topic", async () => {
  const notes = captureNotes();
  await expect(checkDeletedReplicas(responding(HELD), [4, 5], {}, POLLING)).rejects.toThrow(/orders, on node 4$/);
  await checkDeletedReplicas(responding(HELD), [5], {}, POLLING);
  await checkDeletedReplicas(responding(HELD, { remaining: [] }), [4], {}, POLLING);
  await checkDeletedReplicas(responding(HELD), [4], { dryRun: true }, POLLING);
  expect(notes).toEqual([expect.stringContaining("orders, on node 4")]);
});

it("names the chosen deleted topics that have a partition without a leader", async () => {
  const notes = captureNotes();
  const findings = [
    { kind: "offlineDeletedTopic", topic: "orders", message: "orders is offline" },
    { kind: "deletedTopic", topic: "clicks", message: "clicks waits" },
  ];
  const cluster = responding({ health: { findings } });
  expect(await noteOfflineDeletedTopics(cluster, ["clicks"])).toBe(false);
  expect(await noteOfflineDeletedTopics(cluster, [])).toBe(true);
  expect(notes).toEqual([expect.stringContaining("orders is offline")]);
});

it.each([errorCodes.UNSUPPORTED_VERSION, errorCodes.CLUSTER_AUTHORIZATION_FAILED])(
  "does not fail a command if the cluster responds with error %i",
  async (kafkaCode) => {
    const cluster = responding(Object.assign(new ClientError("REFUSED", "rejected"), { kafkaCode }));
    expect(await noteOfflineDeletedTopics(cluster, [])).toBe(false);
  },
);
