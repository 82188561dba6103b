/** @module-tag long */

import { Worker } from "node:worker_threads";
import type { BatchRecompressor, CompressionTarget } from "@chronik/broker";
import { nodeDecompression } from "@chronik/common/compression";
import { decodeRecords, encodeBatch } from "@chronik/kafka-protocol";
import { afterEach, describe, expect, it } from "vitest";
import { recompressionThread } from "./threads.ts";

const threads: Worker[] = [];
const warnings: string[] = [];
const ignore = () => {};
const logger = { debug: ignore, info: ignore, warn: (message: string) => warnings.push(message), error: ignore };

const records = [1, 2, 3].map((timestamp) => ({ timestamp, key: null, value: new Uint8Array(5000).fill(timestamp) }));
const batch = encodeBatch({ records });
const CODECS = ["zstd", "gzip", "snappy", "lz4", "none"] as const;

afterEach(async () => {
  await Promise.all(threads.splice(0).map((thread) => thread.terminate()));
  // Each terminated thread is reported, so clear the warnings last.
  warnings.length = 0;
});

function recompress(thread: BatchRecompressor, codec: CompressionTarget["codec"], bytes = batch) {
  return new Promise<Uint8Array | null>((done) => thread.recompress(bytes, { codec, level: 3 }, done));
}

async function expectAll(thread: BatchRecompressor): Promise<void> {
  const made = await Promise.all(CODECS.map((codec) => recompress(thread, codec)));
  for (const [index, bytes] of made.entries()) {
    expect(bytes![22]).toBe([4, 1, 2, 3, 0][index]);
    if (CODECS[index] !== "none") expect(bytes!.length).toBeLessThan(batch.length / 10);
    expect(decodeRecords(bytes!, 0, { compression: nodeDecompression })).toEqual(decodeRecords(batch));
  }
  const broken = new Uint8Array(made[1]!).fill(9, 70);
  expect(await recompress(thread, "zstd", broken)).toBeNull();
}

describe("recompressionThread", () => {
  it("compresses with every codec on a thread", async () => {
    const start = () => {
      // Run the worker from source, without a build.
      const load = `import(${JSON.stringify(new URL("./recompression-worker.ts", import.meta.url).href)})`;
      const thread = new Worker(load, { eval: true, execArgv: ["--conditions=source"] });
      threads.push(thread);
      return thread;
    };
    await expectAll(recompressionThread({ logger, start }));
    expect(warnings).toEqual([]);
  });

  it("falls back to the main thread with a warning if the worker fails", async () => {
    const start = () => {
      const thread = new Worker("throw new Error('no thread here')", { eval: true });
      threads.push(thread);
      return thread;
    };
    await expectAll(recompressionThread({ logger, start }));
    expect(warnings).toEqual(["the recompression thread failed; the main thread recompresses batches instead"]);
  });
});
