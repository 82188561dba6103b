import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { nodeClock } from "@chronik/common";
import {
  apiVersions,
  describeConfigs,
  errorCodes,
  listGroups,
  metadata,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { ClientError } from "./client-error.ts";
import { Cluster, withDeadline } from "./cluster.ts";
import { plain } from "./sasl/plain.ts";
import { FakeCluster } from "./testing/fake-cluster.ts";
import { within } from "./within.ts";

it("tries and reports an address once, however often it is known", async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const cluster = new Cluster([1, 2].map(() => ({ host: "127.0.0.1", port })));
  const message = await cluster.describe([]).then(String, (error: Error) => error.message);
  expect(message.match(/127\.0\.0\.1:\d+/g)).toEqual([`127.0.0.1:${port}`]);
});

/** Returns a function that moves the monotonic clock forward. */
function controlClock(): (ms: number) => void {
  const real = nodeClock.monotonicMs.bind(nodeClock);
  let skippedMs = 0;
  const clock = vi.spyOn(nodeClock, "monotonicMs").mockImplementation(() => real() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  return (ms) => {
    skippedMs += ms;
  };
}

it("does not wait for a frozen first bootstrap server, and leaves no connection to it", async () => {
  const fake = await FakeCluster.start(2);
  fake.nodes[0]!.isFrozen = true;
  expect(await fake.client().brokers()).toEqual([1, 2]);
  await expect.poll(() => fake.nodes[0]!.sockets.size).toBe(0);
});

it("sends nothing but the handshake to another cluster, also from a clone", async () => {
  const [fake, other] = [await FakeCluster.start(1), await FakeCluster.start(1)];
  other.clusterId = "other";
  const client = fake.client([...fake.nodes]);
  fake.nodes[0] = other.nodes[0]!;
  const clone = client.clone();
  await client.describe([]);
  const error = await clone.request(1, listGroups, {}).catch((error) => error);
  expect(error).toMatchObject({ code: "UNREACHABLE", message: expect.stringContaining("belongs to cluster other") });
  expect(other.nodes[0]!.received).toEqual([apiVersions, metadata]);
});

it("closes the connection to a node that has moved", async () => {
  const fake = await FakeCluster.start(2);
  const client = fake.client();
  const connection = await client.connectionTo(2);
  fake.nodes[1] = { ...fake.nodes[1]!, port: fake.nodes[0]!.port };
  await client.describe([]);
  expect(connection.isClosed).toBe(true);
});

it("asks the nodes in turn, and connects again, while retries do not help", async () => {
  const skip = controlClock();
  const fake = await FakeCluster.start(3);
  const client = fake.client();
  const connection = await client.connectionTo(1);
  for (const next of [1, 2, 0]) {
    expect(connection.isOpen).toBe(true);
    skip(3000);
    const node = fake.nodes[next]!;
    node.handlers.set(listGroups, () => ({ errorCode: node.nodeId }));
    for (const other of fake.nodes) if (other !== node) other.handlers.set(listGroups, () => ({}));
    client.suspectMetadata();
    await expect.poll(async () => (await client.request("any", listGroups, {})).errorCode).toBe(node.nodeId);
  }
  expect(connection.isOpen).toBe(false);
});

it("tries the bootstrap servers if its node lists only itself", async () => {
  const skip = controlClock();
  const fake = await FakeCluster.start(2);
  const isolated = fake.nodes[0]!;
  isolated.handlers.set(metadata, (request) => ({ ...fake.metadata(request), brokers: [isolated] }));
  const client = fake.client();
  expect(await client.brokers()).toEqual([1]);
  skip(5000);
  client.suspectMetadata();
  await expect.poll(() => client.brokers()).toEqual([1, 2]);
});

it.for(["metadata", "configurations", "groups"])(
  "does not read %s from an outdated node if another is current",
  async (what) => {
    const skip = controlClock();
    const fake = await FakeCluster.start(3);
    const outdated = new Set<number>();
    for (const { nodeId, handlers } of fake.nodes) {
      handlers.set(metadata, (request) => {
        return { ...fake.metadata(request), throttleTimeMs: -nodeId, mayBeOutdated: outdated.has(nodeId) };
      });
      for (const api of [describeConfigs, listGroups]) handlers.set(api, () => ({ throttleTimeMs: -nodeId }));
    }
    const client = fake.client(fake.nodes.slice(0, 1));
    const source = async () => {
      const response =
        what === "metadata"
          ? client.describe([])
          : client.request("any", what === "groups" ? listGroups : describeConfigs, {});
      return -(await response).throttleTimeMs;
    };
    expect(await source()).toBe(1);
    outdated.add(1).add(2);
    skip(1000);
    expect(await Promise.all([source(), source()])).toEqual([3, 3]);
    expect(client.mayBeOutdated).toBe(false);
    outdated.add(3);
    skip(1000);
    expect([await source(), client.mayBeOutdated]).toEqual([3, true]);
  },
);

it("fails for good if every node rejects credentials that were valid, but not if one does", async () => {
  const fake = await FakeCluster.start(2);
  const rejecting = new Set<number>();
  for (const { nodeId, handlers } of fake.nodes) {
    handlers.set(saslHandshake, () => ({}));
    handlers.set(saslAuthenticate, () =>
      rejecting.has(nodeId) ? { errorCode: errorCodes.SASL_AUTHENTICATION_FAILED } : {},
    );
  }
  const sasl = plain({ username: "alice", password: "secret" });
  const client = fake.client(fake.nodes, { sasl });
  await client.describe([]);
  rejecting.add(1);
  await expect(client.connectionTo(1)).rejects.toMatchObject({ code: "UNREACHABLE" });
  expect(await client.brokers()).toEqual([1, 2]);
  expect(await fake.client(fake.nodes, { sasl }).brokers()).toEqual([1, 2]);
  rejecting.add(2);
  await expect(client.connectionTo(2)).rejects.toMatchObject({ code: "UNREACHABLE" });
  await expect(client.brokers()).rejects.toMatchObject({ code: "REFUSED", message: expect.stringContaining("PLAIN") });
});

it("reports wrong credentials without waiting for a silent server's timeout", { tags: "long" }, async () => {
  const fake = await FakeCluster.start(2);
  fake.nodes[0]!.handlers.set(saslHandshake, () => ({}));
  fake.nodes[0]!.handlers.set(saslAuthenticate, () => ({ errorCode: errorCodes.SASL_AUTHENTICATION_FAILED }));
  fake.nodes[1]!.isFrozen = true;
  const client = fake.client(fake.nodes, { sasl: plain({ username: "alice", password: "wrong" }) });
  await expect(within(8000, client.brokers())).rejects.toMatchObject({ code: "REFUSED" });
});

it("tries every server before it reports wrong credentials", { tags: "long" }, async () => {
  const fake = await FakeCluster.start(7);
  for (const node of fake.nodes) {
    node.handlers.set(saslHandshake, () => ({}));
    node.handlers.set(saslAuthenticate, () =>
      node.nodeId === 1 ? { errorCode: errorCodes.SASL_AUTHENTICATION_FAILED } : {},
    );
    node.isFrozen = node.nodeId > 1 && node.nodeId < 7;
  }
  const client = fake.client(fake.nodes, { sasl: plain({ username: "alice", password: "new" }) });
  expect(await client.brokers()).toHaveLength(7);
});

it("fails a call at its deadline with the last failure, even if an attempt is in flight", async () => {
  const attempt = vi.fn(() => new Promise(() => {})).mockRejectedValueOnce(new ClientError("NOT_NOW", "no leader"));
  await expect(withDeadline(200, attempt)).rejects.toMatchObject({
    code: "TIMED_OUT",
    message: "the cluster did not complete the request within 0.2 s: no leader",
  });
});
