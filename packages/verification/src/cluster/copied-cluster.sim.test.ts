/** A cluster and a copy of it, which share a backup. */
import { listPoints, planRestore, requireUnambiguousPoint } from "@chronik/backup";
import { confirmMoves } from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";

const TIERED = { "remote.storage.enable": "true", "local.retention.bytes": "0", "segment.ms": "1" };
const RETENTION_MS = 20_000;
const OPTIONS = {
  ageMsMax: 3000,
  retentionMs: RETENTION_MS,
  place: { directoryId: "d", inode: "1", host: "production", listeners: "" },
};
const ELSEWHERE = { ...OPTIONS.place, host: "staging" };
/** An idle cluster checks its backup more often than this. */
const NOTICE_MS = 35_000;

/** Starts a cluster whose records are only in the store. */
function startOriginal(nodeCount = 1, retentionMs = RETENTION_MS) {
  const knobs = { nodeCount, broker: { retentionCheckIntervalMs: 500 } };
  const original = new BackedUpCluster({ ...OPTIONS, retentionMs }, knobs);
  const { world, client } = original;
  original.create("clicks", [1], TIERED);
  original.create("other", [1]);
  for (const value of "abc") client.produceAcked("clicks", [value]);
  world.until(() => world.replica(1, "clicks")!.logStartOffset === 3);
  original.storePoint();
  const startCopy = (place = OPTIONS.place) => new BackedUpCluster({ ...OPTIONS, retentionMs, place }, knobs, original);
  return { original, startCopy };
}

function stop({ world }: BackedUpCluster): void {
  for (const machine of world.cluster.machines) machine.kill();
}

/** Keeps a cluster storing points until the present ones have expired. Returns whether anything was deleted. */
function deletes({ client, world, store }: BackedUpCluster): boolean {
  const before = new Set(store.deleted);
  for (let passedMs = 0; passedMs < 2 * RETENTION_MS; passedMs += 5000) {
    client.produceAcked("other", ["x"]);
    world.queue.runFor(5000);
  }
  return store.deleted.difference(before).size > 0;
}

function restoreCluster(rig: BackedUpCluster, atMs?: number): void {
  rig.read(function* (bucket) {
    yield* requireUnambiguousPoint(yield* planRestore(bucket, { atMs }), atMs);
  });
}

it("a copy that runs first deletes nothing once the original has started, even if that stops again", () => {
  const { original, startCopy } = startOriginal();
  stop(original);
  const copy = startCopy();
  copy.delete("clicks");
  copy.storePoint();
  original.world.startAll();
  original.world.queue.runFor(2000);
  stop(original);
  expect(deletes(copy)).toBe(false);
  expect(copy.findings(/heldBackup/)).toEqual([expect.stringContaining("two clusters use this backup")]);
  expect(() => restoreCluster(copy)).toThrow("may be from a copy of the cluster");

  stop(copy);
  original.world.startAll();
  original.world.eventually(() => original.client.consume("clicks").join("") === "abc");
  expect(original.restore("other", { name: "again" }).failure?.message).toContain("may be from a copy");
  original.storePoint({ takeOver: true });
  restoreCluster(original);
  expect([deletes(original), original.findings(/Backup/)]).toEqual([true, []]);
  original.world.cluster.machine(1).kill();
  original.world.startAll();
  original.world.eventually(() => original.client.consume("clicks").join("") === "abc");
});

it.each([1, 3])("a running cluster of %i nodes takes its backup back from a copy, and keeps it", (nodeCount) => {
  const { original, startCopy } = startOriginal(nodeCount, 3_600_000);
  const { world } = original;
  const copy = startCopy();
  copy.delete("clicks");
  copy.storePoint();
  const { timeMs } = copy.read(listPoints).at(-1)!;
  world.queue.runFor(2 * NOTICE_MS);
  expect(copy.findings(/lateBackup/)).toEqual([expect.stringContaining("was not written by this cluster")]);
  expect(original.findings(/Backup/)).toEqual([expect.stringContaining("two clusters use this backup")]);

  // The copy has now been running for longer.
  stop(original);
  world.startAll();
  for (const value of "xy") {
    original.client.produceAcked("other", [value]);
    original.storePoint();
    world.queue.runFor(5000);
  }
  stop(copy);
  original.storePoint({ takeOver: true });
  world.queue.runFor(1000);
  expect(original.findings(/Backup/)).toEqual([]);
  expect(() => restoreCluster(original, timeMs + 1)).toThrow("may be from a copy of the cluster");
  restoreCluster(original, timeMs);
});

