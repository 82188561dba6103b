import { describe, expect, expectTypeOf, test, vi } from "vitest";
import { framing, makeBatch } from "../test/kafka-batch.ts";
import { makeMachine } from "../test/rig.ts";
import type { DirectoryOption } from "./directory-option.ts";
import {
  type CutInit,
  inspectJournal,
  inspectLog,
  Journal,
  type JournalInit,
  type JournalInspection,
  type LogInspection,
  Wal,
  type WalInit,
} from "./index.ts";
import type { DurableRaftLogOptions } from "./raft/index.ts";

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

  test("is a required string in the released option types", () => {
    type Released = WalInit | JournalInit | JournalInspection | LogInspection | CutInit | DurableRaftLogOptions;
    expectTypeOf<Released["folder"]>().toEqualTypeOf<string>();
    const init: WalInit = { ...setUp().ports, folder: "/data/wal" };
    Wal.open(init);
    expect(init.disk.exists(init.folder)).toBe(true);
  });

  test("is required if directory is not set", () => {
    expect(() => setUp().open({})).toThrow('the "directory" option is missing');
  });
});

test("the deprecated farewell property returns the shutdown marker", () => {
  const { ports, scheduler, open } = setUp();
  open({ directory: "/data/wal" }).close(() => {}, "stopped");
  Journal.open({ ...ports, directory: "/data/journal" }, () => {}).close(() => {}, Uint8Array.of(7));
  scheduler.drain();
  expect(open({ directory: "/data/wal" }).farewell).toBe("stopped");
  expect(Journal.open({ ...ports, directory: "/data/journal" }, () => {}).farewell).toEqual(Uint8Array.of(7));
});

test.each([
  "scrubLog",
  "scrubSuspect",
  "journaledCopy",
  "scrubJournal",
  "discardJournalFile",
  "scrubCheckpoint",
] as const)("the deprecated Wal.%s calls the scrubber", (name) => {
  const wal = setUp().open({ directory: "/data/wal" });
  const method = vi.spyOn(wal.scrubber, name).mockReturnValue(null);
  expect(Reflect.apply(wal[name], wal, [KEY, 1])).toBeNull();
  expect(method).toHaveBeenCalledWith(KEY, 1);
});
