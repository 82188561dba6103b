import { expect, test } from "vitest";
import { framing } from "../../test/kafka-batch.ts";
import { WalFixture } from "../../test/wal-fixture.ts";
import type { PartitionLog } from "./partition-log.ts";

test("truncated data is never read, whatever replaces it and whenever the disk completes (KAFKA-18723)", () => {
  const fixture = new WalFixture();
  const log = fixture.create();
  fixture.append(log, { leaderEpoch: 1 }, { leaderEpoch: 1 }, { leaderEpoch: 1 });
  fixture.settle();
  log.truncateTo(1, fixture.outcomes.done("truncated"));
  fixture.append(log, { leaderEpoch: 2 }, { leaderEpoch: 2 }, { leaderEpoch: 2 });
  const seen = new Set([epochsRead(log)]);
  while (fixture.scheduler.step()) seen.add(epochsRead(log));
  expect([...seen]).toEqual(["1", "1222"]);
});

/** The leader epochs of all batches that one read from the start returns. */
function epochsRead(log: PartitionLog): string {
  const bytes = log.read({ offset: 0, bytesMax: 10_000 });
  let epochs = "";
  for (let at = 0; at < bytes.length; ) {
    const frame = framing.frame(bytes, at)!;
    epochs += frame.leaderEpoch;
    at += frame.sizeBytes;
  }
  return epochs;
}