it("a copy of a cluster that has continued its backup writes no restore point", () => {
  const { original, startCopy } = startOriginal();
  const copy = startCopy();
  const copiedHead = copy.image.backupHead;
  original.client.produceAcked("other", ["x"]);
  original.storePoint();
  copy.delete("clicks");
  original.world.queue.runFor(5000);
  expect([deletes(original), copy.image.backupHead]).toEqual([false, copiedHead]);
  expect(original.findings(/lateBackup/)).toEqual([]);
});

it.each([1, 3])("a restore rejects the points of a copy of %i nodes that the original never saw", (nodeCount) => {
  const { original, startCopy } = startOriginal(nodeCount);
  const own = original.read(listPoints).at(-1)!;
  stop(original);
  const copy = startCopy(ELSEWHERE);
  copy.delete("clicks");
  copy.storePoint();
  copy.client.produceAcked("other", ["x"]);
  copy.storePoint();
  stop(copy);
  const last = copy.read(listPoints).at(-1)!;
  const [lastTime, ownTime] = [last, own].map(({ timeMs }) => new Date(timeMs).toISOString());
  expect(() => restoreCluster(copy)).toThrow(`--at ${lastTime} to restore it, or --at ${ownTime} for the last one`);
  restoreCluster(copy, last.timeMs);
  restoreCluster(copy, own.timeMs + 1);
});

it("an idle original takes its backup back from a copy that has stopped", () => {
  const { original, startCopy } = startOriginal();
  const copy = startCopy(ELSEWHERE);
  copy.delete("clicks");
  copy.storePoint();
  stop(copy);
  expect(() => restoreCluster(original)).toThrow("may be from a copy of the cluster");
  original.world.queue.runFor(NOTICE_MS);
  expect(original.log.map(({ message }) => message)).toContainEqual(expect.stringContaining("taking it back"));
  restoreCluster(original);
});

it("a restore accepts the points of a moved node once the move is confirmed, even if the node is idle", () => {
  const { original, startCopy } = startOriginal();
  stop(original);
  const moved = startCopy(ELSEWHERE);
  moved.client.produceAcked("other", ["x"]);
  moved.storePoint();
  moved.world.queue.runFor(10_000);
  const { timeMs } = moved.read(listPoints).at(-1)!;
  expect(() => restoreCluster(moved)).toThrow("may be from a copy of the cluster");
  const { remaining } = moved.client.request(moved.node, confirmMoves, { moves: [] })!;
  moved.client.request(moved.node, confirmMoves, { moves: remaining });
  moved.world.queue.runFor(OPTIONS.ageMsMax);
  restoreCluster(moved);
  restoreCluster(moved, timeMs + 1);
});

it("a take-over stays, although the other cluster has been running for longer", () => {
  const { original, startCopy } = startOriginal();
  stop(original);
  const copy = startCopy();
  copy.client.produceAcked("other", ["x"]);
  copy.storePoint();
  original.world.startAll();
  original.storePoint({ takeOver: true });
  const copiedHead = copy.image.backupHead;
  copy.client.produceAcked("other", ["y"]);
  copy.world.queue.runFor(5000);
  expect([deletes(original), copy.image.backupHead]).toEqual([false, copiedHead]);
});

it("restarts and failovers place no hold, and delay no deletion", () => {
  const { original } = startOriginal(3);
  const { world, client } = original;
  for (const machine of world.cluster.machines) {
    client.produceAcked("other", ["x"]);
    machine.kill();
    world.queue.runFor(3000);
    world.startAll();
  }
  stop(original);
  world.startAll();
  expect(deletes(original)).toBe(true);
  expect([...original.store.objects.keys()].filter((key) => key.includes("/holds/"))).toEqual([]);
});
