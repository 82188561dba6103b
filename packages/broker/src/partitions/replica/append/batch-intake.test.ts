import { encodeBatch, type RecordRules, type RecordsReport } from "@chronik/kafka-protocol";
import type { AppendAhead } from "@chronik/wal";
import { describe, expect, it } from "vitest";
import type { RecordsReader } from "../../../ports.ts";
import { decompression, gzip } from "../../../testing/gzip-codec.ts";
import { ManualTurns } from "../../../testing/turns.ts";
import type { Partition } from "../partition.ts";
import { BatchIntake } from "./batch-intake.ts";
import { type FramedBatch, frameProducedBatch } from "./produced-batch.ts";

const clock = { monotonicMs: () => 0, nowMs: () => 0 };
const ANY: RecordRules = { timestampMin: -Infinity, timestampMax: Infinity, keysNeeded: false };
const rules = { bytesMax: 1e9, segmentBytesMax: 1e9, zstd: true, logAppendTime: false };

/** A batch of one record, with compressible or incompressible bytes. */
function batch(valueBytes: number, { compressed = false, repeats = false } = {}): FramedBatch {
  let state = 1;
  const value = Uint8Array.from({ length: valueBytes }, () => {
    state = (state * 48_271) % 2_147_483_647;
    return repeats ? 7 : state;
  });
  const bytes = encodeBatch({
    records: [{ timestamp: 1, key: null, value }],
    ...(compressed && { compression: gzip }),
  });
  const framed = frameProducedBatch(bytes, rules);
  if (framed.kind === "refused") throw new Error(framed.message ?? "");
  return framed;
}

function partition(ahead?: AppendAhead): Partition {
  return { config: { maxMessageBytes: 1e9 }, replica: { log: { ahead } } } as unknown as Partition;
}

/** An intake whose worker thread responds on demand, and the names of the completed batches. */
function rig() {
  const calls: ((report: RecordsReport) => void)[] = [];
  const recordsReader: RecordsReader = { read: (_batch, _header, _rules, done) => calls.push(done) };
  const turns = new ManualTurns();
  const intake = new BatchIntake({ decompression, recordsReader, clock, timers: turns });
  const completed: string[] = [];
  const partitions = [partition(), partition()];
  const take = (name: string, partition: 0 | 1, framed: FramedBatch) =>
    intake.read(partitions[partition]!, framed, ANY, (report) => completed.push(`${name} ${report.ok}`));
  return { calls, gone: completed, take, turns, intake };
}

