import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { OTHER_PAIR, PAIR } from "../../transport-tcp/test/certificates.ts";
import {
  openRaftNode,
  type RaftNode,
  type RaftNodeError,
  type RaftNodeOptions,
  unsafelyRecoverRaftNode,
} from "../src/index.ts";
import { CLIENT_ONLY, SERVER_AND_CLIENT, SERVER_ONLY } from "./certificates.ts";
import { freePorts } from "./free-ports.ts";
import { Journal } from "./journal.ts";

vi.setConfig({ testTimeout: 120_000 });
const WAIT = { timeout: 60_000 };

let root: string;
let addresses: string[];
const opened: RaftNode[] = [];

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), "chronik-raft-node-"));
  addresses = (await freePorts(7)).map((port) => `127.0.0.1:${port}`);
});

afterEach(async () => {
  await Promise.all(opened.splice(0).map((node) => node.close()));
  rmSync(root, { recursive: true });
});

const voters = (...ids: number[]) => Object.fromEntries(ids.map((id) => [id, addresses[id]!]));

async function open(id: number, options: Partial<RaftNodeOptions> = {}) {
  const machine = new Journal();
  const defaults = { directory: join(root, String(id)), bootstrap: voters(1, 2, 3), electionTimeoutMs: 300 };
  const node = await openRaftNode({ id, machine, timeoutMs: 60_000, ...defaults, ...options });
  opened.push(node);
  const warnings: RaftNodeError[] = [];
  node.on("warning", (warning) => warnings.push(warning));
  return Object.assign(node, { warnings, entries: () => node.read(() => machine.entries) });
}

const snapshotFiles = (id: number) => readdirSync(join(root, `${id}/snapshots`));

function corruptSnapshot(id: number): void {
  const path = join(root, `${id}/snapshots`, snapshotFiles(id)[0]!);
  const bytes = readFileSync(path);
  bytes[10]! ^= 1;
  writeFileSync(path, bytes);
}

test.each([
  ["no credentials", {}],
  ["a secret", { secret: "a secret of some length" }],
  ["certificates", { tls: { ...PAIR, ca: PAIR.cert } }],
])("three nodes replicate with %s, and keep their state through a restart", async (_, security) => {
  const first = await Promise.all([1, 2, 3].map((id) => open(id, security)));
  expect(await first[2]!.submit("a")).toBe(1);
  await first[2]!.snapshot();
  expect(await first[1]!.submit("b")).toBe(2);
  await Promise.all(first.map((node) => node.close()));
  const second = await Promise.all([2, 3].map((id) => open(id, security)));
  for (const node of second) expect(await node.entries()).toEqual(["a", "b"]);
  expect(snapshotFiles(3)).toHaveLength(1);
});

test.each([
  [{ secret: "a secret of some length" }, { secret: "another secret of some length" }],
  [{ secret: "a secret of some length" }, {}],
  [{ tls: { ...PAIR, ca: PAIR.cert } }, { tls: { ...OTHER_PAIR, ca: PAIR.cert } }],
])("a node with other credentials takes no part, and is reported (%#)", async (own, other) => {
  const bootstrap = voters(1, 2);
  const nodes = [await open(1, { ...own, bootstrap }), await open(2, { ...other, bootstrap })];
  await vi.waitFor(
    () => expect(String(nodes.flatMap(({ warnings }) => warnings))).toContain("same secret or CA"),
    WAIT,
  );
  expect(nodes.map((node) => node.status().state)).toEqual(["bootstrapping", "bootstrapping"]);
});

test("a group continues after all of its nodes have moved, and add records an address", async () => {
  const first = await Promise.all([1, 2, 3].map((id) => open(id)));
  await first[0]!.submit("a");
  for (const node of first) await node.entries();
  await Promise.all(first.map((node) => node.close()));
  const bootstrap = { 1: addresses[4]!, 2: addresses[5]!, 3: addresses[6]! };
  const [node] = await Promise.all([1, 2, 3].map((id) => open(id, { bootstrap })));
  expect(await node!.entries()).toEqual(["a"]);
  await node!.add(2, addresses[5]!);
  expect(node!.status().members[1]).toMatchObject({ id: 2, address: addresses[5], role: "voter" });
});

