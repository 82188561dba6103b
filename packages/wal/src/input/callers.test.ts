import { describe, expect, test } from "vitest";
import { JournalRig } from "../../test/journal-rig.ts";
import { makeBatch } from "../../test/kafka-batch.ts";
import { makeMachine } from "../../test/rig.ts";
import { TOPIC_ID, WalFixture } from "../../test/wal-fixture.ts";
import { openWal, readAll, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import type { LoadedPart } from "../log/types.ts";
import { sinkDelays, sourceLimits } from "../replication/limits.ts";

const ignore = (): void => {};

function fail(): never {
  throw new Error("the caller's bug");
}

/** Runs all ready callbacks, as a process does that survives uncaught exceptions, and returns their messages. */
function uncaught({ scheduler }: Pick<WalFixture, "scheduler">): string[] {
  const messages: string[] = [];
  for (;;) {
    try {
      if (!scheduler.step()) return messages;
    } catch (error) {
      messages.push((error as Error).message);
    }
  }
}

describe("an exception of a callback is reported, and the WAL continues", () => {
  test("done of an append", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (const baseOffset of [0, 1]) log.appendAsLeader([makeBatch({ baseOffset })], fail);
    fixture.append(log, {}, {});
    fixture.wal.flushed(fixture.outcomes.done("flushed"));
    expect(uncaught(fixture)).toEqual(["the caller's bug", "the caller's bug"]);
    expect([fixture.outcomes.names, log.durableEndOffset]).toEqual([["0:2", "0:3", "flushed"], 4]);
  });

  test("onFailure", () => {
    const fixture = new WalFixture({ onFailure: fail });
    const log = fixture.create();
    log.appendAsLeader([makeBatch({ baseOffset: 0 })], fail);
    fixture.append(log, {});
    expect(() => fixture.wal.halt(new Error("stop"))).toThrow("the caller's bug");
    expect(uncaught(fixture)).toEqual(["the caller's bug"]);
    expect(fixture.outcomes.errorOf("0:1")).toMatchObject({ code: "journalFailed" });
  });

  test("a failure is uncaught if there is no onFailure", () => {
    const fixture = new WalFixture({ onFailure: undefined } as never);
    fixture.append(fixture.create(), {});
    fixture.wal.halt(new Error("stop"));
    expect(uncaught(fixture)).toEqual(["the journal failed: stop"]);
    expect(fixture.outcomes.errorOf("0:0")).toMatchObject({ code: "journalFailed" });
  });

  test("done of a checkpoint", () => {
    const fixture = new WalFixture();
    for (const done of [ignore, fail]) fixture.wal.checkpoint(done);
    fixture.wal.close(fixture.outcomes.done("close"));
    expect([uncaught(fixture), fixture.outcomes.errorOf("close")]).toEqual([["the caller's bug"], null]);
  });

  test("beforeInPlace", () => {
    const fixture = new WalFixture({ beforeInPlace: fail });
    fixture.append(fixture.create(), { payloadBytes: 500 });
    expect([uncaught(fixture), fixture.outcomes.errorOf("0:0")]).toEqual([["the caller's bug"], null]);
  });

  test.each([
    [fail, "the caller's bug"],
    [async () => null, "is an await missing?"],
    [() => ({ endOffset: 7, bytes: Uint8Array.of(1) }), "must be the log end offset, 1, but it is 7"],
  ])("capture %#", (capture, message) => {
    const fixture = new WalFixture();
    const log = fixture.create();
    log.keepState({ capture: capture as never });
    fixture.append(log, {});
    fixture.wal.close(fixture.outcomes.done("close"));
    expect(uncaught(fixture)).toContainEqual(expect.stringContaining(message));
    expect([fixture.outcomes.errorOf("close"), fixture.faults]).toEqual([null, []]);
  });
});

test("a snapshot is copied when it is captured, and survives a faulty callback of restoreState", () => {
  const fixture = new WalFixture();
  const log = fixture.create();
  const bytes = Uint8Array.of(1);
  log.keepState({
    capture() {
      fixture.scheduler.defer(() => bytes.fill(9));
      return { endOffset: 1, bytes };
    },
  });
  fixture.append(log, {});
  fixture.checkpoint();
  expect(() => log.restoreState(fail)).toThrow("the caller's bug");
  expect(() => log.restoreState(ignore as never)).toThrow("must be true or false, but it is undefined");
  expect(log.restoreState((snapshot) => snapshot.bytes[0] === 1)).toBe(1);
});

