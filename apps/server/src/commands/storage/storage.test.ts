/** @module-tag long */

import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { UsageError } from "@chronik/common";
import { encodeBatch } from "@chronik/kafka-protocol";
import { CorruptionError, type PartitionLog } from "@chronik/wal";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { append, RecordedOutput, StorageDirectory, TOPIC_ID } from "../../../test/storage-directory.ts";
import { DirectoryLock } from "../../data-dir/directory-lock.ts";
import { dumpJournals } from "./journal-dump.ts";
import { verifyJournals } from "./journal-verify.ts";
import { dumpLogs } from "./log-dump.ts";
import { type LogRepairFlags, repairLog } from "./log-repair.ts";
import { verifyLogs } from "./log-verify.ts";
import { RepairRejectedError } from "./repaired-log.ts";

const AT_ONCE = () => Promise.resolve();

let data: StorageDirectory;
let output: RecordedOutput;
beforeEach(async () => {
  data = await StorageDirectory.make();
  output = new RecordedOutput();
});
afterEach(() => data.remove());

const verify = (directory = data.path, flags = {}) => verifyLogs(directory, flags, output, AT_ONCE);
const verifyJournal = (directory = data.path, flags = {}) => verifyJournals(directory, flags, output, AT_ONCE);

describe("log dump", () => {
  it("prints segments and batches in the format of kafka-dump-log", async () => {
    expect(await dumpLogs(data.path, {}, output)).toBe(0);
    expect(output.lines.slice(0, 6)).toEqual([
      `Partition orders-0 (${data.path}/orders-0)`,
      `topic id: ${TOPIC_ID} log start offset: 0 log end offset: 10 checkpointed up to: 10`,
      "leader epochs: 0 from 0",
      `Dumping ${data.segment(0)}`,
      "Log starting offset: 0",
      expect.stringMatching(/^size: 700 index: .* timeindex: .*$/),
    ]);
    expect(output.lines[8]).toMatch(
      /^baseOffset: 2 lastOffset: 2 count: 1 baseSequence: -1 lastSequence: -1 producerId: -1 producerEpoch: -1 partitionLeaderEpoch: 0 isTransactional: false isControl: false deleteHorizonMs: OptionalLong\.empty position: 200 CreateTime: 1700000000002 size: 100 magic: 2 compresscodec: none crc: \d+ isvalid: true$/,
    );
    expect(output.lines.filter((line) => line.startsWith("baseOffset"))).toHaveLength(10);
  });

  it("prints the batches and records of an offset range", async () => {
    expect(
      await dumpLogs(data.path, { partition: "orders-0", offsets: { from: 8, to: 8 }, records: true }, output),
    ).toBe(0);
    const lines = output.lines.filter((line) => /^(baseOffset|\|)/.test(line));
    expect(lines).toHaveLength(2);
    expect(lines[1]).toBe(
      `| offset: 8 CreateTime: 1700000000008 keySize: 3 valueSize: 29 sequence: -1 headerKeys: [] key: "key" payload: "${"value 8".padEnd(29)}"`,
    );
  });

  it("prints one JSON object per line", async () => {
    expect(await dumpLogs(data.path, { offsets: { from: 9, to: 9 }, records: true, json: true }, output)).toBe(0);
    expect(output.objects).toMatchObject([
      { kind: "log", partition: "orders-0", topicId: TOPIC_ID, logEndOffset: 10, checkpointedEndOffset: 10 },
      { kind: "segment", baseOffset: 0, sizeBytes: 700 },
      { kind: "segment", baseOffset: 7, sizeBytes: 300 },
      { kind: "batch", baseOffset: 9, position: 200, codec: "none", intact: true, checkpointed: true },
      { kind: "record", offset: 9, key: '"key"', value: `"${"value 9".padEnd(29)}"` },
      { kind: "end", partition: "orders-0", batches: 10, damages: 0 },
    ]);
  });

  it("accepts a partition directory, standalone or inside a data directory", async () => {
    expect(await dumpLogs(join(data.path, "orders-0"), {}, output)).toBe(0);
    expect(output.text).toContain(TOPIC_ID);
    rmSync(join(data.path, "checkpoint"));
    rmSync(join(data.path, "journal"), { recursive: true });
    rmSync(join(data.path, "meta.properties"));
    output.lines.length = 0;
    expect(await dumpLogs(join(data.path, "orders-0"), {}, output)).toBe(0);
    expect(output.text).toContain("No checkpoint describes this log; showing only its files");
    expect(output.lines.filter((line) => line.startsWith("baseOffset"))).toHaveLength(10);
  });

  it("accepts a directory that recovery has set aside", async () => {
    const aside = join(data.path, "orders-0.1-stray");
    cpSync(join(data.path, "orders-0"), aside, { recursive: true });
    expect(await dumpLogs(aside, {}, output)).toBe(0);
    expect(output.text).toContain("No checkpoint describes this log; showing only its files");
    expect(output.lines.filter((line) => line.startsWith("baseOffset"))).toHaveLength(10);
  });

  it("locates corruption and exits with 1", async () => {
    data.rot(data.segment(0), 350);
    expect(await dumpLogs(data.path, {}, output)).toBe(1);
    expect(output.lines).toContain(
      `CORRUPT: byte 300 of ${data.segment(0)}: the checksum of the batch with offset 3 does not match`,
    );
    expect(output.text).toMatch(/baseOffset: 3 .*isvalid: false/);
  });

  it.each([
    ["no such directory", "nowhere", null, /directory .*nowhere does not exist/],
    ["not a data directory", "..", null, /is neither a data directory nor a partition directory/],
    ["no such partition", ".", "orders-7", /has no partition orders-7; it has orders-0/],
    ["a partition other than the directory's", "orders-0", "other-0", /is the directory of orders-0/],
  ])("rejects invalid arguments: %s", async (_, directory, partition, message) => {
    const flags = partition === null ? {} : { partition };
    await expect(dumpLogs(join(data.path, directory), flags, output)).rejects.toThrow(UsageError);
    await expect(dumpLogs(join(data.path, directory), flags, output)).rejects.toThrow(message);
  });
});

