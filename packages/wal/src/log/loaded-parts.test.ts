import { describe, expect, test, vi } from "vitest";
import { emptyBatch, framing } from "../../test/kafka-batch.ts";
import { segmentFile, TOPIC_ID, WalFixture } from "../../test/wal-fixture.ts";
import type { VerifyingReader } from "../ports.ts";
import { simVerifyingReader } from "../testing/sim-verifying-reader.ts";
import type { PartitionLog } from "./partition-log.ts";
import type { LoadedPart } from "./types.ts";

const OFFSET = 5;

/** Changes to a log that can race with a read on another thread. */
const CHANGES: Readonly<Record<string, (fixture: WalFixture, log: PartitionLog) => void>> = {
  "is truncated and continues with other batches": (fixture, log) => {
    log.truncateTo(OFFSET, () => {});
    fixture.append(log, { leaderEpoch: 1, payloadBytes: 100 }, { leaderEpoch: 1, payloadBytes: 50 });
  },
  // The check of the leader epochs cannot tell these batches from the earlier ones.
  "is truncated and continues in the same epoch": (fixture, log) => {
    log.truncateTo(OFFSET, () => {});
    fixture.append(log, { payloadBytes: 100, fill: 77 }, { payloadBytes: 50 });
  },
  "is compacted": (fixture, log) => {
    const replacement = log.replaceable.begin({ baseOffset: 4, endOffset: 8 });
    replacement.append(emptyBatch({ baseOffset: 4, lastOffset: 7, leaderEpoch: 0 }));
    replacement.commit(fixture.outcomes.done("compacted"));
  },
  "has its start deleted": (_fixture, log) => log.deleteBefore(8, () => {}),
  "is reset": (fixture, log) => {
    log.resetTo(OFFSET, () => {});
    fixture.append(log, { leaderEpoch: 2, payloadBytes: 10 });
  },
  "is deleted": (fixture) => fixture.wal.deletePartition({ topicId: TOPIC_ID, partition: 0 }),
  "is closed": (fixture) => fixture.close(),
};

/** Ten checkpointed batches, four per segment. */
function grown(fixture: WalFixture): PartitionLog {
  const log = fixture.create();
  for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 100 });
  fixture.settle();
  fixture.checkpoint();
  return log;
}

/** The result of a read, or the code of its error. */
function outcome(log: PartitionLog, loaded?: LoadedPart): string {
  try {
    return log.read({ offset: OFFSET, bytesMax: 10_000, ...(loaded !== undefined && { loaded }) }).join();
  } catch (error) {
    return (error as { code: string }).code;
  }
}

/** A new simulated reader accepts its first read. */
const verifyingReader: VerifyingReader = {
  bytesMin: 200,
  read: (...args) => simVerifyingReader(framing, 0).read(...args),
};

describe.each(["readAhead", "loadRecent"] as const)(
  "data from %s is used only while it is valid, if the log",
  (load) => {
    test.each(Object.entries(CHANGES))("%s", (_what, change) => {
      for (let steps = 0; steps < 4; steps++) {
        const fixture = new WalFixture({ verifyingReader });
        const log = grown(fixture);
        const parts: (LoadedPart | null)[] = [];
        log[load]!({ offset: OFFSET, bytesMax: 10_000 }, (part) => parts.push(part));
        for (let left = steps; left > 0; left--) fixture.scheduler.step();
        change(fixture, log);
        do {
          const [part] = parts;
          if (part) expect(outcome(log, part)).toBe(outcome(log));
        } while (fixture.scheduler.step());
        expect(parts).toHaveLength(1);
        expect(fixture.faults).toEqual([]);
      }
    });
  },
);

test("a large recent read is verified only by the reader, and a small one is declined", () => {
  const verify = vi.fn(framing.verify);
  const fixture = new WalFixture({ verifyingReader, framing: { ...framing, verify } });
  const log = grown(fixture);
  const parts: (LoadedPart | null)[] = [];
  expect(log.loadRecent!({ offset: OFFSET, bytesMax: 199 }, (part) => parts.push(part))).toBe(false);
  expect(log.loadRecent!({ offset: OFFSET, bytesMax: 10_000 }, (part) => parts.push(part))).toBe(true);
  fixture.settle();
  const plain = outcome(log);
  verify.mockClear();
  expect(parts.map((part) => outcome(log, part!))).toEqual([plain]);
  expect(verify).not.toHaveBeenCalled();
});

test("no flipped bit changes the result of a read that was verified on another thread", () => {
  const fixture = new WalFixture({ verifyingReader });
  const log = grown(fixture);
  const range = { offset: OFFSET, bytesMax: 10_000, staysOnline: true };
  const read = (loaded?: LoadedPart | null): string => {
    try {
      return log.read({ ...range, ...(loaded && { loaded }) }).join();
    } catch (error) {
      return (error as { code: string }).code;
    }
  };
  const results = new Set<string>();
  const segmentBytes = log.read({ offset: 4, bytesMax: 10_000 }).length;
  const batchBytes = segmentBytes / 4;
  for (let byte = batchBytes; byte < segmentBytes; byte++) {
    fixture.disk.rot(fixture.file(segmentFile(4)), byte, 1);
    let loaded: LoadedPart | null = null;
    expect(log.loadRecent!(range, (part) => (loaded = part))).toBe(true);
    fixture.settle();
    expect(read(loaded), `byte ${byte}`).toBe(read());
    results.add(read(loaded));
    fixture.disk.rot(fixture.file(segmentFile(4)), byte, 1);
  }
  // An error, one batch, or two.
  expect(results.size).toBe(3);
});

