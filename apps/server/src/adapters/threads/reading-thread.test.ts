import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { encodeBatch } from "@chronik/kafka-protocol";
import type { DiskFile, VerifiedRead, VerifyingReader } from "@chronik/wal";
import { nodeDisk } from "@chronik/wal/node";
import { expect, it, onTestFinished } from "vitest";
import { readingThread } from "./reading-thread.ts";

const BATCH = encodeBatch({ records: [{ timestamp: 1, key: null, value: new Uint8Array(100_000).fill(3) }] });
const CORRUPT = BATCH.with(5000, 4);
const CONTENTS = Buffer.concat([BATCH, BATCH, CORRUPT, BATCH]);
/** Runs the worker from source, without a build. */
const FROM_SOURCE = `import(${JSON.stringify(new URL("./reading-worker.ts", import.meta.url).href)})`;

/** Returns a reader whose thread has sent its first message or has failed. */
async function started(code: string) {
  const directory = mkdtempSync(join(tmpdir(), "chronik-reading-"));
  writeFileSync(join(directory, "segment"), CONTENTS);
  const file = nodeDisk.open(join(directory, "segment"), "read");
  const warnings: string[] = [];
  const ignore = () => {};
  const logger = { debug: ignore, info: ignore, warn: (message: string) => warnings.push(message), error: ignore };
  const thread = new Worker(code, { eval: true, execArgv: ["--conditions=source"] });
  const reader = readingThread({ logger, start: () => thread });
  onTestFinished(async () => {
    await reader.close();
    file.close();
    rmSync(directory, { recursive: true });
  });
  expect(reader.read(file, 0, BATCH.length, ignore)).toBe(false);
  await Promise.allSettled([once(thread, "message")]);
  return { reader, file, warnings };
}

function read(reader: VerifyingReader, file: DiskFile, position: number, sizeBytes: number) {
  return new Promise<VerifiedRead | null | "declined">((done) => {
    if (!reader.read(file, position, sizeBytes, done)) done("declined");
  });
}

it("verifies up to the first corrupt or incomplete batch, also if the file is closed meanwhile", async () => {
  const { reader, file, warnings } = await started(FROM_SOURCE);
  const reads = [
    read(reader, file, 0, CONTENTS.length),
    read(reader, file, 0, 2 * BATCH.length - 1),
    read(reader, file, 2 * BATCH.length, 2 * BATCH.length),
    read(reader, file, BATCH.length, CONTENTS.length),
    read(reader, file, 0, BATCH.length),
  ];
  file.close();
  const results = await Promise.all(reads);
  const sizes = results.map((result) => (result === "declined" ? result : (result?.verifiedBytes ?? null)));
  expect(sizes).toEqual([2 * BATCH.length, BATCH.length, 0, null, "declined"]);
  expect(CONTENTS.equals((results[0] as VerifiedRead).bytes)).toBe(true);
  expect(warnings).toEqual([]);
}, 30_000);

it.for(["throw new Error()", "process.exit()"])("completes reads, and declines later ones, after %s", async (end) => {
  const { reader, file, warnings } = await started(`
    const { parentPort } = require("node:worker_threads");
    parentPort.on("message", () => { ${end} }).postMessage("ready");`);
  expect(await Promise.all([read(reader, file, 0, 10), read(reader, file, 0, 10)])).toEqual([null, null]);
  expect(await read(reader, file, 0, 10)).toBe("declined");
  expect(warnings).toHaveLength(1);
});

it("declines reads if the thread cannot start", async () => {
  const { reader, file, warnings } = await started("throw new Error('no thread here')");
  expect(await read(reader, file, 0, 10)).toBe("declined");
  expect(warnings).toHaveLength(1);
});