describe("log verify", () => {
  it("exits with 0 if all logs are intact, even while a node is running", async () => {
    expect(await verify()).toBe(0);
    const wal = await data.openWal();
    append([...wal.partitions()][0]!, 10);
    await new Promise((resolve) => setImmediate(resolve));
    expect(await verify()).toBe(0);
    expect(output.lines.at(-1)).toBe("1 logs are intact");
    await new Promise((resolve) => wal.close(resolve));
  });

  it("reports corruption and the length of the intact prefix", async () => {
    data.rot(data.segment(7), 150);
    expect(await verify()).toBe(1);
    expect(output.lines).toEqual([
      "orders-0: 2 segments, 10 batches, 1000 bytes: CORRUPT in 1 place",
      `  CORRUPT: byte 100 of ${data.segment(7)}: the checksum of the batch with offset 8 does not match`,
      "  intact up to offset 8",
      "1 of 1 logs are corrupt or quarantined",
    ]);
  });

  it("reports a quarantine, and notes that are not corruption", async () => {
    data.rot(data.segment(0), 350);
    await data.withWal((wal) => {
      expect(() => [...wal.partitions()][0]!.read({ offset: 3, bytesMax: 1 })).toThrow();
    });
    data.rot(data.segment(0), 350);
    expect(await verify()).toBe(1);
    expect(output.lines[0]).toMatch(/intact, but QUARANTINED$/);
    expect(output.lines[1]).toContain(`because of corruption at byte 300 of ${data.segment(0)}`);
  });

  it("prints JSON", async () => {
    data.rot(data.segment(7), 150);
    expect(await verify(data.path, { json: true })).toBe(1);
    expect(output.objects).toMatchObject([
      {
        kind: "log",
        partition: "orders-0",
        damages: 1,
        firstDamage: { offset: 8, baseOffset: 7, position: 100 },
        findings: [{ severity: "damage", file: data.segment(7), position: 100 }],
      },
    ]);
  });

  it.each([
    ["checkpoint", () => join(data.path, "checkpoint"), "The next start uses the copy of this file"],
    ["journal", () => data.journal("journal"), "The logs must be rebuilt"],
  ])("reports a corrupt %s", async (_, file, effect) => {
    data.rot(file(), 60);
    expect(await verify()).toBe(1);
    expect(output.lines[0]).toMatch(new RegExp(`^CORRUPT: byte \\d+ of ${file()}: .*${effect}$`));
  });
});

