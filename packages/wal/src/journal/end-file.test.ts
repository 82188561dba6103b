import { LogMirror } from "@chronik/raft-core";
import { expect, test } from "vitest";
import { JOURNAL_DIRECTORY, JournalRig } from "../../test/journal-rig.ts";
import { makeMachine } from "../../test/rig.ts";
import { DurableRaftLog } from "../raft/raft-log.ts";
import type { SimDisk } from "../testing/sim-disk.ts";
import { GROUP_HEADER_BYTES, journalFileName } from "./layout.ts";
import { scanJournal } from "./scan.ts";

const DEFAULT = { endFile: undefined };
const END_FILE = `${JOURNAL_DIRECTORY}/journal.durable`;
const DAMAGED = expect.objectContaining({ code: "journalDamaged", message: expect.stringContaining(END_FILE) });

function openJournal(): JournalRig {
  const rig = new JournalRig();
  rig.journal.abandon();
  rig.open(DEFAULT);
  rig.scheduler.drain();
  return rig;
}

function corruptLastGroup(disk: SimDisk): void {
  disk.restartProcess();
  const { files, lastGroupPosition } = scanJournal({ disk, directory: JOURNAL_DIRECTORY }, () => {});
  disk.rot(`${JOURNAL_DIRECTORY}/${journalFileName(files.at(-1)!.number)}`, lastGroupPosition + GROUP_HEADER_BYTES + 1);
}

test("a journal reports a corrupt last write, until its end file is deleted", () => {
  const rig = openJournal();
  rig.commit("a");
  rig.commit("b");
  corruptLastGroup(rig.disk);
  expect(() => rig.open(DEFAULT)).toThrow(DAMAGED);
  rig.disk.remove(END_FILE);
  rig.open(DEFAULT);
  expect(rig.replayed).toEqual(["3:9:a"]);
});

test("a Raft log reports a corrupt last write", () => {
  const { disk, scheduler } = makeMachine(1);
  const ports = { disk, defer: scheduler.defer, timers: scheduler.timers, onFailure: (): void => {} };
  const open = () => DurableRaftLog.open({ ...ports, directory: JOURNAL_DIRECTORY, mirror: new LogMirror() });
  open().append({ entries: [], hardState: { term: 1, vote: 1, commit: 0 } }, () => {});
  scheduler.drain();
  corruptLastGroup(disk);
  expect(open).toThrow(DAMAGED);
});

test("a corrupt record of a clean shutdown is not reported, because no data is lost", () => {
  const rig = openJournal();
  rig.commit("a");
  rig.journal.close(() => {});
  rig.scheduler.drain();
  corruptLastGroup(rig.disk);
  rig.open(DEFAULT);
  expect(rig.replayed).toEqual(["3:9:a"]);
});

test("appends succeed while there is no space for the end file", () => {
  const rig = openJournal();
  rig.disk.capacityBytes = rig.disk.usedBytes;
  rig.commit("a");
  expect(rig.outcomes.calls).toEqual([["a", null]]);
  rig.disk.capacityBytes = Number.POSITIVE_INFINITY;
  rig.commit("b");
  corruptLastGroup(rig.disk);
  expect(() => rig.open(DEFAULT)).toThrow(DAMAGED);
});