test("a read uses prefetched data, also from the middle of a batch or for an oversized batch", () => {
  const fixture = new WalFixture({ options: { journal: { fileBytes: 1024 * 1024, firstFileBytes: 4096 } } });
  const log = fixture.create();
  fixture.append(log, { payloadBytes: 10 }, { records: 3, payloadBytes: 200_000 }, { payloadBytes: 10 });
  fixture.settle();
  const parts: (LoadedPart | null)[] = [];
  log.readAhead({ offset: 2, bytesMax: 1 }, (part) => parts.push(part));
  fixture.settle();
  const plain = log.read({ offset: 2, bytesMax: 1 });
  const lift = fixture.disk.plant({ on: "read", code: "EIO" });
  expect(Buffer.compare(log.read({ offset: 2, bytesMax: 1, loaded: parts[0]! }), plain)).toBe(0);
  lift();
  expect(plain.length).toBeGreaterThan(200_000);
});

test("a corrupt batch size does not hang the prefetch, and the read reports it", () => {
  for (const byte of [8, 9, 10, 11]) {
    const fixture = new WalFixture();
    const log = grown(fixture);
    fixture.disk.rot(fixture.file(segmentFile(4)), byte, 0x7f);
    const parts: (LoadedPart | null)[] = [];
    log.readAhead({ offset: 4, bytesMax: 10_000 }, (part) => parts.push(part));
    fixture.settle();
    expect(parts).toHaveLength(1);
    expect(() => log.read({ offset: 4, bytesMax: 10_000, ...(parts[0] && { loaded: parts[0] }) })).toThrow("corrupt");
  }
});

test("recent writes need no prefetch, but older data and data from before a restart do", () => {
  const fixture = new WalFixture({ options: { recentBytes: 1000 } });
  const log = fixture.create();
  const other = fixture.create(1, "1".repeat(32));
  fixture.append(log, { payloadBytes: 100 });
  fixture.settle();
  expect(log.isRecent(0)).toBe(true);
  for (let count = 0; count < 10; count++) {
    fixture.append(other, { payloadBytes: 100 });
    fixture.settle();
  }
  expect([log.isRecent(0), other.isRecent(0), other.isRecent(9)]).toEqual([false, false, true]);
  fixture.checkpoint();
  fixture.kill();
  expect(fixture.log(0).isRecent(0)).toBe(false);
  fixture.append(fixture.log(0), { payloadBytes: 100 });
  fixture.settle();
  expect(fixture.log(0).isRecent(1)).toBe(true);
});

test.for([100, 4096])("prefetching serves no batch at a wrong offset, with an index interval of %i", (interval) => {
  const BATCH_BYTES = 81;
  const fixture = new WalFixture({ options: { log: { indexIntervalBytes: interval } } });
  const log = fixture.create();
  for (let fill = 0; fill < 6; fill++) fixture.append(log, { records: 1 + (fill % 2), fill });
  fixture.settle();
  fixture.checkpoint();
  const read = (offset: number): string | null => {
    const parts: (LoadedPart | null)[] = [];
    log.readAhead({ offset, bytesMax: 1 }, (part) => parts.push(part));
    fixture.settle();
    try {
      return log.read({ offset, bytesMax: 1, staysOnline: true, ...(parts[0] && { loaded: parts[0] }) }).join();
    } catch (error) {
      expect(error).toMatchObject({ code: "corruptBatch" });
      return null;
    }
  };
  const offsets = Array.from({ length: log.logEndOffset }, (_, offset) => offset);
  const written = offsets.map(read);
  expect(written).not.toContain(null);
  for (let batch = 0; batch < 6; batch++) {
    // The last bytes of the base offset and of the last offset delta.
    for (const [byte, mask] of [7, 26].flatMap((at) => [1, 2, 4].map((bit) => [at, bit] as const))) {
      const flip = () => fixture.disk.rot(fixture.file(segmentFile(0)), batch * BATCH_BYTES + byte, mask);
      flip();
      for (const offset of [...offsets, ...offsets.toReversed()]) {
        expect([written[offset], null], `batch ${batch}, byte ${byte}, offset ${offset}`).toContain(read(offset));
      }
      flip();
    }
  }
});

test("a read continues where an earlier read of several batches has ended", () => {
  const fixture = new WalFixture();
  const log = grown(fixture);
  const whole = log.read({ offset: 4, bytesMax: 10_000 });
  const first = log.read({ offset: 4, endOffset: 6, bytesMax: 10_000 });
  expect(log.read({ offset: 6, bytesMax: 10_000 })).toEqual(whole.subarray(first.length));
});
