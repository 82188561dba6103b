import { Worker } from "node:worker_threads";
import type { BatchJob, BatchJobResult, BatchJobRunner } from "@chronik/broker";
import { decodeRecords, encodeBatch } from "@chronik/kafka-protocol";
import { afterEach, describe, expect, it } from "vitest";
import { compactionCodecs } from "./jobs.ts";
import { compactionThread } from "./threads.ts";

const threads: Worker[] = [];
const warnings: string[] = [];
const ignore = () => {};
const logger = { debug: ignore, info: ignore, warn: (message: string) => warnings.push(message), error: ignore };

afterEach(async () => {
  await Promise.all(threads.splice(0).map((thread) => thread.terminate()));
  // The pool reports each terminated thread, so clear the warnings last.
  warnings.length = 0;
});

function started(code: string): () => Worker {
  return () => {
    const thread = new Worker(code, { eval: true, execArgv: ["--conditions=source"] });
    threads.push(thread);
    return thread;
  };
}

const run = (thread: BatchJobRunner, job: BatchJob) => new Promise<BatchJobResult>((done) => thread.run(job, done));

const batch = encodeBatch({
  records: [..."abca"].map((key) => ({ timestamp: 1, key: Buffer.from(key), value: new Uint8Array(2000) })),
  compression: { codec: "gzip", with: compactionCodecs },
});
const keys = {
  hashKey: [1, 2, 3, 4],
  words: new Int32Array(new SharedArrayBuffer(64 * 16)),
  offsets: new Float64Array(new SharedArrayBuffer(64 * 8)),
  size: 0,
} as const;

const LONG = { tags: "long" };

describe("compactionThread", () => {
  it("collects the keys of a batch in shared memory and compacts by them", LONG, async () => {
    // Run the worker from source, without a build.
    const load = `import(${JSON.stringify(new URL("./compaction-worker.ts", import.meta.url).href)})`;
    const thread = compactionThread({ logger, start: started(load) });
    expect(await run(thread, { batch, keys, rules: null })).toEqual({ keyCount: 3, readable: true, cleaned: "same" });
    const times = { nowMs: 5, stampMs: 5, deleteRetentionMs: 5, tombstonesMayGo: true };
    const { cleaned } = await run(thread, { batch, keys, rules: { endOffset: 4, needsHeader: false, ...times } });
    const left = decodeRecords(cleaned as Uint8Array, 0, { compression: compactionCodecs });
    expect(left.map(({ key, offset }) => `${Buffer.from(key!)}${offset}`)).toEqual(["b1", "c2", "a3"]);
    expect(threads).toHaveLength(1);
  });

  it("keeps a batch that crashes the thread, and starts a new thread for the next one", async () => {
    const thread = compactionThread({ logger, start: started("throw new Error('no memory')") });
    for (let count = 1; count <= 2; count++) {
      expect(await run(thread, { batch, keys, rules: null })).toMatchObject({ readable: false, cleaned: "same" });
      expect([threads.length, warnings.length]).toEqual([count, count]);
    }
  });
});
