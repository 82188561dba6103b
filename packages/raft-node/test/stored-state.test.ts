import { expect, test } from "vitest";
import type { ApplyContext, RestoreContext } from "../src/index.ts";
import { sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

interface Disk {
  sum: number;
  position?: string;
  results: Record<number, number>;
}

/** A sum whose state outlives its process. It records the calls that it receives. */
class StoredSum {
  readonly calls: string[] = [];
  readonly disk: Disk;

  constructor(disk: Disk) {
    this.disk = disk;
  }

  apply(amount: number, { index, position, requestId }: ApplyContext): number {
    this.calls.push(`apply ${index}`);
    Object.assign(this.disk, { sum: this.disk.sum + amount, position });
    if (requestId === "kept") this.disk.results[index] = this.disk.sum;
    return this.disk.sum;
  }

  snapshot = () => [this.disk.sum];
  storedPosition = () => this.disk.position;
  storedResult = (index: number) => this.disk.results[index];

  async restore(records: AsyncIterable<number>, { position }: RestoreContext): Promise<void> {
    this.calls.push("restore");
    this.disk.position = position;
    await sleep(50);
    for await (const sum of records) this.disk.sum = sum;
  }
}

async function startSums(size = 3) {
  const disks = new Map<number, Disk>();
  const machine = (id: number) => new StoredSum(disks.getOrInsert(id, { sum: 0, results: {} }));
  const { cluster } = await start({ size, machine });
  const restart = async (id: number, disk = disks.get(id)!) => {
    cluster.kill(id);
    disks.set(id, structuredClone(disk));
    const sum = await cluster.start(id).read(() => disks.get(id)!.sum);
    return { sum, calls: cluster.machine(id).calls };
  };
  return { cluster, disks, restart };
}

test(
  "a restart neither restores nor repeats what is stored, and a retry keeps its outcome",
  simulated(async () => {
    const { cluster, restart } = await startSums();
    await cluster.node(1).submit(1);
    await cluster.node(1).snapshot();
    await cluster.node(1).submit(10, { requestId: "kept" });
    await cluster.node(1).submit(100, { requestId: "lost" });
    expect(await restart(1)).toEqual({ sum: 111, calls: [] });
    expect(await cluster.node(1).submit(10, { requestId: "kept" })).toBe(11);
    const lost = { code: "resultUnavailable", outcome: "unknown" };
    await expect(cluster.node(1).submit(100, { requestId: "lost" })).rejects.toMatchObject(lost);
    expect(await cluster.node(1).submit(1000)).toBe(1111);
    await expect(cluster.node(1).follow(2).next()).rejects.toMatchObject({ code: "compacted" });
    expect((await cluster.node(1).follow(3).next()).value).toEqual({ index: 4, command: 1000 });
    await sleep(2000);
  }),
);

test(
  "a state that has lost commands gets them again, and one that is too old or another node's is restored",
  simulated(async () => {
    const { cluster, disks, restart } = await startSums();
    const tooOld = structuredClone(disks.get(1)!);
    await cluster.node(1).submit(1);
    await cluster.node(1).snapshot();
    const unsynced = structuredClone(disks.get(1)!);
    await cluster.node(1).submit(10);
    await cluster.settle();
    for (const [disk, first] of [
      [unsynced, "apply 2"],
      [tooOld, "restore"],
      [{ ...disks.get(2)!, sum: 999 }, "restore"],
    ] as const) {
      const { sum, calls } = await restart(1, disk);
      expect([sum, calls[0]]).toEqual([11, first]);
    }
  }),
);

test(
  "a restore that a crash interrupts is repeated, whatever position it has stored",
  simulated(async () => {
    const { cluster, disks, restart } = await startSums();
    await cluster.node(1).submit(7);
    await cluster.node(1).snapshot();
    cluster.kill(1);
    disks.delete(1);
    cluster.start(1);
    while (disks.get(1)!.position === undefined) await sleep(1);
    expect(await restart(1)).toEqual({ sum: 7, calls: ["restore"] });
  }),
);

test(
  "a state with commands that the log never had stops the node",
  simulated(async () => {
    const { cluster, disks, restart } = await startSums(1);
    await cluster.node(1).submit(1);
    const disk = disks.get(1)!;
    const restarted = restart(1, { ...disk, position: disk.position!.replace(/\d+$/, "5") });
    cluster.node(1).on("error", () => {});
    await expect(restarted).rejects.toMatchObject({ cause: { code: "stateLost" } });
  }),
);

test(
  "states that have belonged to a group do not create another one from empty directories",
  simulated(async () => {
    const { cluster, disks } = await startSums();
    await cluster.node(1).submit(1);
    await cluster.settle();
    const warnings: string[] = [];
    const startEmpty = () => {
      for (const id of [1, 2, 3]) cluster.kill(id, { loseDisk: true });
      for (const id of [1, 2, 3]) cluster.start(id).on("warning", ({ code }) => warnings.push(code));
    };
    disks.delete(1);
    startEmpty();
    await expect(cluster.node(1).submit(10)).rejects.toThrow("the state of node 2 has belonged to a group");
    expect(warnings).toEqual(["stateLost", "stateLost"]);
    disks.set(1, { sum: 1, results: {} }).delete(2);
    disks.delete(3);
    startEmpty();
    expect(await cluster.node(3).submit(10)).toBe(11);
  }),
);
