import { expect, it } from "vitest";
import { runProcess } from "../sandbox/testing/run-process.ts";
import type { VirtualProcess } from "../sandbox/virtual-process.ts";
import { StoreData, storeClient } from "./store.ts";
import type { Store } from "./types.ts";

async function withStore<Result>(main: (connect: () => Store) => Promise<Result>, killAtWrite = 0) {
  const data = StoreData.from({ count: 0 });
  let writes = 0;
  const connect = (process: VirtualProcess) =>
    storeClient({
      data,
      process,
      latencyMs: () => 1 + process.environment.random.below(5),
      onEffect: () => ++writes === killAtWrite && process.exit({ kind: "killed" }),
      onWrite: () => {},
    });
  const { result, exit } = await runProcess((process) => main(() => connect(process)));
  if (exit.kind === "threw") throw exit.error;
  return { result, data };
}

it("stores copies, and lists entries in the order of their last writes", async () => {
  const { result } = await withStore(async (connect) => {
    const store = connect();
    const value = { n: 1 };
    await store.set("a/1", value);
    value.n = 2;
    await Promise.all([store.set("a/2", 2), store.set("a/3", 3), store.set("a/4", 4), store.set("a/2", 5)]);
    await store.delete("a/3");
    return [await store.entries("a/"), await store.get("a/3")];
  });
  expect(result).toEqual([
    [
      { key: "a/1", value: { n: 1 } },
      { key: "a/4", value: 4 },
      { key: "a/2", value: 5 },
    ],
    undefined,
  ]);
});

it("serializes concurrent transactions, which plain operations are not", async () => {
  const increment = async (store: Pick<Store, "get" | "set">) =>
    store.set("count", (await store.get<number>("count"))! + 1);
  const times = (action: () => unknown) => Promise.all(Array.from({ length: 8 }, action));
  const safe = await withStore((connect) => times(() => connect().transaction(increment)));
  const racy = await withStore((connect) => times(() => increment(connect())));
  expect(safe.data.get("count")).toBe(8);
  expect(racy.data.get("count")).toBeLessThan(8);
});

it("retries a transaction if a key appears in a range that it has read", async () => {
  const claim = (store: Store, key: string) =>
    store.transaction(async (transaction) => {
      if ((await transaction.entries("owner/")).length === 0) await transaction.set(`owner/${key}`, true);
    });
  const { data } = await withStore((connect) => Promise.all(["a", "b", "c"].map((key) => claim(connect(), key))));
  expect(data.entries("owner/")).toHaveLength(1);
});

it("applies all writes of a transaction or none, wherever the process dies", async () => {
  const counts: number[] = [];
  for (let write = 1; write <= 2; write++) {
    const { data } = await withStore(async (connect) => {
      await connect().transaction(async (transaction) => {
        await transaction.set("t/1", 1);
        await transaction.set("t/2", 2);
      });
      await connect().set("count", 1);
    }, write);
    counts.push(data.entries("t/").length);
  }
  expect(counts).toEqual([0, 2]);
});

it("rolls back a transaction that throws, and rejects its later operations", async () => {
  const { data, result } = await withStore(async (connect) => {
    let leaked!: Pick<Store, "set">;
    const failed = connect().transaction(async (transaction) => {
      leaked = transaction;
      await transaction.set("count", 1);
      throw new Error("out of stock");
    });
    return [await failed.catch(String), await leaked.set("count", 2).catch(String)];
  });
  expect(result).toEqual(["Error: out of stock", expect.stringContaining("the transaction has ended")]);
  expect(data.get("count")).toBe(0);
});

it("ignores the writes of a dead process", async () => {
  const { data } = await withStore(async (connect) => {
    const store = connect();
    await Promise.all([store.set("sent", 1), store.set("unsent", 1), store.set("later", 1)]);
  }, 2);
  expect(data.get("unsent")).toBeUndefined();
  expect(data.get("later")).toBeUndefined();
});

it("rejects keys and values that it cannot store", async () => {
  await expect(withStore((connect) => connect().set("a", undefined))).rejects.toThrow("must be JSON data");
  await expect(withStore((connect) => connect().get(Buffer.from("a") as never))).rejects.toThrow("must be a string");
});
