import { ClientError, Cluster } from "@chronik/client";
import { createAcls, createTopics, describeAcls } from "@chronik/kafka-protocol";
import { afterEach, expect, test, vi } from "vitest";
import { AdminCluster } from "./admin-cluster.ts";

const LOST = new ClientError("UNREACHABLE", "lost the connection");

afterEach(() => void vi.restoreAllMocks());

test("repeats a read from any node, unless it is rejected", async () => {
  const denied = new ClientError("REFUSED", "denied");
  const request = vi.spyOn(Cluster.prototype, "request").mockRejectedValueOnce(LOST).mockRejectedValue(denied);
  await expect(new AdminCluster([]).request("any", describeAcls, {} as never)).rejects.toBe(denied);
  expect(request).toHaveBeenCalledTimes(2);
});

test("retries the connection for a change, but sends the change only once", async () => {
  const request = vi.fn().mockRejectedValue(LOST);
  vi.spyOn(Cluster.prototype, "connectionTo")
    .mockRejectedValueOnce(LOST)
    .mockResolvedValue({ request } as never);
  await expect(new AdminCluster([]).request("any", createAcls, { creations: [] })).rejects.toMatchObject({
    code: "UNREACHABLE",
    message: expect.stringContaining("lost the connection; the change may still take effect"),
  });
  expect(request).toHaveBeenCalledOnce();
});

test("looks up the controller and a coordinator again until it can connect to them", async () => {
  vi.spyOn(Cluster.prototype, "controller").mockResolvedValueOnce(1).mockResolvedValue(2);
  vi.spyOn(Cluster.prototype, "coordinatorOf").mockResolvedValueOnce(1).mockResolvedValue(3);
  vi.spyOn(Cluster.prototype, "connectionTo").mockImplementation(async (node) => {
    if (node === 1) throw LOST;
    return {} as never;
  });
  const cluster = new AdminCluster([]);
  expect(await Promise.all([cluster.controller(), cluster.coordinatorOf("billing")])).toEqual([2, 3]);
  expect(cluster.explainTimeout()).toEqual([]);
});

test("warns of a possible change at a timeout only if it has sent one", async () => {
  vi.spyOn(Cluster.prototype, "connectionTo").mockResolvedValue({ request: async () => ({}) } as never);
  const cluster = new AdminCluster([]);
  await cluster.request(1, createTopics, { topics: [], timeoutMs: 1, validateOnly: true });
  expect(cluster.explainTimeout()).toEqual([]);
  await cluster.request(1, createTopics, { topics: [], timeoutMs: 1, validateOnly: false });
  expect(cluster.explainTimeout()).toEqual([expect.stringContaining("may still take effect")]);
});
