import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrokerNode, Endpoint, Logger } from "@chronik/broker";
import { apiVersions } from "@chronik/kafka-protocol";
import { clusterKey, secureSockets, TcpPeerNetwork } from "@chronik/transport-tcp";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { probeAddress } from "../adapters/held-port.ts";
import { loadConfig } from "../config/load.ts";
import { ChronikNode } from "./chronik-node.ts";

let directory: string;
let node: ChronikNode | undefined;
const servers: Server[] = [];
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-node-"));
});
afterEach(async () => {
  await node?.stop().catch(() => {});
  node = undefined;
  for (const server of servers.splice(0)) server.close();
  rmSync(directory, { recursive: true });
});

/** A broker that only records its calls. */
class FakeBroker implements Partial<BrokerNode> {
  readonly calls: string[] = [];
  endpoints: readonly Endpoint[] = [];
  hasLeader = true;
  registers = true;
  shutdownError: Error | null = null;
  recoverError: Error | null = null;

  recover(): void {
    this.calls.push("recover");
    if (this.recoverError !== null) throw this.recoverError;
  }
  startRaft = () => void this.calls.push("startRaft");
  onRaftMessage = () => {};
  onReplicationMessage = () => {};
  onReplicationWritable = () => {};
  onPeerConnection = () => {};
  onPeerRequest = () => {};
  whenLeaderKnown(callback: () => void): () => void {
    this.calls.push("whenLeaderKnown");
    if (this.hasLeader) setImmediate(callback);
    return () => void this.calls.push("cancelled");
  }
  register(endpoints: readonly Endpoint[], done: () => void): void {
    this.calls.push("register");
    this.endpoints = endpoints;
    if (this.registers) setImmediate(done);
  }
  accept: BrokerNode["accept"] = (connection) => {
    connection.write([Buffer.from("hello")]);
    return { data: () => {}, drained: () => {}, closed: () => {} };
  };
  connectionRate = () => undefined;
  checkpoint(done: (error: Error | null) => void): void {
    done(null);
  }

  shutdown(done: (error: Error | null) => void): void {
    this.calls.push("shutdown");
    setImmediate(() => done(this.shutdownError));
  }
  status = () => null;
  standing = () => null;
  diskFull = false;
}

function build(options: { broker?: FakeBroker; overrides?: string[] } = {}) {
  const broker = options.broker ?? new FakeBroker();
  const lines: string[] = [];
  const note = (message: string) => void lines.push(message);
  const logger: Logger = { debug: () => {}, info: note, warn: note, error: note };
  const listeners = "listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0";
  const overrides = [listeners, "chronik.admin.port=0", ...(options.overrides ?? [])];
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: directory });
  node = new ChronikNode({ config, logger, createBroker: () => broker as unknown as BrokerNode, onFatal: () => {} });
  return { node, broker, lines };
}

async function greeting(port: number): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  const [bytes] = await once(socket, "data");
  socket.destroy();
  return String(bytes);
}

it("logs seven startup steps and then serves clients", async () => {
  const { node, broker, lines } = build();
  const ports = await node.start();
  const path = join(directory, ".chronik/node-1");
  const [endpoint] = broker.endpoints;
  expect(ports).toEqual({
    bootstrapServers: `127.0.0.1:${endpoint?.port}`,
    listeners: { PLAINTEXT: endpoint?.port },
    peers: expect.any(Number),
    admin: null,
  });
  expect(lines.filter((line) => line.startsWith("startup"))).toEqual([
    `startup 1/7 data directory created and locked: ${path}`,
    "startup 2/7 journals recovered, partition logs opened",
    "startup 3/7 raft message loop started",
    expect.stringMatching(/^startup 4\/7 peer receiver listens on 127\.0\.0\.1:\d+$/),
    "startup 5/7 a controller is known",
    "startup 6/7 node is registered, its metadata is applied",
    `startup 7/7 Kafka listener opened, node is ready: PLAINTEXT://127.0.0.1:${endpoint?.port}`,
  ]);
  expect(broker.calls).toEqual(["recover", "startRaft", "whenLeaderKnown", "register"]);
  expect(await greeting(endpoint!.port)).toBe("hello");
});

