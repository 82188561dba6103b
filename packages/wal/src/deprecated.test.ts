import { describe, expect, test } from "vitest";
import { framing, makeBatch } from "../test/kafka-batch.ts";
import { makeMachine } from "../test/rig.ts";
import type { DirectoryOption } from "./deprecated.ts";
import { inspectJournal, inspectLog, Journal, Wal } from "./index.ts";

const KEY = { topicId: "0".repeat(32), partition: 0 };

function setUp() {
  const { disk, scheduler } = makeMachine();
  const { timers, defer } = scheduler;
  const ports = { disk, framing, timers, defer, wallClock: scheduler, onFailure: () => {} };
  return { ports, scheduler, open: (option: DirectoryOption) => Wal.open({ ...ports, ...option }) };
}

describe("the deprecated folder option", () => {
  test("opens and inspects the same WAL as directory", () => {
    const { ports, scheduler, open } = setUp();
    const wal = open({ folder: "/data/wal" });
    wal.createPartition({ ...KEY, topic: "t" }).appendAsLeader([makeBatch({ baseOffset: 0 })], () => {});
    scheduler.drain();
    wal.close(() => {});
    scheduler.advance(0);

    expect(inspectLog({ ...ports, folder: "/data/wal/t-0" }).batches).toBe(1);
    expect(inspectJournal({ ...ports, folder: "/data/wal/journal" }).end).toEqual({ kind: "closed" });
    expect(open({ directory: "/data/wal" }).partition(KEY)?.logEndOffset).toBe(1);
  });

  test("opens a journal", () => {
    const { ports } = setUp();
    Journal.open({ ...ports, folder: "/data/journal" }, () => {});
    expect(ports.disk.list("/data")).toEqual(["journal"]);
  });

  test("is ignored if directory is set", () => {
    const { ports, open } = setUp();
    open({ directory: "/data/new", folder: "/data/old" });
    expect(ports.disk.list("/data")).toEqual(["new"]);
  });

  test("or directory must be given", () => {
    expect(() => setUp().open({})).toThrow('the "directory" option is missing');
  });
});