describe("journal dump", () => {
  it("prints groups and decoded frames", () => {
    expect(dumpJournals(data.path, {}, output)).toBe(0);
    const file = "00000000000000000001.journal";
    expect(output.lines[0]).toBe(`Dumping ${data.path}/journal (partitions)`);
    expect(output.lines).toContain(
      `group sequence: 1 frames: 1 durable: 0 incarnation: 1 size: 512 file: ${file} position: 0`,
    );
    expect(output.lines).toContain("| sequence: 1 position: 48 size: 0 journal resume");
    expect(output.lines).toContain("| sequence: 2 position: 560 size: 34 orders-0 create offset: 0");
    expect(output.text).toMatch(/\| sequence: 12 position: \d+ size: 100 orders-0 append offsets: 9\.\.9 batches: 1/);
    expect(output.text).toMatch(/journal release below: \d+/);
    expect(output.text).toContain(`Dumping ${data.path}/raft (raft)`);
    expect(output.text).toMatch(/raft write entries: 1\.\.2 term: 1 bytes: \d+ hard state: term 1, vote 1, commit 2/);
    expect(output.lines.filter((line) => line === "closed cleanly")).toHaveLength(2);
  });

  it("prints one journal starting at a sequence number", () => {
    expect(dumpJournals(data.path, { partitions: true, from: 12 }, output)).toBe(0);
    expect(output.text).not.toContain("(raft)");
    expect(output.lines.find((line) => line.startsWith("|"))).toMatch(/^\| sequence: 12 /);
    output.lines.length = 0;
    expect(dumpJournals(join(data.path, "raft"), {}, output)).toBe(0);
    expect(output.lines[0]).toBe(`Dumping ${data.path}/raft (raft)`);
  });

  it("prints one JSON object per line", () => {
    expect(dumpJournals(data.path, { partitions: true, json: true }, output)).toBe(0);
    const frames = output.objects.filter(({ kind }) => kind === "frame");
    expect(frames[1]).toMatchObject({
      sequence: 2,
      meaning: { partition: "orders-0", kind: "create", startOffset: 0 },
    });
    expect(output.objects.at(-1)).toMatchObject({ kind: "end", end: { kind: "closed" }, corruption: null });
  });

  it("rejects a directory without a journal", () => {
    expect(() => dumpJournals(join(data.path, "orders-0"), {}, output)).toThrow(UsageError);
  });
});

describe("journal verify", () => {
  it("exits with 0 if all journals are intact", async () => {
    expect(await verifyJournal()).toBe(0);
    expect(output.lines).toEqual([
      expect.stringMatching(/journal \(partitions\): \d files, \d+ groups, \d+ frames; closed cleanly$/),
      expect.stringMatching(/raft \(raft\): \d files, 3 groups, 3 frames; closed cleanly$/),
    ]);
  });

  it("distinguishes corruption from a torn tail", async () => {
    data.rot(data.journal("raft"), 512 + 60);
    expect(await verifyJournal(data.path, { raft: true })).toBe(1);
    expect(output.lines[0]).toContain(`CORRUPT at byte 512 of ${data.journal("raft")}`);
    data.rot(data.journal("raft"), 512 + 60);
    data.rot(data.journal("raft"), 1024 + 60);
    output.lines.length = 0;
    expect(await verifyJournal(data.path, { raft: true })).toBe(0);
    expect(output.lines[0]).toContain(`torn at byte 1024 of ${data.journal("raft")}`);
  });

  it("prints JSON", async () => {
    data.rot(data.journal("raft"), 512 + 60);
    expect(await verifyJournal(data.path, { raft: true, json: true })).toBe(1);
    expect(output.objects).toMatchObject([{ kind: "journal", role: "raft", corruption: { position: 512 } }]);
  });

  it("finds frames with an unknown format", async () => {
    const directory = join(data.path, "strange");
    await data.writeJournal(directory, [{ stream: 0, kind: 99, buffers: [Buffer.from("what")] }]);
    for (const flags of [{ raft: true }, { partitions: true }]) {
      output.lines.length = 0;
      expect(await verifyJournal(directory, flags)).toBe(1);
      expect(output.text).toMatch(/CORRUPT: sequence 2 at byte 560 .* has an unknown frame format/);
    }
  });

  it("tolerates corruption in parts that recovery no longer reads", async () => {
    const first = data.journal("journal");
    const wal = await data.openWal();
    const log = [...wal.partitions()][0]!;
    for (let count = 0; count < 20; count++) append(log, count, 20_000);
    await new Promise((resolve) => log.truncateTo(log.logEndOffset, resolve));
    const filled = readFileSync(first);
    await new Promise((resolve) => wal.close(resolve));
    // Simulate a file that has not been recycled yet.
    writeFileSync(first, filled);
    expect(await verifyJournal(data.path, { partitions: true })).toBe(0);
    expect(output.lines).toHaveLength(1);
    output.lines.length = 0;
    data.rot(first, 512 + 60);
    expect(await verifyJournal(data.path, { partitions: true })).toBe(0);
    expect(output.lines[1]).toMatch(/^note: byte 512 of .* in a part that recovery no longer reads/);
  });
});

