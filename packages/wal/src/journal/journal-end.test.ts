import { expect, test } from "vitest";
import { WalFixture } from "../../test/wal-fixture.ts";
import { WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { readFile, writeFile } from "../file-io.ts";
import { JOURNAL_END_FILE } from "./journal-end.ts";

test("after a kill, a journal without the last append is rejected, and the current one still opens", () => {
  const fixture = new WalFixture({ options: {} });
  const { disk, scheduler } = fixture;
  const directory = `${WAL_DIRECTORY}/journal`;
  const snapshot = () => {
    const files = disk.list(directory).map((name) => [name, readFile(disk, `${directory}/${name}`)] as const);
    return () => {
      for (const [name, bytes] of files) writeFile(disk, `${directory}/${name}`, bytes);
    };
  };
  fixture.close();
  writeFile(disk, `${WAL_DIRECTORY}/${JOURNAL_END_FILE}`, new Uint8Array(0));
  fixture.open();
  const log = fixture.create();
  const restoreStale = snapshot();
  fixture.append(log, { payloadBytes: 10 });
  scheduler.advance(200);
  const restoreCurrent = snapshot();
  restoreStale();
  expect(() => fixture.kill()).toThrow(/it is stale/);
  restoreCurrent();
  fixture.open();
  expect(fixture.log().logEndOffset).toBe(1);
});