it("does not start if it cannot compile the protocol's codecs", async () => {
  vi.spyOn(apiVersions.request, "encode").mockImplementationOnce(() => {
    throw new EvalError("Code generation from strings disallowed for this context");
  });
  const { node, lines } = build();
  await expect(node.start()).rejects.toThrow(/cannot respond to requests: .* remove --disallow-code-generation/);
  expect(lines.filter((line) => line.startsWith("startup"))).toEqual([]);
});

it("advertises the assigned ports", async () => {
  const { node, broker } = build({
    overrides: [
      "listeners=A://127.0.0.1:0,B://localhost:0,CONTROLLER://127.0.0.1:0",
      "listener.security.protocol.map=A:PLAINTEXT,B:PLAINTEXT,CONTROLLER:PLAINTEXT",
      "advertised.listeners=B://example.org:0",
    ],
  });
  await node.start();
  const [a, b] = broker.endpoints;
  expect(a).toMatchObject({ listener: "A", host: "127.0.0.1" });
  expect(b).toMatchObject({ listener: "B", host: "example.org" });
  expect(await greeting(a!.port)).toBe("hello");
  expect(await greeting(b!.port)).toBe("hello");
});

it("stops once, in reverse order, and releases its directory and ports", async () => {
  const { node, broker } = build();
  await node.start();
  const port = broker.endpoints[0]!.port;
  await Promise.all([node.stop(), node.stop()]);
  expect(broker.calls.filter((call) => call === "shutdown")).toHaveLength(1);
  expect(existsSync(join(directory, ".chronik/node-1/.lock.1"))).toBe(false);
  expect(await probeAddress({ host: "127.0.0.1", port }, { what: "", setting: "" })).toBe(port);
  await build().node.start();
});

it.each([
  ["waits for a leader", { hasLeader: false }, ["recover", "startRaft", "whenLeaderKnown", "cancelled", "shutdown"]],
  [
    "waits for its registration",
    { registers: false },
    ["recover", "startRaft", "whenLeaderKnown", "register", "shutdown"],
  ],
])("can be stopped while it %s", async (_, behaviour, calls) => {
  const broker = Object.assign(new FakeBroker(), behaviour);
  const { node, lines } = build({ broker });
  const started = node.start();
  await vi.waitFor(() => expect(broker.calls).toContain("registers" in behaviour ? "register" : "whenLeaderKnown"));
  await node.stop();
  expect(await started).toBeNull();
  expect(broker.calls).toEqual(calls);
  expect(lines.some((line) => line.startsWith("startup 7/7"))).toBe(false);
});

it("can be stopped immediately", async () => {
  const { node, broker } = build();
  const started = node.start();
  await node.stop();
  expect(await started).toBeNull();
  expect(broker.calls).toEqual([]);
});

it("names the directory when a sync fails", async () => {
  const recoverError = Object.assign(new Error("EIO: i/o error, fdatasync"), { code: "EIO", syscall: "fdatasync" });
  const broker = Object.assign(new FakeBroker(), { recoverError });
  const { node } = build({ broker });
  const logged = expect.stringMatching(
    new RegExp(`^the data directory ${directory}.* cannot be used: EIO: i/o error, fdatasync`),
  );
  await expect(node.start()).rejects.toMatchObject({ code: "FOLDER_NOT_USABLE", message: logged });
  await node.stop();
});

it("propagates a recovery error and closes everything else", async () => {
  const broker = Object.assign(new FakeBroker(), { recoverError: new Error("journal 3 is damaged at 4096") });
  const { node } = build({ broker });
  await expect(node.start()).rejects.toThrow("journal 3 is damaged at 4096");
  await node.stop();
  expect(broker.calls).toEqual(["recover"]);
  await build().node.start();
});

