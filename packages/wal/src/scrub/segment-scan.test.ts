import { expect, it } from "vitest";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";

const BATCH_BYTES = 81;

it("confirms corruption without reading the segment again from its start", () => {
  const fixture = new WalFixture({ options: { log: { indexIntervalBytes: 150 } } });
  const log = fixture.create();
  for (let count = 0; count < 200; count++) fixture.append(log, {});
  fixture.settle();
  fixture.checkpoint();
  fixture.disk.rot(fixture.file(segmentFile(0)), 190 * BATCH_BYTES + 70, 1);
  const visited: number[] = [];
  const from = { offset: 150, position: 150 * BATCH_BYTES };
  const scan = fixture.wal.scrubber.scrubLog(log, {
    stepBytes: 1000,
    from,
    onProgress: (offset) => visited.push(offset),
  });
  expect(finishScan(scan, () => fixture.settle())).toMatchObject({ offset: 190, endOffset: 191 });
  expect(Math.min(...visited)).toBe(150);
});