test("a new node can take a snapshot at once, and a member can move itself with replace", async () => {
  const old = await open(1, { bootstrap: voters(1) });
  expect(await old.snapshot()).toMatchObject({ bytes: expect.any(Number) });
  await old.submit("a");
  const moved = await open(1, { bootstrap: undefined, address: addresses[4]!, directory: join(root, "moved") });
  await old.replace(1, addresses[4]!);
  expect(await moved.entries()).toEqual(["a"]);
});

test("a node of another group is not added", async () => {
  const [one, two] = await Promise.all([1, 2].map((id) => open(id, { bootstrap: voters(id) })));
  await Promise.all([one!.submit("a"), two!.submit("b")]);
  await expect(one!.add(2, addresses[2]!)).rejects.toThrow("belongs to another group");
  expect(await two!.entries()).toEqual(["b"]);
});

test("different bootstrap options create no group", async () => {
  const nodes = [await open(1, { bootstrap: voters(1, 2) }), await open(2)];
  await vi.waitFor(() => expect(nodes[0]!.warnings[0]?.message).toContain("must be the same on all nodes"), WAIT);
  expect(nodes[0]!.status().state).toBe("bootstrapping");
});

test("a voter that was restored from an older copy stops", async () => {
  // The long timeout keeps the leader, which knows what the follower had.
  const nodes = await Promise.all([1, 2, 3].map((id) => open(id, { electionTimeoutMs: 2000 })));
  for (const node of nodes) await node.submit("a");
  const id = nodes.find((node) => !node.isLeader)!.id as number;
  await nodes[id - 1]!.close();
  cpSync(join(root, String(id)), join(root, "copy"), { recursive: true });
  const current = await open(id, { electionTimeoutMs: 2000 });
  await current.submit("b");
  const leader = nodes.find((node) => node.isLeader)!;
  await vi.waitFor(() => expect(leader.status().members[id - 1]!.lag).toBe(0), WAIT);
  await current.close();
  const restored = await open(id, { directory: join(root, "copy") });
  const error = await new Promise((resolve) => restored.on("error", resolve));
  expect(error).toMatchObject({ code: "stateLost", message: expect.stringContaining(`replace(${id})`) });
});

test("a survivor is recovered with its whole log, and a node of the old group does not disturb it", async () => {
  const nodes = await Promise.all([1, 2, 3].map((id) => open(id)));
  await Promise.all(["a", "b"].map((command) => nodes[1]!.submit(command)));
  const survivor = { id: 2, directory: join(root, "2") };
  await expect(unsafelyRecoverRaftNode(survivor)).rejects.toThrow("is in use");
  await Promise.all(nodes.map((node) => node.close()));
  await expect(unsafelyRecoverRaftNode({ id: 2, directory: join(root, "typo") })).rejects.toThrow("not the directory");
  const end = await unsafelyRecoverRaftNode({ ...survivor, dryRun: true });
  expect(await unsafelyRecoverRaftNode(survivor)).toEqual(end);
  const recovered = await open(2);
  await open(3);
  expect(await recovered.submit("c")).toBe(3);
  expect(recovered.status().appliedCommands).toBe(3);
  await expect(recovered.add(3, addresses[3]!)).rejects.toThrow("belongs to another group");
  const emptied = await open(1, { directory: join(root, "new") });
  await recovered.add(1, addresses[1]!);
  expect(await emptied.entries()).toEqual(["a", "b", "c"]);
});

test("a copy of a running node's directory stops, and the original continues", async () => {
  const nodes = await Promise.all([1, 2].map((id) => open(id, { bootstrap: voters(1, 2) })));
  await nodes[1]!.submit("a");
  await nodes[1]!.close();
  cpSync(join(root, "2"), join(root, "copy"), { recursive: true });
  const original = await open(2);
  await original.entries();
  const copy = await open(2, { directory: join(root, "copy"), address: addresses[4]! });
  expect(String(await new Promise((resolve) => copy.on("error", resolve)))).toContain("is a copy of the directory");
  expect(await original.submit("b")).toBe(2);
});

test("a node with seeds does not join under an address that leads elsewhere", async () => {
  const [leader] = await Promise.all([1, 2].map((id) => open(id, { bootstrap: voters(1, 2) })));
  await leader!.submit("a");
  const common = { bootstrap: undefined, seeds: [addresses[1]!] };
  const copy = await open(2, { ...common, directory: join(root, "copy"), address: addresses[2], listen: addresses[3] });
  const mistyped = await open(4, { ...common, address: addresses[5], listen: addresses[4] });
  await vi.waitFor(() => expect(copy.status().problem).toContain("leads to another process"), WAIT);
  await vi.waitFor(() => expect(mistyped.status().problem).toContain("the leader cannot reach"), WAIT);
  expect(leader!.status().members).toHaveLength(2);
});