describe("BatchIntake", () => {
  it("reads uncompressed and small compressed batches synchronously", () => {
    const { gone: completed, take, calls } = rig();
    take("plain", 0, batch(100_000));
    take("small", 0, batch(1000, { compressed: true }));
    expect([completed, calls.length]).toEqual([["plain true", "small true"], 0]);
  });

  it("offloads large compressed batches and keeps their order", () => {
    const { gone: completed, take, calls } = rig();
    take("large", 0, batch(70_000, { compressed: true }));
    take("holds much", 0, batch(200_000, { compressed: true, repeats: true }));
    take("plain", 0, batch(10));
    take("of another partition", 1, batch(10));
    expect([completed, calls.length]).toEqual([["of another partition true"], 2]);
    calls[1]!({ ok: true, maxTimestamp: 1 });
    expect(completed).toHaveLength(1);
    calls[0]!({ ok: false, kind: "broken", index: 0, message: "" });
    expect(completed.slice(1)).toEqual(["large false", "holds much true", "plain true"]);
    take("later", 0, batch(10));
    expect(completed.at(-1)).toBe("later true");
  });

  it("reads the first medium compressed batches of each turn synchronously, and offloads the others", () => {
    const { gone: completed, take, calls, turns } = rig();
    const medium = batch(20_000, { compressed: true });
    for (let count = 0; count < 16; count++) take("medium", 0, medium);
    expect([completed.length, calls.length]).toEqual([14, 2]);
    turns.next();
    take("next turn", 1, medium);
    expect([completed.at(-1), calls.length]).toEqual(["next turn true", 2]);
  });

  it("offloads small compressed batches if a turn has very many", () => {
    const { gone: completed, take, calls } = rig();
    const small = batch(1000, { compressed: true, repeats: true });
    for (let count = 0; count < 300; count++) take("small", 0, small);
    expect([completed.length, calls.length]).toEqual([256, 44]);
  });

  it("reads very many records over several event loop turns, and keeps the order", () => {
    const { gone: completed, take, turns } = rig();
    const records = Array.from({ length: 250_000 }, () => ({ timestamp: 1, key: null, value: null }));
    const many = frameProducedBatch(encodeBatch({ records }), rules) as FramedBatch;
    take("many", 0, many);
    take("behind it", 0, batch(10));
    take("many of another", 1, many);
    expect(completed).toEqual([]);
    const completedAfter: number[] = [];
    while (turns.next()) {
      completedAfter.push(completed.length);
    }
    expect(completed).toEqual(["many true", "behind it true", "many of another true"]);
    expect(completedAfter.indexOf(2)).toBe(4);
    expect(completedAfter.indexOf(3)).toBe(9);
    take("later", 0, batch(10));
    expect(completed.at(-1)).toBe("later true");
  });

  it("verifies and writes ahead large batches one at a time, and keeps the order", () => {
    const { intake } = rig();
    const steps: string[] = [];
    const ends: (() => void)[] = [];
    const large = partition({
      isWorthwhile: (sizeBytes) => sizeBytes > 1000,
      verify: (bytes, done) => ends.push(() => done(bytes.length < 6000)),
      write: (_batch, done) => ends.push(done),
    });
    const arrive = (name: string, { bytes }: FramedBatch) => {
      if (!intake.awaitsVerification(large, bytes)) return steps.push(`${name} at once`);
      return intake.verify(large, bytes, (isIntact) => steps.push(`${name} ${isIntact}`));
    };
    const end = () => {
      ends.shift()!();
      return steps.splice(0);
    };
    arrive("small", batch(10));
    for (const [name, size] of Object.entries({ large: 5000, behind: 10, damaged: 7000 })) arrive(name, batch(size));
    expect(steps.splice(0)).toEqual(["small at once"]);
    expect([end(), end()]).toEqual([["large true", "behind undefined"], ["damaged false"]]);
    for (const [name, size] of Object.entries({ first: 5000, second: 5000, third: 10 })) {
      intake.read(large, batch(size), ANY, (report) => steps.push(`${name} ${report.ok}`));
    }
    expect([steps.splice(0), end(), end()]).toEqual([[], ["first true"], ["second true", "third true"]]);
    intake.read(large, batch(10), ANY, () => steps.push("later"));
    expect([steps, ends]).toEqual([["later"], []]);
  });

  it("trusts a summary that satisfies the rules, and reads the records otherwise", () => {
    const { intake, calls } = rig();
    const reports: unknown[] = [];
    const summary = { minTimestamp: 1, maxTimestamp: 1, hasAllKeys: false };
    const large = { ...batch(70_000, { compressed: true }), summary };
    intake.read(partition(), large, ANY, (report) => reports.push(report));
    expect([reports, calls.length]).toEqual([[{ ok: true, maxTimestamp: 1 }], 0]);
    intake.read(partition(), large, { ...ANY, keysNeeded: true }, (report) => reports.push(report));
    expect([reports.length, calls.length]).toEqual([1, 1]);
  });

  it("works without a worker thread", () => {
    const reports: unknown[] = [];
    const large = batch(20_000, { compressed: true });
    new BatchIntake({ decompression, clock, timers: new ManualTurns() }).read(partition(), large, ANY, (report) =>
      reports.push(report),
    );
    expect(reports).toEqual([{ ok: true, maxTimestamp: 1 }]);
  });
});
