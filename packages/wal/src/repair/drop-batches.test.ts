import { expect, test } from "vitest";
import { emptyBatch, framing } from "../../test/kafka-batch.ts";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import { dropBatches } from "./drop-batches.ts";
import { planDrop } from "./plan-drop.ts";

/** Plans a drop for twelve batches, of which some are on an unreadable block. */
function setup() {
  const fixture = new WalFixture({ options: { log: { segmentBytesMax: 100_000 } } });
  const { disk } = fixture;
  const log = fixture.create();
  for (let count = 0; count < 12; count++) fixture.append(log, { leaderEpoch: 1, payloadBytes: 939 });
  fixture.settle();
  fixture.close();
  const lift = disk.plant({ on: "read", path: segmentFile(0), position: 5000, code: "EIO" });
  const scan = planDrop({ disk, framing }, inspectWal(disk, WAL_DIRECTORY, framing).logs[0]!, {
    batch() {},
    corrupt() {},
  });
  const plan = finishScan(scan);
  // Bytes 4096 to 8191 belong to the batches 4 to 8, of 1000 bytes each.
  expect(plan.segments.flatMap(({ ranges }) => ranges)).toMatchObject([{ offset: 4, endOffset: 9 }]);
  const drop = () =>
    dropBatches({ disk, directory: WAL_DIRECTORY, framing }, plan, ({ offset, endOffset }) => {
      return emptyBatch({ baseOffset: offset, lastOffset: endOffset - 1, leaderEpoch: 1 });
    });
  return { fixture, lift, drop };
}

test("a drop changes nothing if a block that was intact becomes unreadable", () => {
  const { fixture, drop } = setup();
  const before = fixture.disk.contents(fixture.file(segmentFile(0)));
  fixture.disk.plant({ on: "read", path: segmentFile(0), position: 100, code: "EIO" });
  expect(drop).toThrow(/EIO/);
  expect(fixture.disk.contents(fixture.file(segmentFile(0)))).toEqual(before);
});

test("a drop loses only the batches on an unreadable block", () => {
  const { fixture, lift, drop } = setup();
  drop();
  lift();
  fixture.open();
  expect(fixture.offsets(fixture.log())).toEqual([0, 1, 2, 3, 4, 9, 10, 11]);
});
