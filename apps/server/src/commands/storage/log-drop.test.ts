/** @module-tag long */

import { cpSync, readdirSync, readFileSync, renameSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readLostMarkers } from "@chronik/broker/internal";
import { AdoptedProducers } from "@chronik/broker/recovery";
import { encodeBatch, encodeEndTxnMarker, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import type { PartitionLog } from "@chronik/wal";
import { dropNotes, truncatedLogs } from "@chronik/wal/internal";
import { nodeDisk } from "@chronik/wal/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { RecordedOutput, StorageDirectory } from "../../../test/storage-directory.ts";
import { type LogRepairFlags, repairLog } from "./log-repair.ts";
import { verifyLogs } from "./log-verify.ts";

let data: StorageDirectory;
let output: RecordedOutput;
beforeEach(async () => {
  data = await StorageDirectory.make();
  output = new RecordedOutput();
});
afterEach(() => data.remove());

const drop = (flags: Partial<LogRepairFlags> = {}) => {
  return repairLog(data.path, { partition: "orders-0", dropCorrupt: true, ...flags }, output);
};

async function batches(): Promise<Uint8Array[]> {
  const found: Uint8Array[] = [];
  await data.withWal((wal) => {
    const log = [...wal.partitions()][0]!;
    for (let offset = log.logStartOffset; offset < log.logEndOffset;) {
      const bytes = log.read({ offset, bytesMax: 1 });
      const { baseOffset, lastOffsetDelta } = headerOf(bytes);
      found.push(bytes);
      offset = baseOffset + lastOffsetDelta + 1;
    }
  });
  expect(await verifyLogs(data.path, {}, new RecordedOutput(), () => Promise.resolve())).toBe(0);
  return found;
}

const headerOf = (bytes: Uint8Array) => [...readBatches(bytes)][0]!.header;
const served = async () =>
  (await batches()).map(headerOf).flatMap(({ baseOffset, recordsCount }) => (recordsCount > 0 ? [baseOffset] : []));

describe("log repair --drop-corrupt", () => {
  it("names the lost offsets, and changes nothing without --yes", async () => {
    data.rot(data.segment(0), 350);
    const before = readFileSync(data.segment(0));
    expect(await drop()).toBe(0);
    expect(output.lines).toEqual([
      "orders-0: offsets 0 to 9",
      `  corrupt: ${data.segment(0)}, bytes 300 to 399`,
      "  LOST: 1 offset (3). All other records keep their offsets.",
      "Dry run: nothing was changed. Add --yes to drop the corrupt batches.",
    ]);
    expect(readFileSync(data.segment(0))).toEqual(before);
  });

  it.each([true, false])("writes out the lost offsets before it changes a file (dropping: %s)", async (dropCorrupt) => {
    data.rot(data.segment(0), 350);
    const before = readFileSync(data.segment(0));
    const flushes: unknown[] = [];
    const flush = () => flushes.push([output.text.includes("LOST"), readFileSync(data.segment(0)).equals(before)]);
    Object.assign(output, { flush });
    expect(
      await repairLog(data.path, { partition: "orders-0", yes: true, ...(dropCorrupt && { dropCorrupt }) }, output),
    ).toBe(0);
    expect(flushes[0]).toEqual([true, true]);
  });

  it("notes the lost offsets, but not as a truncation, after which a backup would replace its intact copy", async () => {
    data.rot(data.segment(0), 350);
    await drop({ yes: true });
    const notes = dropNotes(nodeDisk, data.path).map(({ name, path }) => [name, readFileSync(path, "utf8")]);
    expect([notes, truncatedLogs(nodeDisk, data.path)]).toEqual([[["orders-0", "3..3\n"]], []]);
  });

  it("fails and changes nothing if its output is closed", async () => {
    data.rot(data.segment(0), 350);
    const before = readFileSync(data.segment(0));
    const flush = () => {
      throw Object.assign(new Error("the output was closed"), { name: "OutputClosed" });
    };
    Object.assign(output, { flush });
    await expect(drop({ yes: true })).rejects.toThrow("the log was not repaired, because the output was closed");
    expect(readFileSync(data.segment(0))).toEqual(before);
  });

  it.each([
    ["base offset", 7],
    ["length", 11],
    ["leader epoch", 15],
    ["magic byte", 16],
    ["offset delta", 26],
    ["records", 90],
  ])("drops only the batches whose %s is corrupt, and keeps their bytes", async (_, at) => {
    for (const position of [0, 300]) data.rot(data.segment(0), position + at);
    data.rot(data.segment(7), 200 + at);
    await data.withWal((wal) => expect(() => [...wal.partitions()][0]!.read({ offset: 0, bytesMax: 1 })).toThrow());
    expect(await drop({ yes: true, json: true })).toBe(0);
    const lost = [0, 3, 9].map((offset) => ({ firstOffset: offset, lastOffset: offset }));
    expect(output.objects).toMatchObject([{ result: "dropped", lost, lostOffsets: 3, logEndOffset: 10 }]);
    expect(await served()).toEqual([1, 2, 4, 5, 6, 7, 8]);
    const kept = join(data.path, "damaged", "orders-0");
    expect(readdirSync(kept).map((name) => statSync(join(kept, name)).size)).toEqual([
      100,
      100,
      100,
      "0..0\n3..3\n9..9\n".length,
    ]);
  });

  it.each([
    ["missing", (file: string) => rmSync(file), [7, 8, 9]],
    ["short", (file: string) => truncateSync(file, 450), [0, 1, 2, 3, 7, 8, 9]],
  ])("keeps the records after a %s segment", async (_, damage, offsets) => {
    damage(data.segment(0));
    await data.withWal(() => {});
    expect(await drop({ yes: true })).toBe(0);
    expect(await served()).toEqual(offsets);
  });

  it.each([{ dropCorrupt: true }, {}] as const)("repairs a log whose directory was deleted, with %j", async (flags) => {
    rmSync(join(data.path, "orders-0"), { recursive: true });
    expect(await repairLog(data.path, { partition: "orders-0", yes: true, ...flags }, output)).toBe(0);
    expect(await served()).toEqual([]);
  });

  it.each([0, 7])("completes after an interruption between segment %i and the checkpoint", async (base) => {
    // The repair writes the journal again only after the checkpoint.
    const unreached = ["checkpoint", "journal", "journal.durable"].map((name) => join(data.path, name));
    data.rot(data.segment(base), 150);
    for (const path of unreached) cpSync(path, `${path}.old`, { recursive: true });
    await drop({ yes: true });
    for (const path of unreached) {
      rmSync(path, { recursive: true });
      renameSync(`${path}.old`, path);
    }
    await data.withWal((wal) => expect([...wal.partitions()][0]!.state).toBe("quarantined"));
    expect(await drop({ yes: true })).toBe(0);
    expect(await served()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9].filter((offset) => offset !== base + 1));
  });

  it.each([[[]], [[2, 3]]])("requires --accept-loss if there are other replicas, with %j fenced", async (fenced) => {
    data.remove();
    data = await StorageDirectory.make({ replicas: [1, 2, 3], fenced });
    data.rot(data.segment(0), 350);
    await expect(drop({ yes: true })).rejects.toThrow(/nodes 2, 3 may have intact copies/);
    expect(await drop({ yes: true, acceptLoss: true })).toBe(0);
    expect(await served()).not.toContain(3);
  });

  it("does nothing for an intact log, and rejects --to in it", async () => {
    expect([await drop({ yes: true }), output.text]).toEqual([0, expect.stringMatching(/nothing to repair/)]);
    await expect(drop({ to: 3 })).rejects.toThrow(/corruption starts \(there is none\)/);
  });
});

