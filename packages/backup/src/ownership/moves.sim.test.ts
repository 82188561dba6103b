import type { Timers } from "@chronik/broker";
import { expect, test } from "vitest";
import { SimNode } from "../../../broker/src/testing/sim-node.ts";
import { Backup } from "../service.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import type { NodePlace } from "./moves.ts";

const HOME: NodePlace = { directoryId: "d", inode: "1", host: "one", listeners: "PLAINTEXT://one:9092" };

/** A node whose restore points expire after a second. */
function fixture() {
  let timers: Timers;
  let backup: Backup;
  let place = HOME;
  let clusterId = "original";
  const store = new MemoryStore({
    set: (delayMs: number, callback: () => void) => timers.set(delayMs, callback),
  } as never);
  const onBug = (error: Error) => {
    throw error;
  };
  const sim = new SimNode({
    seed: 1,
    get options() {
      return { clusterId };
    },
    createBackup(host) {
      timers = host.ports.timers;
      backup = new Backup(host, { store, place, ageMsMax: 300, retentionMs: 1000, cacheBytes: 1_000_000, onBug });
      return backup;
    },
  });
  sim.start();
  sim.advance(2000);
  let count = 0;
  function call<Response>(send: (respond: (response: Response) => void) => void): Response {
    const responses: Response[] = [];
    send((response) => responses.push(response));
    sim.until(() => responses.length > 0);
    return responses[0]!;
  }
  return {
    sim,
    store,
    restart(at: Partial<NodePlace>, id = clusterId) {
      sim.cutPower();
      [place, clusterId] = [{ ...HOME, ...at }, id];
      sim.start();
      sim.advance(100);
    },
    /** Stores points, and returns whether anything is deleted while they expire. */
    deletes(): boolean {
      const before = { deletions: store.requests.delete, points: store.keys().length };
      for (let left = 3; left > 0; left--) {
        backup.operations.createRestorePoint({ id: `${count++}`, full: true, takeOver: false }, () => {});
        sim.advance(2000);
      }
      const hasDeleted = store.requests.delete > before.deletions;
      if (!hasDeleted) expect(store.keys().length, "the backup continues").toBeGreaterThan(before.points);
      return hasDeleted;
    },
    location: () => backup.status().location,
    findings: () => [...backup.findings()].map(({ kind, isProblem }) => `${kind}${isProblem ? "!" : ""}`),
    confirm: (moves: { nodeId: number; place: string }[]) =>
      call<{ readonly remaining?: readonly object[] | undefined }>((respond) =>
        backup.operations.confirmMoves({ moves }, respond),
      ).remaining as { nodeId: number; place: string }[],
    release: (holder: string) =>
      call<object>((respond) => backup.operations.releaseHolds({ holder, dryRun: false }, respond)),
  };
}

test.each([{ host: "two" }, { listeners: "PLAINTEXT://one:9093" }, { inode: "2" }])(
  "a node that starts with %j deletes nothing, through restarts, until its move is confirmed",
  (change) => {
    const { sim, restart, deletes, findings, confirm, release } = fixture();
    restart(change);
    expect(JSON.stringify(sim.logger)).toMatch(/may be a copy.*chronik fork.*chronik backup confirm-move/);
    expect([deletes(), findings()]).toEqual([false, ["unconfirmedMove"]]);
    expect(release("other")).toMatchObject({ failure: { message: expect.stringContaining("may be a copy") } });
    const listed = confirm([]);
    restart({ directoryId: "new", host: "three" });
    expect([deletes(), confirm(listed).length]).toEqual([false, 1]);
    expect([confirm(confirm([])), findings(), deletes()]).toEqual([[], [], true]);
  },
);

test.each([
  ["in the same place", {}, "original"],
  ["elsewhere with a new data directory", { directoryId: "new", inode: "2", host: "two" }, "original"],
  ["elsewhere as a fork", { host: "two" }, "fork"],
])("a node that starts %s needs no confirmation", (_, change, clusterId) => {
  const { restart, deletes, findings } = fixture();
  restart(change, clusterId);
  expect([deletes(), findings()]).toEqual([true, []]);
});

test("a fork draws its backup directory before it writes, and keeps it", () => {
  const { sim, store, restart, location } = fixture();
  const directories = () => new Set(store.keys().map((key) => key.split("/")[0]!));
  const [original] = directories();
  restart({ forkId: "0000000a" }, "drill");
  sim.advance(2000);
  const drawn = location();
  expect([...directories()].sort()).toEqual([drawn.split("/").at(-1), original]);
  expect(drawn).not.toContain(original!.split(".")[1]);
  // Another node of the same fork has another fork id.
  restart({ forkId: "0000000b" });
  sim.advance(2000);
  expect([location(), directories().size]).toEqual([drawn, 2]);
});

test("a fork that already has a backup keeps its directory", () => {
  const { sim, restart, location, deletes } = fixture();
  restart({}, "drill");
  sim.advance(2000);
  const before = location();
  restart({ forkId: "0000000a" });
  expect([deletes(), location()]).toEqual([true, before]);
});

test("a cluster id releases a hold only if one fork has it", () => {
  const { store, release } = fixture();
  const holds = `${store.keys()[0]!.split("/")[0]}/holds/`;
  for (const name of ["drill.0000000a", "drill.0000000b", "drill2"])
    store.set(`${holds}${name}.1-1-000000000000.1.a`, []);
  expect(release("drill")).toMatchObject({ failure: { message: expect.stringMatching(/0000000a.*0000000b/) } });
  expect(release("drill.0000000a")).toMatchObject({ holds: [expect.stringContaining("drill.0000000a")] });
  expect(release("drill")).toMatchObject({ holds: [expect.stringContaining("drill.0000000b")] });
  expect(store.keys(holds)).toEqual([expect.stringContaining("drill2")]);
});

test("a hold that cannot be read is a problem, and stops all deletion until it is released", () => {
  const { sim, store, deletes, findings, release } = fixture();
  store.set(`${store.keys()[0]!.split("/")[0]}/holds/future`, []);
  expect([deletes(), findings()]).toEqual([false, ["heldBackup!"]]);
  expect(release("future")).toMatchObject({ change: "released the holds of future" });
  sim.advance(10);
  expect([findings(), deletes()]).toEqual([[], true]);
});
