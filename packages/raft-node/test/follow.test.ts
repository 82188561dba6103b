import { expect, test } from "vitest";
import { sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

test(
  "follow yields past and future commands once, without rejected and repeated ones, and ends with the node",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    const node = cluster.node(leader);
    const repeated = { requestId: "r" };
    await Promise.allSettled(
      ["a", "b", "b", "rejected", "c"].map((each) => node.submit(each, each === "b" ? repeated : {})),
    );
    await expect(node.submit("other", repeated)).rejects.toMatchObject({
      code: "requestIdReused",
      outcome: "notApplied",
    });
    const [past, future] = [1, 250].map((after) => Array.fromAsync(cluster.node(follower).follow(after)));
    for (let count = 5; count <= 251; count++) await node.submit(count);
    await cluster.settle();
    await cluster.node(follower).close();
    const later = Array.from({ length: 247 }, (_, at) => ({ index: at + 5, command: at + 5 }));
    expect(await past).toEqual([{ index: 2, command: "b" }, { index: 4, command: "c" }, ...later]);
    expect(await future).toEqual([{ index: 251, command: 251 }]);
  }),
);

test(
  "follow fails instead of leaving a gap, and can be aborted",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    const skipped = Array.fromAsync(cluster.node(follower).follow(0)).catch((error) => error.code);
    cluster.partition([follower]);
    await cluster.node(leader).submit("a");
    await cluster.node(leader).snapshot();
    cluster.heal();
    expect(await skipped).toBe("compacted");
    const controller = new AbortController();
    const aborted = cluster.node(leader).follow(1, { signal: controller.signal }).next();
    await sleep(10);
    controller.abort();
    await expect(aborted).rejects.toMatchObject({ code: "aborted" });
    expect(() => cluster.node(leader).follow({ from: 1 } as never)).toThrow(TypeError);
  }),
);

test(
  "a slow iteration keeps more commands than the node otherwise does, up to a limit",
  simulated(async () => {
    const machine = () => ({ apply() {}, snapshot: () => [], restore: (records: never) => Array.fromAsync(records) });
    const node = (await start({ size: 1, machine })).cluster.node(1);
    const submit = async (count: number) => {
      for (let left = count; left > 0; left--) await node.submit(Buffer.alloc(2 ** 21) as never);
    };
    await submit(10);
    await expect(node.follow(0).next()).rejects.toMatchObject({ code: "compacted" });
    const slow = node.follow(9);
    await slow.next();
    await submit(20);
    expect((await slow.next()).value.index).toBe(11);
    await submit(50);
    await expect(slow.next()).rejects.toMatchObject({ code: "compacted" });
  }),
);
