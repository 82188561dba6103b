import { Worker } from "node:worker_threads";
import { gzipSync } from "node:zlib";
import type { RecordsReader } from "@chronik/broker";
import { nodeDecompression } from "@chronik/common/compression";
import { encodeBatch, type RecordRules, type RecordsReport, readBatchHeader } from "@chronik/kafka-protocol";
import { afterEach, describe, expect, it } from "vitest";
import { recordsThreads } from "./threads.ts";

const ANY: RecordRules = { timestampMin: -Infinity, timestampMax: Infinity, keysNeeded: false };
const threads: Worker[] = [];
const warnings: string[] = [];
const ignore = () => {};
const logger = { debug: ignore, info: ignore, warn: (message: string) => warnings.push(message), error: ignore };

afterEach(async () => {
  await Promise.all(threads.splice(0).map((thread) => thread.terminate()));
  // The pool reports each terminated thread, so clear the warnings last.
  warnings.length = 0;
});

/** Reads a one-record batch that is part of a larger buffer, as in a request. */
function read(reader: RecordsReader, timestamp: number, break_ = false, valueBytes = 1000): Promise<RecordsReport> {
  const gzip = {
    codec: "gzip",
    with: { ...nodeDecompression, compress: (_: string, plain: Uint8Array) => gzipSync(plain) },
  };
  const batch = encodeBatch({
    records: [{ timestamp, key: null, value: new Uint8Array(valueBytes) }],
    compression: gzip as never,
  });
  if (break_) batch.fill(9, 70, 80);
  const request = new Uint8Array(batch.length + 20);
  request.set(batch, 10);
  const header = readBatchHeader(batch);
  if (!header.ok) throw new Error(header.problem);
  return new Promise((done) => reader.read(request.subarray(10, 10 + batch.length), header.header, ANY, done));
}

const BYTES_MAX = 21_000_000;

describe("recordsThreads", () => {
  it("validates batches on a thread, and huge ones on another", async () => {
    const start = () => {
      // Run the worker from source, without a build.
      const load = `import(${JSON.stringify(new URL("./records-worker.ts", import.meta.url).href)})`;
      const thread = new Worker(load, { eval: true, execArgv: ["--conditions=source"] });
      threads.push(thread);
      return thread;
    };
    const reader = recordsThreads({ logger, start }, BYTES_MAX);
    const reports = await Promise.all([read(reader, 1), read(reader, 2), read(reader, 3, true)]);
    expect(reports).toMatchObject([{ ok: true, maxTimestamp: 1 }, { ok: true, maxTimestamp: 2 }, { kind: "broken" }]);
    expect(threads).toHaveLength(1);
    // A huge batch moves to a thread of its own, so the one behind it does not wait.
    const order: number[] = [];
    const reads = [read(reader, 4, false, 20_000_000), read(reader, 5)];
    for (const each of reads) void each.then((report) => order.push(report.ok ? report.maxTimestamp : -1));
    await Promise.all(reads);
    expect([order, threads.length]).toEqual([[5, 4], 2]);
    expect(await read(reader, 6, false, BYTES_MAX)).toMatchObject({ kind: "tooLarge" });
    expect(warnings).toEqual([]);
  }, 30_000);

  it("falls back to the main thread with a warning if the workers fail", async () => {
    const start = () => {
      const thread = new Worker("throw new Error('no thread here')", { eval: true });
      threads.push(thread);
      return thread;
    };
    const reader = recordsThreads({ logger, start }, BYTES_MAX);
    expect(await Promise.all([read(reader, 1), read(reader, 2)])).toMatchObject([{ ok: true }, { ok: true }]);
    expect(await read(reader, 3)).toEqual({ ok: true, maxTimestamp: 3 });
    expect(warnings.length).toBeGreaterThan(0);
  });
});
