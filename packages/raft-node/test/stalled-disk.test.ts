import type { MemoryLog } from "@chronik/raft-core";
import { afterEach, expect, test, vi } from "vitest";
import { storageFailure } from "../src/failures.ts";
import type { RaftNodeError } from "../src/index.ts";
import type { Files } from "../src/ports.ts";
import { MemoryDisk } from "../src/testing/memory-disk.ts";
import { MemoryNetwork } from "../src/testing/memory-network.ts";
import { sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();
afterEach(() => void vi.restoreAllMocks());

/** Starts three nodes, and returns a function that holds back the writes of one until its result is called. */
async function startWithStalls() {
  const open = vi.spyOn(MemoryDisk.prototype, "open");
  const started = await start();
  const stall = (id: number) => {
    const storage = open.mock.results[id - 1]!.value;
    const complete = vi.spyOn(storage.log as MemoryLog, "complete").mockImplementation(() => {});
    const { promise, resolve } = Promise.withResolvers<void>();
    storage.close = () => promise;
    return () => {
      complete.mockRestore();
      storage.log.complete();
      resolve();
    };
  };
  return { ...started, stall };
}

test(
  "a node reports a stalled disk, and a removal that would depend on it is rejected",
  simulated(async () => {
    const { cluster, leader, follower, other, stall } = await startWithStalls();
    const warnings: RaftNodeError[] = [];
    cluster.node(follower).on("warning", (warning) => warnings.push(warning));
    const resume = stall(follower);
    await cluster.node(leader).submit("a");
    await sleep(500);
    expect(warnings).toMatchObject([{ code: "storageSlow" }]);
    expect(cluster.node(follower).status().problem).toContain("is taking longer than an election timeout");
    await expect(cluster.node(leader).remove(other)).rejects.toMatchObject({ code: "changeRejected" });
    resume();
    expect(await cluster.node(leader).remove(other)).toBe(true);
    expect(cluster.node(follower).status().problem).toBeNull();
  }),
);

test(
  "snapshot and close time out on a stalled disk",
  simulated(async () => {
    const { cluster, leader, follower, stall } = await startWithStalls();
    await cluster.node(leader).submit("a");
    await cluster.settle();
    const resume = stall(follower);
    await expect(cluster.node(follower).snapshot()).rejects.toMatchObject({ code: "timeout" });
    await expect(cluster.node(follower).close()).rejects.toThrow(/a write to the log.*stays locked/);
    resume();
  }),
);

test("a full disk does not get the advice to discard the directory", () => {
  const cause = new Error("cannot write", { cause: Object.assign(new Error("no space"), { code: "ENOSPC" }) });
  expect(storageFailure(cause, 1, "/data").message).toMatch(/Free disk space, and start the node again$/);
});

test(
  "a snapshot that does not fit is reported, and is not sent again until there is space",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    await cluster.node(leader).submit("a".repeat(3 << 20));
    await cluster.node(leader).snapshot();
    cluster.kill(follower, { loseDisk: true });
    const open = vi.spyOn(MemoryDisk.prototype, "open");
    const node = cluster.start(follower).on("warning", () => {});
    const files: Files = open.mock.results[0]!.value.files;
    const { create } = files;
    let freeBytes = 2 << 20;
    files.freeBytes = async () => freeBytes;
    files.create = async (name) => {
      const file = await create(name);
      let sizeBytes = 0;
      const write = async (bytes: Uint8Array) => {
        sizeBytes += bytes.length;
        if (sizeBytes > freeBytes) throw Object.assign(new Error("no space"), { code: "ENOSPC" });
        await file.write(bytes);
      };
      return { ...file, write };
    };
    const problem = "the disk of its directory is too full for the leader's snapshot, which needs 4 MiB";
    await expect(cluster.node(leader).replace(follower)).rejects.toThrow(`on node ${follower}, ${problem}`);
    expect(node.status().problem).toContain(problem);
    expect(node.status().snapshotBytesReceived).toBeLessThan(3 << 20);
    freeBytes = 8 << 20;
    expect(await cluster.node(leader).replace(follower)).toBe(true);
    await node.read(() => {});
    expect(node.status().problem).toBeNull();
  }),
);

test(
  "a follower that receives from its leader but cannot connect to it reports that",
  simulated(async () => {
    const open = vi.spyOn(MemoryNetwork.prototype, "open");
    const { cluster, follower } = await start();
    await cluster.settle();
    Object.assign(open.mock.results[follower - 1]!.value, { isConnected: () => false, send: () => {} });
    await sleep(1000);
    expect(cluster.node(follower).status().problem).toBe("this node has no connection to the leader");
  }),
);
