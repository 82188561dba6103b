import type { SealedRecords } from "@chronik/broker/internal";
import { sleep } from "@chronik/wal/internal";
import { expect, test, vi } from "vitest";
import { SEGMENTS } from "../bucket/bucket.ts";
import { Point } from "../bucket/point.ts";
import type { BackupNode } from "../node.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { backupScope } from "../task-errors.ts";
import { EmptyBackup } from "../testing/backups.ts";
import { offsetsBetween, seal, TOPIC_ID } from "../testing/segments.ts";
import { Sealer } from "./sealer.ts";

test("indexes the tiered records that a deleted topic needs for its final point, and reports lost ones", () => {
  const backup = new EmptyBackup();
  const { store, bucket } = backup;
  const head = backup.addPoint(0);
  store.run(seal(bucket, { version: 1, offsets: offsetsBetween(0, 8) }));
  const lostKey = store.keys(SEGMENTS)[1]!;
  const lostBytes = store.bytesOf(lostKey);
  store.remove(lostKey);
  // The metadata was rolled back, so it has no index of the offsets before the log.
  const image: { tieredStartOffset: number; sealed?: SealedRecords } = { tieredStartOffset: 0 };
  const partition = {
    topic: "orders",
    key: { topicId: TOPIC_ID, partition: 0 },
    config: { compaction: null, isDeleted: true },
    ...{ leadingEpoch: 1, leadingSinceEpoch: 1, startOffset: 0, highWatermark: 9, lastStableOffset: 9 },
    image,
    replica: { logStartOffset: 8 },
  };
  let nowMs = 0;
  const ports = {
    clock: { monotonicMs: () => nowMs },
    random: { uuid: () => "1".repeat(32) },
    logger: { warn: vi.fn() },
  };
  const node = {
    ...{ bucket, retryingBucket: bucket, head, hasSegments: true, directory: "" },
    settings: { ...DEFAULT_TUNING, ageMsMax: 3000 },
    host: { nodeId: 1, ports, partitions: () => [partition] },
    point: (object: string) => Point.read(bucket, object),
    describe: ({ message }: Error) => message,
    *propose({ sealed }: { sealed: SealedRecords }) {
      yield* sleep(1);
      image.sealed = sealed;
    },
  };
  const sealer = new Sealer(node as unknown as BackupNode);
  const scope = backupScope(store.time);
  sealer.start(scope);
  const stateAfterRetry = () => {
    nowMs += 60_000;
    store.run(sleep(2000));
    return [image.sealed?.endOffset, [...sealer.findings()].map(({ kind }) => kind)];
  };
  expect(stateAfterRetry()).toEqual([4, ["corruptBackup"]]);
  store.set(lostKey, [lostBytes]);
  expect(stateAfterRetry()).toEqual([8, []]);
  scope.close();
});
