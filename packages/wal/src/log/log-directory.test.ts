import { expect, test } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SMALL } from "../../test/wal-rig.ts";

const OPTIONS = { options: { ...SMALL, checkpointBytes: 1e9, checkpointIntervalMs: 1e9 } };

test("a new log's files are correct after any crash, whichever of them reached the disk", () => {
  const fixture = new WalFixture(OPTIONS);
  fixture.append(fixture.create(), { records: 3 });
  fixture.settle();
  const metadata = fixture.disk.contents(fixture.file("partition.metadata")).slice();
  for (let seed = 0; seed < 12; seed++) {
    fixture.cutPower(seed);
    expect(fixture.offsets(fixture.log())).toEqual([0]);
    expect(fixture.disk.contents(fixture.file("partition.metadata"))).toEqual(metadata);
    fixture.settle();
  }
});

test("recovery after a kill keeps the files of a new log that it would only recreate", () => {
  const fixture = new WalFixture(OPTIONS);
  fixture.create();
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  fixture.disk.plant({ on: "remove", path: "topic-0", code: "EACCES" });
  fixture.open();
  expect([fixture.log().state, fixture.log().logEndOffset]).toEqual(["online", 0]);
  expect(fixture.disk.list(fixture.file("").slice(0, -1))).toEqual([segmentFile(0), "partition.metadata"]);
});