it("reports an unclean shutdown but still closes everything", async () => {
  const broker = Object.assign(new FakeBroker(), { shutdownError: new Error("EIO") });
  const { node } = build({ broker });
  await node.start();
  await expect(node.stop()).rejects.toThrow("EIO");
  await build().node.start();
});

it.each([
  [
    "PLAINTEXT",
    (port: number) => `listeners=PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:0`,
    /^Kafka listener PLAINTEXT: port \d+ is in use/,
  ],
  [
    "CONTROLLER",
    (port: number) => `listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    /^raft listener: port \d+ is in use/,
  ],
  ["admin", (port: number) => `chronik.admin.port=${port}`, /^admin listener: port \d+ is in use/],
])("detects that the %s port is in use before doing any work", async (_, override, sentence) => {
  const server = createServer();
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as { port: number };
  const { node, broker } = build({ overrides: [override(port)] });
  await expect(node.start()).rejects.toThrow(sentence);
  expect(broker.calls).toEqual([]);
});

it("is ready for reads with a full disk, and reports it", async () => {
  const port = await probeAddress({ host: "127.0.0.1", port: 0 }, { what: "", setting: "" });
  const broker = Object.assign(new FakeBroker(), { diskFull: true });
  const { node } = build({ broker, overrides: [`chronik.admin.port=${port}`] });
  await node.start();
  const response = await fetch(`http://127.0.0.1:${port}/readyz`);
  expect(response.status).toBe(200);
  expect(await response.text()).toMatch(/^ready for fetch requests only: the disk is full/);
  broker.diskFull = false;
  expect(await (await fetch(`http://127.0.0.1:${port}/readyz`)).text()).toBe("ready\n");
});

it("reports its startup step on the admin listener", async () => {
  const port = await probeAddress({ host: "127.0.0.1", port: 0 }, { what: "", setting: "" });
  const broker = Object.assign(new FakeBroker(), { registers: false });
  const { node } = build({ broker, overrides: [`chronik.admin.port=${port}`] });
  const started = node.start();
  await vi.waitFor(() => expect(broker.calls).toContain("register"));
  const get = async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).text();
  expect(await get("/readyz")).toBe("startup 6/7: registration\n");
  expect(JSON.parse(await get("/status"))).toMatchObject({ ready: false, nodeId: 1, peers: [] });
  expect(JSON.parse(await get("/status"))).toMatchObject({
    dataDir: expect.any(String),
  });
  await node.stop();
  await started;
});

it("reports in /readyz that other nodes have a different secret", async () => {
  const sockets = secureSockets({
    credentials: { keys: [clusterKey("the secret of the others", "orders")] },
    credentialName: "the secret",
  });
  const listen = { host: "127.0.0.1", port: 0 };
  const other = new TcpPeerNetwork({ clusterId: "orders", nodeId: 2, listen, handlers: {}, sockets });
  const { port } = await other.listen();
  const own = await probeAddress({ host: "127.0.0.1", port: 0 }, { what: "", setting: "" });
  const admin = await probeAddress({ host: "127.0.0.1", port: 0 }, { what: "", setting: "" });
  const broker = new FakeBroker();
  broker.hasLeader = false;
  const built = build({
    broker,
    overrides: [
      `listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:${own}`,
      `controller.quorum.voters=1@127.0.0.1:${own},2@127.0.0.1:${port}`,
      "cluster.id=orders",
      "chronik.cluster.secret=another-secret-than-theirs",
      `chronik.admin.port=${admin}`,
    ],
  });
  void built.node.start();
  await vi.waitFor(async () => {
    const response = await fetch(`http://127.0.0.1:${admin}/readyz`);
    expect(await response.text()).toMatch(
      /a controller: cannot reach node 2 .*does not accept chronik.cluster.secret of/,
    );
  }, 10_000);
  await other.close();
});