describe("log repair with transactions", () => {
  /** One producer's data batches, commits and aborts, from offset 10 on. */
  const HISTORY = "dcdadcddad";

  function appendHistory(log: PartitionLog, emptied: number[]): void {
    log.configure({ segmentBytesMax: 10_000, segmentAgeMsMax: Number.MAX_SAFE_INTEGER });
    for (const step of HISTORY) {
      const baseOffset = log.logEndOffset;
      const timestamp = 1_700_000_000_100;
      const producer = { baseOffset, partitionLeaderEpoch: 0, producerId: 7, producerEpoch: 0 };
      const records = emptied.includes(baseOffset) ? [] : [{ timestamp, key: null, value: new Uint8Array(30) }];
      const bytes =
        step === "d"
          ? encodeBatch({ ...producer, baseSequence: baseOffset, transactional: true, lastOffsetDelta: 0, records })
          : encodeEndTxnMarker({
              ...producer,
              timestamp,
              coordinatorEpoch: 0,
              result: step === "c" ? "commit" : "abort",
            });
      log.appendAsLeader(
        [{ bytes, baseOffset, lastOffset: baseOffset, leaderEpoch: 0, maxTimestamp: headerOf(bytes).maxTimestamp }],
        () => {},
      );
    }
  }

  /** Corrupts these offsets. */
  async function setup(offsets: number[], { hasSnapshot = true, emptied = [] as number[] } = {}): Promise<void> {
    await data.withWal((wal) => appendHistory([...wal.partitions()][0]!, emptied));
    const producers = new AdoptedProducers();
    for (const bytes of await batches()) producers.add(headerOf(bytes), bytes);
    const { bytes } = producers.snapshot({ logStartOffset: 0, logEndOffset: 20 });
    if (hasSnapshot) writeFileSync(data.segment(20).replace(/log$/, "snapshot"), bytes);
    for (const { header, position } of [...readBatches(readFileSync(data.segment(7)))]) {
      if (offsets.includes(header.baseOffset)) data.rot(data.segment(7), position + 70);
    }
  }

  /** What a replica that replays the log concludes for each data batch: committed, aborted, open, or lost. */
  async function outcomes(): Promise<string> {
    let result = "";
    for (const bytes of (await batches()).slice(10)) {
      const { attributes, recordsCount } = headerOf(bytes);
      if (isControlBatch(attributes)) result = result.replaceAll("o", bytes[69] === 1 ? "c" : "a");
      else if (recordsCount > 0) result += "o";
    }
    return result;
  }

  it.each([
    [[11], "cacaao"],
    [[13], "cacaao"],
    [[18], "cacaao"],
    [[11, 13, 15], "cacaao"],
    [[11, 12], "ccaao"],
    [[11, 12, 13, 14], "caao"],
    [[16], "cacao"],
  ])("changes the result of no transaction if it drops %j", async (offsets, expected) => {
    await setup(offsets);
    expect(await drop({ yes: true })).toBe(0);
    expect(await outcomes()).toBe(expected);
  });

  it.each([[[12, 13]], [[11, 12, 13]], [[12, 13, 14]]])(
    "restores the abort marker of a transaction that is dropped entirely with %j",
    async (offsets) => {
      await setup(offsets);
      expect(await drop({ yes: true, json: true })).toBe(0);
      // The snapshot still lists the transaction, so a consumer skips the producer's records until that marker.
      const restoredMarkers = expect.arrayContaining([{ offset: 13, producerId: 7, result: "abort" }]);
      expect(output.objects).toMatchObject([{ restoredMarkers }]);
      expect(await outcomes()).toBe(offsets.includes(14) ? "caao" : "ccaao");
    },
  );

  const truncate = (flags = {}) => repairLog(data.path, { partition: "orders-0", yes: true, ...flags }, output);
  const saved = () => readLostMarkers(nodeDisk, data.path).map(({ offset, result }) => `${offset} ${result}`);

  it.each([
    [[11], true, ["10 commit"]],
    [[13], true, ["12 abort"]],
    [[17], true, ["16 abort"]],
    [[17], false, ["16 abort"]],
    [[14], true, []],
  ])("saves the results that a truncation at %j removes (snapshot: %s)", async (offsets, hasSnapshot, expected) => {
    await setup(offsets, { hasSnapshot });
    expect([await truncate(), saved()]).toEqual([0, expected]);
  });

  it.each([
    [[16], 17, ["16 abort"]],
    [[16], 18, ["17 abort"]],
    [[16, 17], 18, ["16 abort"]],
  ])("saves the result although compaction has emptied %j (truncating at %i)", async (emptied, to, expected) => {
    await setup([], { emptied });
    expect([await truncate({ to }), saved()]).toEqual([0, expected]);
  });

  it("detects any flipped bit in the saved results", async () => {
    await setup([17]);
    await truncate();
    const path = join(data.path, "lost-markers");
    const bytes = readFileSync(path);
    for (const at of bytes.keys()) {
      writeFileSync(path, bytes.with(at, bytes[at]! ^ 1));
      expect(saved).toThrow("lost-markers is corrupt");
    }
  });

  it("keeps a saved result through a second truncation", async () => {
    await setup([]);
    await truncate({ to: 18 });
    output.lines.length = 0;
    await truncate({ to: 17 });
    expect([saved(), output.text]).toEqual([["16 abort"], expect.stringContaining("loses its abort marker")]);
  });

  it("does not take a later marker for one that is corrupt", async () => {
    await setup([13], { hasSnapshot: false });
    await truncate();
    expect([saved(), output.text]).toEqual([
      [],
      expect.stringContaining("producer 7 at offset 12 may lose its marker"),
    ]);
  });

  it("rejects a drop that may include a marker whose result is unknown", async () => {
    await setup([13], { hasSnapshot: false });
    await expect(drop({ yes: true })).rejects.toThrow(/marker of producer 7/);
  });

  it("drops the corrupt batches before an undecided marker, and truncates only there", async () => {
    await setup([8, 13, 15], { hasSnapshot: false });
    data.rot(data.segment(0), 350);
    const advice = /loses 9 offsets in all, run chronik log repair .* --drop-corrupt --to 13$/;
    await expect(drop({ yes: true })).rejects.toThrow(advice);
    await expect(drop({ yes: true, to: 15 })).rejects.toThrow(advice);
    await expect(drop({ yes: true, to: 12 })).rejects.toThrow("(3, 8, 13, 15)");
    expect([await drop({ to: 13 }), output.text]).toEqual([0, expect.stringContaining("could deliver aborted")]);
    expect(await drop({ yes: true, to: 13 })).toBe(0);
    expect(output.text).toContain("LOST: 9 offsets (3, 8, 13 to 19)");
    expect(output.text).toContain("producer 7 at offset 12 may lose its marker");
    expect(await served()).toEqual([0, 1, 2, 4, 5, 6, 7, 9, 10, 11, 12]);
  });

  /** Appends batches of two records after an open transaction, and returns a function that corrupts one. */
  async function appendToOpenTransaction(offsets: number[]) {
    await setup([], { hasSnapshot: false });
    const position = statSync(data.segment(7)).size;
    const record = { timestamp: 1, key: null, value: new Uint8Array(30) };
    const batches = offsets.map((baseOffset) => {
      const bytes = encodeBatch({ baseOffset, partitionLeaderEpoch: 0, records: [record, record] });
      return { bytes, baseOffset, lastOffset: baseOffset + 1, leaderEpoch: 0, maxTimestamp: 1 };
    });
    await data.withWal((wal) => {
      const log = [...wal.partitions()][0]!;
      log.configure({ segmentBytesMax: Number.MAX_SAFE_INTEGER, segmentAgeMsMax: Number.MAX_SAFE_INTEGER });
      log.appendAsLeader(batches, () => {});
    });
    return (index: number, at: number) => data.rot(data.segment(7), position + index * batches[0]!.bytes.length + at);
  }

  it.each([[[20]], [[20, 22]]])(
    "drops the batches %j in an open transaction if their headers match the gap",
    async (offsets) => {
      const corrupt = await appendToOpenTransaction(offsets);
      for (const index of offsets.keys()) corrupt(index, 70);
      expect([await drop({ yes: true }), output.text]).toEqual([
        0,
        expect.stringContaining(`(20 to ${offsets.at(-1)! + 1})`),
      ]);
    },
  );

  it.each([0, 7, 8, 11, 15, 16, 23, 26])(
    "drops a batch in an open transaction whose header byte %i is corrupt",
    async (at) => {
      (await appendToOpenTransaction([20, 22]))(0, at);
      expect([await drop({ yes: true }), output.text]).toEqual([0, expect.stringContaining("(20 to 21)")]);
      expect((await served()).at(-1)).toBe(22);
    },
  );

  it("does not take two corrupt batches in an open transaction for one", async () => {
    const corrupt = await appendToOpenTransaction([20, 22, 24]);
    corrupt(0, 11);
    corrupt(1, 70);
    await expect(drop({ yes: true })).rejects.toThrow("may include a transaction marker");
  });
});
