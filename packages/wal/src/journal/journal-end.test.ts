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

test("a corrupt last group that was durable is reported as corruption, with its position", () => {
  const fixture = new WalFixture({ options: {} });
  const { disk, scheduler } = fixture;
  fixture.close();
  writeFile(disk, `${WAL_DIRECTORY}/${JOURNAL_END_FILE}`, new Uint8Array(0));
  fixture.open();
  fixture.append(fixture.create(), { payloadBytes: 100, fill: 0xab });
  scheduler.advance(200);
  const path = `${WAL_DIRECTORY}/journal/00000000000000000001.journal`;
  const bytes = readFile(disk, path);
  bytes[bytes.lastIndexOf(0xab)] = 0;
  writeFile(disk, path, bytes);
  expect(() => fixture.kill()).toThrow(/1\.journal.*the last group is unreadable/);
});

test("after a kill, a copy of the WAL directory from before the last append is rejected", () => {
  const fixture = new WalFixture({ options: {} });
  const { disk, scheduler } = fixture;
  const path = `${WAL_DIRECTORY}/${JOURNAL_END_FILE}`;
  fixture.close();
  writeFile(disk, path, new Uint8Array(0));
  fixture.open();
  const stale = readFile(disk, path);
  fixture.append(fixture.create(), { payloadBytes: 10 });
  scheduler.advance(300);
  const current = readFile(disk, path);
  writeFile(disk, path, stale);
  expect(() => fixture.kill()).toThrow(/which is a stale copy/);
  writeFile(disk, path, current);
  fixture.open();
  expect(fixture.log().logEndOffset).toBe(1);
});

test.each([JOURNAL_END_FILE, "journal/confirmed.end"])("a corrupt %s is reported instead of ignored", (name) => {
  const fixture = new WalFixture({ options: {} });
  const { disk, scheduler } = fixture;
  const path = `${WAL_DIRECTORY}/${name}`;
  fixture.close();
  writeFile(disk, `${WAL_DIRECTORY}/${JOURNAL_END_FILE}`, new Uint8Array(0));
  fixture.open();
  fixture.append(fixture.create(), { payloadBytes: 10 });
  scheduler.advance(300);
  const bytes = readFile(disk, path);
  bytes[0] = bytes[0]! ^ 1;
  writeFile(disk, path, bytes);
  expect(() => fixture.kill()).toThrow(`${name} is corrupt`);
  disk.remove(path);
  fixture.open();
  expect(fixture.log().logEndOffset).toBe(1);
});
