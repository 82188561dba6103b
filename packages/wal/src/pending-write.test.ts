import { expect, test } from "vitest";
import { WalFixture } from "../test/wal-fixture.ts";
import { SMALL, WAL_DIRECTORY } from "../test/wal-rig.ts";
import { writeFile } from "./file-io.ts";
import { JOURNAL_END_FILE } from "./journal/journal-end.ts";

const JOURNAL = `${WAL_DIRECTORY}/journal`;
const OPTIONS = { ...SMALL, checkpointBytes: 1e9, checkpointIntervalMs: 1e9 };

/** Returns the directories that writes wait for, in order, from the action until the WAL is idle again. */
function waitsOf(fixture: WalFixture, action: () => void): string[] {
  const { scheduler } = fixture;
  scheduler.advance(500);
  expect(fixture.wal.pendingWrites()).toEqual([]);
  const directories = new Set<string>();
  action();
  scheduler.until(() => {
    const writes = fixture.wal.pendingWrites();
    for (const { directory } of writes) directories.add(directory);
    return directories.size > 0 && writes.length === 0;
  });
  return [...directories];
}

test("a small append waits for the journal, and a large one for its segment first", () => {
  const fixture = new WalFixture({ options: OPTIONS });
  const log = fixture.create();
  const large = () => fixture.append(log, { records: 2, payloadBytes: 400 });
  large();
  expect(waitsOf(fixture, () => fixture.append(log, { payloadBytes: 10 }))).toEqual([JOURNAL]);
  expect(waitsOf(fixture, large)).toEqual([WAL_DIRECTORY, JOURNAL]);
});

test("a probe reaches both devices if the journal has its own, and changes nothing", () => {
  const fixture = new WalFixture({ options: OPTIONS });
  fixture.close();
  writeFile(fixture.disk, `${WAL_DIRECTORY}/${JOURNAL_END_FILE}`, new Uint8Array(0));
  fixture.open();
  fixture.append(fixture.create(), { payloadBytes: 10 });
  fixture.checkpoint();
  fixture.append(fixture.log(), { payloadBytes: 10 });
  const results: unknown[] = [];
  expect(waitsOf(fixture, () => fixture.wal.probe((error) => results.push(error)))).toEqual([JOURNAL, WAL_DIRECTORY]);
  expect(results).toEqual([null]);
  fixture.cutPower(1);
  expect(fixture.log().logEndOffset).toBe(2);
});