test.each([300_000, 700_000, 1_800_000])("a snapshot of about %i bytes in small records is restored", async (bytes) => {
  const options = { bootstrap: voters(1) };
  const first = await open(1, options);
  await Promise.all(Array.from({ length: bytes / 1000 }, () => first.submit("a".repeat(1000))));
  await first.snapshot();
  await first.close();
  expect(await (await open(1, options)).entries()).toHaveLength(bytes / 1000);
});

test("a node whose directory is deleted stops", async () => {
  const node = await open(1, { bootstrap: voters(1) });
  await node.submit("a");
  rmSync(join(root, "1"), { recursive: true });
  expect(await new Promise((resolve) => node.on("error", resolve))).toMatchObject({ code: "storageFailed" });
});

test("a leader whose snapshot is corrupt takes a new one for a new node", async () => {
  const leader = await open(1, { bootstrap: voters(1) });
  await leader.submit("a");
  await leader.snapshot();
  await vi.waitFor(() => expect(snapshotFiles(1)).toHaveLength(1), WAIT);
  corruptSnapshot(1);
  const joiner = await open(2, { bootstrap: undefined, address: addresses[2]! });
  await leader.add(2, addresses[2]!);
  expect(await joiner.entries()).toEqual(["a"]);
  expect(leader.warnings[0]).toMatchObject({ code: "snapshotFailed", message: expect.stringContaining("is corrupt") });
});

test("a directory is locked, belongs to one node, and is not used if it is incomplete or corrupt", async () => {
  const options = { bootstrap: voters(1), directory: join(root, "1") };
  const node = await open(1, options);
  await node.submit("a");
  await expect(open(1, options)).rejects.toMatchObject({ code: "directoryInvalid" });
  await expect(open(1, { directory: join(root, "other") })).rejects.toMatchObject({ code: "listenFailed" });
  await node.close();
  await expect(open(2, { directory: options.directory })).rejects.toThrow("belongs to node 1, not node 2");
  for (const name of ["raft", "node.json", "snapshots"]) {
    const directory = join(root, `without ${name}`);
    cpSync(options.directory, directory, { recursive: true });
    rmSync(join(directory, name), { recursive: true });
    await expect(open(1, { ...options, directory })).rejects.toThrow(`is incomplete: ${name}`);
  }
  corruptSnapshot(1);
  const corrupt = await open(1, options);
  expect(await new Promise((resolve) => corrupt.on("error", resolve))).toMatchObject({ code: "storageFailed" });
});

test.each<[string, (path: string, bytes: Buffer) => void]>([
  ["deleted", (path) => rmSync(path)],
  ["empty", (path) => writeFileSync(path, "")],
  ["corrupt in its last write", (path, bytes) => writeFileSync(path, bytes.fill(1, bytes.indexOf("MARK")))],
])("a node does not start if its last journal file is %s", async (_, damage) => {
  const options = { bootstrap: voters(1), directory: join(root, "copy") };
  const node = await open(1, { bootstrap: voters(1) });
  await node.submit("MARK");
  // What a killed process leaves.
  const filter = (path: string) => /(\/1|raft|snapshots|node\.json|raft-end|\d\.journal|\.snapshot)$/.test(path);
  cpSync(join(root, "1"), options.directory, { recursive: true, filter });
  await node.close();
  const path = join(options.directory, "raft/00000000000000000001.journal");
  damage(path, readFileSync(path));
  for (let attempt = 0; attempt < 5; attempt++) await expect(open(1, options)).rejects.toThrow(/missing/);
  expect(readdirSync(join(options.directory, "snapshots"))).toHaveLength(1);
});

