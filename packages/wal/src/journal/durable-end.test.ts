import { expect, test } from "vitest";
import { WalFixture } from "../../test/wal-fixture.ts";
import { SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { GROUP_HEADER_BYTES, journalFileName } from "./layout.ts";
import { scanJournal } from "./scan.ts";

const JOURNAL = `${WAL_DIRECTORY}/journal`;

/** Fills more than one journal file, and kills the process a moment after the last write. */
function killed() {
  const options = { ...SMALL, checkpointBytes: 1e9, checkpointIntervalMs: 1e9 };
  const fixture = new WalFixture({ options });
  const log = fixture.create();
  const scan = () => scanJournal({ disk: fixture.disk, directory: JOURNAL }, () => {});
  while (scan().files.length < 2) {
    fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
  }
  fixture.scheduler.advance(100);
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  const { files, lastGroupPosition } = scan();
  const lastFile = `${JOURNAL}/${journalFileName(files.at(-1)!.number)}`;
  return { fixture, lastFile, lastGroupPosition, endOffset: log.logEndOffset };
}

const DAMAGED = expect.objectContaining({ code: "journalDamaged" });

test("a deleted last journal file is not taken for the end of the journal", () => {
  const { fixture, lastFile } = killed();
  fixture.disk.remove(lastFile);
  expect(() => fixture.open()).toThrow(DAMAGED);
});

test.each([10, GROUP_HEADER_BYTES + 30])(
  "corruption at byte %i of the last write is not taken for a torn write",
  (at) => {
    const { fixture, lastFile, lastGroupPosition } = killed();
    fixture.disk.rot(lastFile, lastGroupPosition + at);
    expect(() => fixture.open()).toThrow(DAMAGED);
  },
);

test("a corrupt record of a startup is not reported, because no data is lost", () => {
  const { fixture, endOffset } = killed();
  fixture.open();
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  const { files, lastGroupPosition } = scanJournal({ disk: fixture.disk, directory: JOURNAL }, () => {});
  fixture.disk.rot(`${JOURNAL}/${journalFileName(files.at(-1)!.number)}`, lastGroupPosition + 10);
  fixture.open();
  expect(fixture.log().logEndOffset).toBe(endOffset);
});

test("a corrupt record of the end is ignored", () => {
  const { fixture, endOffset } = killed();
  fixture.disk.rot(`${WAL_DIRECTORY}/journal.durable`, 2);
  fixture.open();
  expect(fixture.log().logEndOffset).toBe(endOffset);
});
