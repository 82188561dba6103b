import { describe, expect, test } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SEGMENT_FILE_KINDS } from "./kafka-files.ts";
import type { PartitionLog } from "./partition-log.ts";

const SEGMENTS = 60;

/** A log with a record in each segment. */
function longLog(): { readonly fixture: WalFixture; readonly log: PartitionLog } {
  const fixture = new WalFixture();
  const log = fixture.create();
  for (let count = 0; count < SEGMENTS; count++) fixture.append(log, { payloadBytes: 600 });
  fixture.settle();
  fixture.checkpoint();
  return { fixture, log };
}

const filesOf = (fixture: WalFixture) =>
  fixture.disk.list(fixture.file("").slice(0, -1)).filter((name) => /^\d+\.(log|index|timeindex)$/.test(name)).length;

const operations = {
  deleteBefore: (log: PartitionLog) => log.deleteBefore(SEGMENTS - 1, () => {}),
  truncateTo: (log: PartitionLog) => log.truncateTo(1, () => {}),
  resetTo: (log: PartitionLog) => log.resetTo(5, () => {}),
};

describe("the files of many segments that are dropped at once", () => {
  test.each(Object.entries(operations))(
    "are removed one segment per turn while the log stays usable: %s",
    (_, drop) => {
      const { fixture, log } = longLog();
      drop(log);
      let most = 0;
      let appended = 0;
      for (let before = filesOf(fixture), more = true; more; before = filesOf(fixture)) {
        more = fixture.scheduler.step();
        most = Math.max(most, before - filesOf(fixture));
        // Offsets and segment names are reused.
        if (appended++ < 10) fixture.append(log, { payloadBytes: 600 });
      }
      expect(most).toBeLessThanOrEqual(SEGMENT_FILE_KINDS.length);
      expect(filesOf(fixture)).toBeLessThan(SEGMENTS);
      expect(fixture.offsets(log)).toHaveLength(log.logEndOffset - log.logStartOffset);
      expect(fixture.faults).toEqual([]);
    },
  );

  test("are removed after a crash midway, before a checkpoint records them as gone", () => {
    const { fixture, log } = longLog();
    operations.deleteBefore(log);
    fixture.scheduler.until(() => !fixture.disk.exists(fixture.file(segmentFile(10))));
    expect(fixture.disk.exists(fixture.file(segmentFile(40)))).toBe(true);
    fixture.checkpoint();
    expect(fixture.disk.exists(fixture.file(segmentFile(40)))).toBe(false);
    fixture.cutPower(1);
    expect(fixture.offsets(fixture.log())).toEqual([SEGMENTS - 1]);
    expect(fixture.events.filter((event) => event.includes("aside"))).toEqual([]);
  });
});
