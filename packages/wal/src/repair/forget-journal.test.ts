import { expect, test } from "vitest";
import { framing } from "../../test/kafka-batch.ts";
import { WalFixture } from "../../test/wal-fixture.ts";
import { WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { forgetJournal } from "./forget-journal.ts";

test.each([
  ["the same size", 100],
  ["another size", 130],
])("quarantines only the log that was truncated and has regrown with batches of %s", (_, payloadBytes) => {
  const fixture = new WalFixture({ options: { writeBehindBytes: 0 } });
  const { disk, scheduler } = fixture;
  const [regrown, grown] = [fixture.create(0), fixture.create(1)];
  for (const log of [regrown, grown]) fixture.append(log, { payloadBytes: 100 }, { payloadBytes: 100 });
  fixture.settle();
  fixture.checkpoint();
  regrown.truncateTo(1, () => {});
  fixture.settle();
  for (const log of [regrown, grown]) fixture.append(log, { payloadBytes, leaderEpoch: 1 }, { payloadBytes });
  fixture.settle();
  scheduler.clear();
  disk.restartProcess();
  disk.remove(`${WAL_DIRECTORY}/journal`);
  forgetJournal({ disk, directory: WAL_DIRECTORY, framing }, []);
  fixture.open();
  expect([fixture.log(0).state, fixture.log(1).state]).toEqual(["quarantined", "online"]);
  expect(fixture.offsets(fixture.log(1))).toEqual([0, 1]);
  expect(disk.list(WAL_DIRECTORY).filter((name) => /^topic-0.*stray$/.test(name))).not.toEqual([]);
});