describe("the log is unaffected if the caller modifies", () => {
  test("a Buffer after done, while its batch still waits for the segment", () => {
    const fixture = new WalFixture();
    const log = fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition: 0 });
    const batch = makeBatch({ baseOffset: 0 });
    const bytes = Buffer.from(batch.bytes);
    log.appendAsLeader([{ ...batch, bytes }], () => bytes.fill(0));
    fixture.settle();
    expect(readAll(log)).toMatchObject([{ bytes: batch.bytes }]);
  });

  test("the result of epochs", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { leaderEpoch: 1 }, { leaderEpoch: 2 });
    (log.epochs() as unknown[]).reverse();
    expect(fixture.offsets(log)).toEqual([0, 1]);
  });

  test("the result of a read whose prefetched bytes it uses again", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, {});
    const range = { offset: 0, bytesMax: 1000 };
    const parts: (LoadedPart | null)[] = [];
    log.readAhead(range, (part) => parts.push(part));
    fixture.settle();
    const loaded = parts[0]!;
    log.read({ ...range, loaded }).fill(0);
    expect(loaded.bytes[0]).toBe(0);
    expect(log.read({ ...range, loaded })).toEqual(log.read(range));
  });
});

test.each([
  [{ onFailure: true }, "onFailure must be a function, but it is true"],
  [{ framing: {} }, "framing.frame must be a function"],
  [{ wallClock: undefined }, "wallClock must be an object"],
  [{ directory: "" }, "directory must be a path in a non-empty string"],
  [{ recordJournalEnd: true }, 'did you mean "recordsJournalEnd"?'],
  [{ checkpointBytes: 1 }, 'belongs in "options"'],
])("Wal.open rejects %o before it creates the directory", (init, message) => {
  const { disk, scheduler } = makeMachine();
  expect(() => openWal(disk, scheduler, init as never)).toThrow(message);
  expect(disk.exists(WAL_DIRECTORY)).toBe(false);
});

test("options may have unrelated properties, and undefined selects the default", () => {
  expect(sourceLimits({ windowBytesMax: undefined, retentionMs: 5 } as never)).toEqual(sourceLimits(undefined));
  expect(sinkDelays({ retryDelayMsMin: undefined } as never).retryDelayMsMin).toBe(50);
});

test("a marker or a reason that cannot be stored is rejected, and a closed WAL writes no checkpoint", () => {
  const fixture = new WalFixture();
  const log = fixture.create();
  expect(() => fixture.wal.close(ignore, "x".repeat(1e4))).toThrow("do not fit");
  expect(() => fixture.wal.close(ignore, "€")).toThrow("must be Latin-1");
  expect(() => fixture.wal.setAside(log, "x".repeat(1e4))).toThrow("do not fit");
  expect(fixture.log().state).toBe("online");
  fixture.close();
  fixture.disk.onBoundary = fail;
  expect(() => fixture.checkpoint()).toThrow("the write-ahead log is closed");
});

describe("Journal", () => {
  const frame = { stream: 1, kind: 1, buffers: [new Uint8Array(4000)] };

  test.each([{ stream: -1 }, { kind: 65_536 }, { buffers: ["text"] }, { buffers: Uint8Array.of(1) }])(
    "rejects a frame with %o",
    (mistake) => {
      const { journal } = new JournalRig();
      const { lastSequence } = journal;
      expect(() => journal.append({ ...frame, ...mistake } as never, ignore)).toThrow(" must be ");
      expect(journal.lastSequence).toBe(lastSequence);
    },
  );

  test("rejects the release of frames that are not durable, and still opens after a release that goes back", () => {
    const rig = new JournalRig();
    for (let count = 0; count < 20; count++) rig.journal.append(frame, ignore);
    expect(() => rig.journal.release(rig.journal.lastSequence, ignore)).toThrow(RangeError);
    rig.scheduler.advance(1000);
    for (const sequence of [rig.journal.lastSequence, 0]) rig.journal.release(sequence, ignore);
    rig.scheduler.advance(1000);
    rig.journal.close(rig.outcomes.done("close"));
    rig.scheduler.advance(1000);
    expect(rig.outcomes.errorOf("close")).toBeNull();
    expect(rig.open().lastSequence).toBeGreaterThan(20);
  });
});
