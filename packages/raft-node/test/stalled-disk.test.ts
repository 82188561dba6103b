import type { MemoryLog } from "@chronik/raft-core";
import { afterEach, expect, test, vi } from "vitest";
import { storageFailure } from "../src/failures.ts";
import type { RaftNodeError } from "../src/index.ts";
import { MemoryDisk } from "../src/testing/memory-disk.ts";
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
    const { promise, resolve } = withResolvers();
    storage.close = () => promise;
    return () => {
      complete.mockRestore();
      storage.log.complete();
      resolve();
    };
  };
  return { ...started, stall };
}

function withResolvers() {
  let resolve!: () => void;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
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
