import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Mount } from "./mounts.ts";
import { type NodeIdentity, RECEIPTS_MAX, Receipts } from "./receipts.ts";

const ROOT: Mount = { point: "/", source: "/", isReadOnly: false, type: "ext4" };

let home: string;
let state: string;
let node: NodeIdentity;
beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), "chronik-receipts-")));
  state = join(home, "state");
  node = { nodeId: 1, clusterId: null, dataDir: join(home, "disk", "data"), file: "/etc/a.properties", port: 9092 };
});
afterEach(() => rmSync(home, { recursive: true }));

const receipts = (changes: Partial<NodeIdentity> = {}, mounts = [ROOT]) =>
  new Receipts(state, { ...node, ...changes }, mounts);

function run(changes: Partial<NodeIdentity> = {}, { peers = [] as number[], mounts = [ROOT] } = {}): void {
  const { dataDir } = { ...node, ...changes };
  mkdirSync(dataDir, { recursive: true });
  writeFileSync(join(dataDir, "meta.properties"), "");
  receipts(changes, mounts).write("shop", peers);
}

const wipe = (dataDir = node.dataDir) => rmSync(dataDir, { recursive: true });

it("shows nothing at a first start, or after a single node was wiped", () => {
  expect(receipts().findEvidence()).toBeNull();
  run();
  wipe();
  expect(receipts().findEvidence()).toBeNull();
  expect(receipts({ dataDir: join(home, "other") }).findEvidence()).toBeNull();
});

it("names the directory that has the data if the path has changed", () => {
  run();
  const evidence = receipts({ dataDir: join(home, "typo") }).findEvidence();
  expect(evidence?.text).toContain(`node 1 of cluster shop has its data in ${node.dataDir}`);
});

it.each<Partial<NodeIdentity>>([
  { nodeId: 2 },
  { clusterId: "other" },
  { port: 9093 },
  { file: "/etc/b.properties" },
  { file: null, clusterId: "shop" },
])("does not apply to a node in another directory with %j", (changes) => {
  run();
  expect(receipts({ ...changes, dataDir: join(home, "other") }).findEvidence()).toBeNull();
});

it("tells a disk that is not mounted from one that was wiped, also through a bind mount", () => {
  const disk = { ...ROOT, point: join(home, "disk") };
  run({}, { mounts: [ROOT, disk] });
  wipe();
  const bound = (source: string) => ({ ...ROOT, point: node.dataDir, source });
  for (const mounted of [disk, bound("/data")]) expect(receipts({}, [ROOT, mounted]).findEvidence()).toBeNull();
  for (const mounts of [[ROOT], [ROOT, bound(node.dataDir)]]) {
    expect(receipts({}, mounts).findEvidence()?.text).toContain("on another file system");
  }
});

it("remembers the peers until the node has none", () => {
  run({}, { peers: [2, 3] });
  wipe();
  expect(receipts().findEvidence()).toMatchObject({ hasPeers: true, text: expect.stringContaining("peers 2, 3") });
  run();
  wipe();
  expect(receipts().findEvidence()).toBeNull();
});

it("forgets the earlier directory once the node has run in another", () => {
  const moved = { dataDir: join(home, "new") };
  run();
  run(moved);
  wipe(moved.dataDir);
  expect(receipts(moved).findEvidence()).toBeNull();
});

it("keeps a limited number, and prefers those of nodes that still have data", () => {
  run();
  for (let count = 0; count < RECEIPTS_MAX + 5; count++) {
    receipts({ file: null, dataDir: join(home, `deleted-${count}`) }).write("test", []);
  }
  expect(readdirSync(state)).toHaveLength(RECEIPTS_MAX);
  expect(receipts({ dataDir: join(home, "typo") }).findEvidence()).not.toBeNull();
});

it.each(["", "null", '{"nodeId":1}'])("ignores a file with %j", (text) => {
  run();
  writeFileSync(join(state, readdirSync(state)[0]!), text);
  expect(receipts({ dataDir: join(home, "typo") }).findEvidence()).toBeNull();
});

it("is not written into the data directory", () => {
  expect(() => receipts({ dataDir: home }).write("shop", [])).toThrow("is inside the data directory");
  expect(readdirSync(home)).toEqual([]);
});