test.each<[object, string]>([
  [{ listen: "0.0.0.0:7000" }, "set secret or tls"],
  [{ bootstrap: { 1: "127.0.0.1:7000", 2: "db.example:7000" } }, "set secret or tls"],
  [{ listen: "0.0.0.0:7000", insecure: "false" }, "true or false"],
  [{ secret: "" }, "at least 16 characters"],
  [{ secrets: "a secret of some length" }, "unknown option 'secrets'"],
  [{ tls: PAIR }, "ca is missing"],
  [{ tls: { ...PAIR, ca: "ca.pem" } }, "contents of a PEM file"],
  [{ tls: { ...PAIR, ca: PAIR.key } }, "tls.ca must be the contents of a PEM file with a certificate"],
  [{ tls: { ...PAIR, ca: [] } }, "tls.ca must be"],
  [{ tls: { ...PAIR, ca: [PAIR.cert, "ca.pem"] } }, "tls.ca must be"],
  [{ tls: { ...PAIR, ca: PAIR.cert, checkServerIdentity() {} } }, "unknown option 'checkServerIdentity'"],
  [{ tls: { ...PAIR, ca: PAIR.cert, crlFile: "crl.pem" } }, "unknown option 'crlFile'"],
  [{ tls: { ...PAIR, ca: PAIR.cert, cert: SERVER_ONLY } }, "lacks the extended key usage clientAuth"],
  [{ tls: { ...PAIR, ca: PAIR.cert, cert: CLIENT_ONLY } }, "lacks the extended key usage serverAuth"],
  [{ tls: { ...PAIR, ca: PAIR.cert }, address: "127.0.0.2:7000" }, "not valid for this node's address 127.0.0.2"],
  [{ address: "0.0.0.0:7000", insecure: true }, "put that in listen"],
  [{ address: 7000 }, 'must be "host:port"'],
  [{ bootstrap: true }, "must map ids to addresses"],
  [{ bootstrap: { 1: "localhost:1", 2: "localhost:1" } }, "twice"],
  [{ id: 9 }, "set address"],
  [{ id: Number.NaN }, "a node id must be"],
  [{ directory: undefined }, "directory must be a path"],
  [{ machine: { apply() {} } }, "it has no snapshot"],
  [{ electionTimeoutMs: "1000" }, "must be a number from 50 to 600,000, not '1000'"],
  [{ listen: ":7900" }, '"0.0.0.0:7000" for all interfaces'],
  [{ listen: "127.0.0.1:0" }, "a port from 1 to 65535"],
])("invalid options are rejected before anything is created (%#)", async (options, message) => {
  await expect(open(1, options)).rejects.toThrow(message);
  expect(readdirSync(root)).toEqual([]);
});

test("an expired certificate is rejected", async () => {
  vi.setSystemTime("2200-01-01");
  onTestFinished(() => void vi.useRealTimers());
  await expect(open(1, { tls: { ...PAIR, ca: PAIR.cert } })).rejects.toThrow("tls.cert expired on");
});

test("a group changes from a secret to certificates, and then to another CA, one node at a time", async () => {
  const secret = "a secret of some length";
  const old = { key: PAIR.key, cert: SERVER_AND_CLIENT };
  const ca = [old.cert, Buffer.from(OTHER_PAIR.cert)];
  const bootstrap = voters(1, 2);
  const nodes = await Promise.all([1, 2].map((id) => open(id, { bootstrap, secret })));
  await nodes[0]!.submit("a");
  for (const security of [
    { secret, tls: { ...old, ca: old.cert } },
    { tls: { ...old, ca } },
    { tls: { ...OTHER_PAIR, ca } },
    { tls: { ...OTHER_PAIR, ca: OTHER_PAIR.cert } },
  ]) {
    for (const id of [1, 2]) {
      await nodes[id - 1]!.close();
      nodes[id - 1] = await open(id, { bootstrap, ...security });
      for (const node of nodes) expect(await node.entries()).toEqual(["a"]);
    }
  }
});

test("metrics go to the meter until the node is closed", async () => {
  const callbacks = new Set<(result: object) => void>();
  const meter = {
    createObservableGauge: (name: string) => name,
    createObservableCounter: (name: string) => name,
    addBatchObservableCallback: (callback: () => void) => callbacks.add(callback),
    removeBatchObservableCallback: (callback: () => void) => callbacks.delete(callback),
  };
  const node = await open(1, { bootstrap: voters(1), meter: meter as never });
  await node.submit("a");
  const values: Record<string, number> = {};
  for (const callback of callbacks)
    callback({ observe: (name: string, value: number) => Reflect.set(values, name, value) });
  expect(values).toMatchObject({ "raft_node.leader": 1, "raft_node.commands": 1, "raft_node.members": 1 });
  await node.close();
  expect(callbacks.size).toBe(0);
});
