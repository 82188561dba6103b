import { expect, it } from "vitest";
import { framing, makeBatch } from "../../test/kafka-batch.ts";
import { makeMachine } from "../../test/rig.ts";
import { openWal, readAll, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { inspectLog } from "../inspect/log.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { SimDisk } from "../testing/sim-disk.ts";
import { type AdoptedLog, adoptedLogDirectory, adoptLogs, completeAdoptedLog } from "./adopt-logs.ts";
import { SegmentSurvey } from "./segment-survey.ts";

const IDENTITY = { topicId: "0123456789abcdef0123456789abcdef", topic: "topic", partition: 0 };
const AT = { directory: WAL_DIRECTORY };
const DIRECTORY = adoptedLogDirectory(WAL_DIRECTORY, IDENTITY);

/** Writes a segment as another broker would. Batches have 500 bytes, so that there are index entries. */
function writeSegment(disk: SimDisk, baseOffset: number, endOffset: number): SegmentState {
  const survey = new SegmentSurvey({ disk, directory: DIRECTORY }, baseOffset);
  const file = disk.open(`${DIRECTORY}/${String(baseOffset).padStart(20, "0")}.log`, "create");
  for (let offset = baseOffset; offset < endOffset; offset++) {
    const leaderEpoch = offset < 30 ? 3 : 7;
    const { bytes } = makeBatch({ baseOffset: offset, leaderEpoch, maxTimestamp: 1000 + offset, payloadBytes: 439 });
    file.write([bytes], survey.sizeBytes);
    survey.add(framing.frame(bytes, 0)!);
  }
  file.close();
  return survey.finish(0);
}

it("a log written by another broker can be adopted by the WAL", () => {
  const { disk, scheduler } = makeMachine();
  disk.makeFolder(DIRECTORY);
  const segments = [writeSegment(disk, 10, 50), writeSegment(disk, 50, 60)];
  const epochs = [
    { epoch: 3, startOffset: 10 },
    { epoch: 7, startOffset: 30 },
  ];
  const log: AdoptedLog = { ...IDENTITY, logStartOffset: 12, epochs, segments };
  completeAdoptedLog({ disk, ...AT }, log, { endOffset: 60, bytes: Uint8Array.of(1, 2, 3) });
  adoptLogs({ disk, ...AT }, [log]);

  const [stored] = inspectWal(disk, WAL_DIRECTORY, framing).logs;
  const { damages, notes } = inspectLog({ disk, framing, directory: DIRECTORY, stored: stored! }, {});
  expect([damages, notes]).toEqual([0, 0]);

  const wal = openWal(disk, scheduler);
  const adopted = wal.partition(IDENTITY)!;
  expect([adopted.state, adopted.logStartOffset, adopted.logEndOffset, adopted.lastEpoch]).toEqual([
    "online",
    12,
    60,
    7,
  ]);
  expect(readAll(adopted).map(({ baseOffset }) => baseOffset)).toEqual(Array.from({ length: 48 }, (_, at) => 12 + at));
  expect(adopted.offsetForTimestamp(1041)?.baseOffset).toBe(41);
  expect(adopted.endOffsetForEpoch(3)).toEqual({ epoch: 3, endOffset: 30 });
  const snapshots: (readonly number[])[] = [];
  const restored = adopted.restoreState(({ bytes }) => snapshots.push([...bytes]) > 0);
  expect([restored, snapshots]).toEqual([60, [[1, 2, 3]]]);

  let durable = false;
  adopted.appendAsLeader([makeBatch({ baseOffset: 60, leaderEpoch: 8 })], () => {
    durable = true;
  });
  scheduler.until(() => durable);
  expect(adopted.logEndOffset).toBe(61);
});