describe("log repair", () => {
  const repair = (flags: Partial<LogRepairFlags> = {}) => {
    return repairLog(data.path, { partition: "orders-0", ...flags }, output);
  };
  /** Returns the offsets that the log serves as text, or the error. */
  const served = async () => {
    let found = "";
    await data.withWal((wal) => {
      const log = [...wal.partitions()][0]!;
      if (log.state !== "online") found = log.state;
      else found = `${log.logStartOffset}..${log.logEndOffset}`;
    });
    return found;
  };
  const corrupt = async () => {
    data.rot(data.segment(0), 350);
    await data.withWal((wal) => {
      expect(() => [...wal.partitions()][0]!.read({ offset: 3, bytesMax: 1 })).toThrow();
    });
  };

  it("restores the intact prefix of a retained copy, without its deleted records", async () => {
    await data.withWal((wal) => [...wal.partitions()][0]!.deleteBefore(2, () => {}));
    data.rot(data.segment(7), 150);
    await data.withWal((wal) => {
      const log = [...wal.partitions()][0]!;
      log.retained!.retain();
      log.resetTo(0, () => {});
    });
    expect(await repair()).toBe(0);
    expect(output.lines[0]).toMatch(/^retained copy: .*orders-0\.[\d.]+-retained has offsets 0 to 9$/);
    expect(await served()).toBe("0..0");
    expect(await repair({ yes: true })).toBe(0);
    expect(output.text).toContain("Restored offsets 2 to 7 of orders-0.");
    expect(await served()).toBe("2..8");
  });

  it.each([
    ["offset", 307],
    ["length", 311],
    ["leader epoch", 312],
    ["records", 380],
  ])("restores a retained copy past a deleted batch with corrupt %s", async (_, position) => {
    await data.withWal((wal) => [...wal.partitions()][0]!.deleteBefore(5, () => {}));
    data.rot(data.segment(0), position);
    await data.withWal((wal) => {
      const log = [...wal.partitions()][0]!;
      log.retained!.retain();
      log.resetTo(0, () => {});
    });
    expect(await repair({ yes: true })).toBe(0);
    expect(output.text).toContain("Restored offsets 5 to 9 of orders-0.");
    expect(await served()).toBe("5..10");
  });

  it("does not count deleted records as lost", async () => {
    await data.withWal((wal) => [...wal.partitions()][0]!.deleteBefore(5, () => {}));
    expect(await repair({ to: 2 })).toBe(0);
    expect(output.text).toMatch(/LOST: 5 offsets \(5 to 9\), \d+ bytes, including 5 intact batches/);
    output = new RecordedOutput();
    expect(await repair({ to: 2, json: true })).toBe(0);
    expect(output.objects).toMatchObject([{ truncateOffset: 2, lostOffsets: 5 }]);
  });

  it("does not empty a log because of a corrupt batch that was already deleted", async () => {
    await data.withWal((wal) => [...wal.partitions()][0]!.deleteBefore(5, () => {}));
    data.rot(data.segment(0), 350);
    await expect(repair({ yes: true })).rejects.toThrow(/offset 3, which was already deleted.*--drop-corrupt/);
    await expect(repair({ yes: true, to: 8 })).rejects.toThrow(/already deleted/);
    expect(await repair({ yes: true, dropCorrupt: true })).toBe(0);
    expect(await served()).toBe("5..10");
  });

  it("does not empty a quarantined log whose first corrupt batch was already deleted", async () => {
    await data.withWal((wal) => [...wal.partitions()][0]!.deleteBefore(5, () => {}));
    data.rot(data.segment(0), 350);
    data.rot(data.segment(7), 150);
    await data.withWal((wal) => {
      expect(() => [...wal.partitions()][0]!.read({ offset: 8, bytesMax: 1 })).toThrow();
    });
    // Unlike --accept-loss, --to does not bypass the protection of other replicas.
    await expect(repair({ yes: true })).rejects.toThrow(/offset 3, .* --drop-corrupt; to empty the log, add --to 5$/);
    expect(await repair({ to: 5 })).toBe(0);
    expect(output.text).toContain("nothing would remain");
    expect(await repair({ yes: true, dropCorrupt: true })).toBe(0);
    expect(await served()).toBe("5..10");
  });

  it("does not take a --to inside a partly deleted batch for corruption", async () => {
    await data.withWal((wal) => {
      const log = [...wal.partitions()][0]!;
      const records = [1, 2, 3].map(() => ({ timestamp: 1, key: null, value: Buffer.from("x") }));
      const bytes = encodeBatch({ baseOffset: 10, partitionLeaderEpoch: 0, records });
      log.appendAsLeader([{ bytes, baseOffset: 10, lastOffset: 12, leaderEpoch: 0, maxTimestamp: 1 }], () => {});
      append(log, 13);
    });
    await data.withWal((wal) => [...wal.partitions()][0]!.deleteBefore(11, () => {}));
    const file = readdirSync(dirname(data.segment(0))).findLast((name) => name.endsWith(".log"))!;
    const segment = join(dirname(data.segment(0)), file);
    data.rot(segment, readFileSync(segment).indexOf("value 13"));
    expect(await repair({ to: 12 })).toBe(0);
    expect(output.text).toContain("corrupt: byte");
  });

  it("does nothing for an intact log", async () => {
    expect(await repair({ yes: true })).toBe(0);
    expect(output.lines).toEqual(["orders-0 is intact and in service: there is nothing to repair"]);
  });

  it("does nothing for an intact log of a killed node, even if some records are only in the journal", async () => {
    const wal = await data.openWal();
    const log = [...wal.partitions()][0]!;
    append(log, 10);
    await new Promise<void>((resolve) => log.truncateTo(11, () => resolve()));
    expect(await repair()).toBe(0);
    expect(output.lines).toEqual(["orders-0 is intact and in service: there is nothing to repair"]);
    await repair({ json: true });
    expect(JSON.parse(output.lines[1]!)).toMatchObject({ result: "sound", truncateOffset: 11, lostOffsets: 0 });
    expect(await served()).toBe("0..11");
  });

  it("prints one JSON object with --json", async () => {
    await repair({ json: true });
    await corrupt();
    await repair({ json: true });
    await repair({ json: true, yes: true });
    const log = { partition: "orders-0", logStartOffset: 0, logEndOffset: 10, isEndLost: false };
    expect(output.objects).toEqual([
      { ...log, result: "sound", truncateOffset: 10, lostOffsets: 0, lostBytes: 0 },
      { ...log, result: "wouldCut", truncateOffset: 3, lostOffsets: 7, lostBytes: expect.any(Number) },
      { ...log, result: "cut", truncateOffset: 3, lostOffsets: 7, lostBytes: expect.any(Number) },
    ]);
  });

  it("reports what would be lost and changes nothing without --yes", async () => {
    await corrupt();
    const before = readFileSync(join(data.path, "checkpoint"));
    expect(await repair()).toBe(0);
    expect(output.lines).toContain("  LOST: 7 offsets (3 to 9), 700 bytes, including 6 intact batches.");
    expect(output.lines.at(-1)).toBe("Dry run: nothing was changed. Add --yes to truncate the log.");
    expect(readFileSync(join(data.path, "checkpoint"))).toEqual(before);
    expect(existsSync(join(data.path, "damaged"))).toBe(false);
    expect(await served()).toBe("quarantined");
  });

  it("truncates the log and keeps the removed bytes, and the next start serves the rest", async () => {
    await corrupt();
    const lost = readFileSync(data.segment(0)).subarray(300);
    expect(await repair({ yes: true })).toBe(0);
    expect(output.lines.at(-1)).toBe("orders-0 now ends at offset 3 and returns to service at the next start.");
    const kept = join(data.path, "damaged/orders-0");
    expect(readdirSync(kept)).toEqual(["00000000000000000000.log.300", "00000000000000000007.log.0"]);
    expect(readFileSync(join(kept, "00000000000000000000.log.300"))).toEqual(lost);
    expect(readdirSync(join(data.path, "orders-0")).filter((name) => name.endsWith(".log"))).toHaveLength(1);
    expect(readFileSync(data.segment(0))).toHaveLength(300);
    expect(await served()).toBe("0..3");
    output.lines.length = 0;
    expect(await verify()).toBe(0);
    expect(await verifyJournal()).toBe(0);
  });

  it("keeps the removed bytes as a readable segment", async () => {
    await corrupt();
    await repair({ yes: true });
    const rescue = join(data.path, "../rescue");
    mkdirSync(rescue);
    const kept = readFileSync(join(data.path, "damaged/orders-0/00000000000000000000.log.300"));
    writeFileSync(join(rescue, "00000000000000000003.log"), kept);
    output.lines.length = 0;
    expect(await dumpLogs(rescue, {}, output)).toBe(1);
    const found = output.lines.map((line) => /^baseOffset: (\d+) .*isvalid: true/.exec(line)?.[1]).filter(Boolean);
    expect(found).toEqual(["4", "5", "6"]);
  });

  it("repairs corruption that no node has detected, and also drops records that are only in the journal", async () => {
    const wal = await data.openWal();
    append([...wal.partitions()][0]!, 10);
    await new Promise((resolve) => wal.checkpoint(resolve));
    append([...wal.partitions()][0]!, 11);
    await new Promise<void>((resolve) => [...wal.partitions()][0]!.truncateTo(12, () => resolve()));
    // Simulate a kill: nothing is closed.
    data.rot(data.segment(0), 350);
    expect(await repair({ yes: true })).toBe(0);
    expect(output.text).toContain("LOST: 9 offsets (3 to 11)");
    expect(await served()).toBe("0..3");
  });

  it("locks earlier releases out only if offsets are lost", async () => {
    const meta = () => readFileSync(join(data.path, "meta.properties"), "utf8");
    await corrupt();
    data.rot(data.segment(0), 350);
    await repair({ yes: true });
    expect(meta()).toContain("chronik.format.version=1");
    await repair({ to: 2, yes: true });
    expect(meta()).toContain("chronik.format.version=3");
    expect(output.text).toContain("Earlier versions reject this directory");
  });

  it("truncates further with --to", async () => {
    await corrupt();
    expect(await repair({ to: 2, yes: true })).toBe(0);
    expect(await served()).toBe("0..2");
  });

  it("lifts the quarantine of a log that is intact again", async () => {
    await corrupt();
    data.rot(data.segment(0), 350);
    expect(await repair({ yes: true })).toBe(0);
    expect(output.text).toContain("the quarantine would be lifted and nothing truncated");
    expect(await served()).toBe("0..10");
  });

  it("is rejected while a node is using the directory", async () => {
    await corrupt();
    const lock = await DirectoryLock.acquire(data.path);
    await expect(repair({ yes: true })).rejects.toThrow(
      /a running node or by another chronik command; stop the node, or wait/,
    );
    await lock.release();
    expect(await served()).toBe("quarantined");
  });

  it.each([
    ["checkpoint", () => join(data.path, "checkpoint")],
    ["journal", () => data.journal("journal")],
  ])("is rejected if the %s is corrupt", async (_, file) => {
    data.rot(file(), 60);
    rmSync(join(data.path, "checkpoint.copy"));
    await expect(repair({ yes: true })).rejects.toThrow(RepairRejectedError);
    await expect(repair({ yes: true })).rejects.toThrow(/First start the node or run chronik journal reset/);
  });

  it("rejects a path that is not a data directory, an unknown partition and a stray partition", async () => {
    const empty = mkdtempSync(join(tmpdir(), "chronik-empty-"));
    await expect(repairLog(empty, { partition: "orders-0" }, output)).rejects.toThrow(UsageError);
    rmSync(empty, { recursive: true });
    await expect(repair({ partition: "orders-1" })).rejects.toThrow(UsageError);
    mkdirSync(join(data.path, "stray-0"));
    writeFileSync(join(data.path, "stray-0", `${"0".repeat(20)}.log`), "");
    await expect(repair({ partition: "stray-0" })).rejects.toThrow(/belongs to no partition of this node/);
  });

  it("truncates a replica outside the ISR without --accept-loss", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3], fenced: [1] });
    await corrupt();
    expect(await repair({ yes: true })).toBe(0);
    expect(await served()).toBe("0..3");
  });

  it("does not endanger the other replicas without --accept-loss", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3] });
    await corrupt();
    await expect(repair({ yes: true })).rejects.toThrow(/node 1 may be in the ISR of orders-0/);
    expect(output.lines.at(-1)).toMatch(/^ {2}Nodes 2, 3 also have replicas.*was reset, may lack them too/);
    expect(await served()).toBe("quarantined");
    await repair({ acceptLoss: true });
    expect(output.lines.at(-1)).toBe("Dry run: nothing was changed. Add --yes to truncate the log.");
    expect(await repair({ yes: true, acceptLoss: true })).toBe(0);
    expect(await served()).toBe("0..3");
  });

  it("names the offsets of a corrupt batch that is not in the journal, and protects the other replicas", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3] });
    const wal = await data.openWal({ inPlace: true });
    const log = [...wal.partitions()][0]!;
    log.configure({ segmentBytesMax: 700 });
    // The journal has the first large batch, and only its segment has the second.
    for (const number of [10, 11]) {
      append(log, number, 200_000);
      await vi.waitFor(() => expect(log.durableEndOffset).toBe(number + 1), { timeout: 60_000 });
    }
    const crashed = join(data.path, "..", "crashed");
    cpSync(data.path, crashed, { recursive: true });
    await new Promise((resolve) => wal.close(resolve));
    rmSync(data.path, { recursive: true });
    renameSync(crashed, data.path);
    data.rot(data.segment(11), 1000);
    await expect(repair({ dropCorrupt: true })).rejects.toThrow(/nodes 2, 3 may have intact copies/);
    expect(output.text).toContain("LOST: 1 offset (11).");
    await repair({ json: true, acceptLoss: true });
    expect(output.text).toContain('"isEstimate":true');
    expect([await repair({ yes: true }), output.text]).toEqual([0, expect.stringContaining("is now quarantined")]);
    expect(output.text).toContain("LOST: 1 offset (11 to 11)");
    expect(await served()).toBe("quarantined");
    await expect(repair({ yes: true })).rejects.toThrow(/node 1 may be in the ISR of orders-0/);
    expect(output.text).not.toContain("intact now");
    expect(await repair({ yes: true, acceptLoss: true })).toBe(0);
    expect(await served()).toBe("0..11");
  });

  it("counts a lost end of the log as a loss, and does not endanger the other replicas", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3] });
    const error = new CorruptionError("partitionQuarantined", { file: data.segment(10), position: 0 }, "corrupt");
    await data.withWal((wal) => ([...wal.partitions()][0] as PartitionLog & { fail(cause: Error): void }).fail(error));
    await expect(repair({ dropCorrupt: true })).rejects.toThrow(/the end of orders-0 is missing or corrupt/);
    await expect(repair({ yes: true })).rejects.toThrow(/node 1 may be in the ISR of orders-0/);
    expect(output.text).toContain("LOST: all offsets from 10 on");
    expect(output.text).not.toContain("intact now");
    expect(await repair({ yes: true, acceptLoss: true })).toBe(0);
    expect(await served()).toBe("0..10");
  });

  it("quarantines undetected corruption, so that the next start hands the partition to other replicas", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3] });
    data.rot(data.segment(0), 350);
    expect(await repair()).toBe(0);
    expect(output.lines.at(-1)).toMatch(/^Dry run: nothing was changed. Add --yes to quarantine the log/);
    expect(await repair({ yes: true })).toBe(0);
    expect(output.lines.at(-1)).toMatch(/is now quarantined.*: start it while one of the nodes 2, 3 is running/);
    expect(await served()).toBe("quarantined");
  });

  it("explains why --to does not truncate an intact replica that may lead", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3] });
    await expect(repair({ yes: true, to: 1 })).rejects.toThrow(/may be in the ISR .* add --accept-loss/);
    data.rot(data.segment(0), 350);
    expect(await repair({ yes: true, to: 0 })).toBe(0);
    expect(await served()).toBe("quarantined");
  });

  it("explains the options if the only in-sync replica is corrupt", async () => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2], fenced: [2] });
    await corrupt();
    await expect(repair({ yes: true })).rejects.toThrow(
      /node 1 is the only member of the ISR .* partitions elect \S+ \d --unclean; .* --yes --accept-loss/,
    );
  });
});
