// The worker of `readingThread`. Reads parts of segments through the main thread's descriptors, and verifies them.
import { readSync } from "node:fs";
import { parentPort } from "node:worker_threads";
import { kafkaBatchFraming } from "@chronik/broker";
import { verifyRead } from "@chronik/wal/internal";
import type { ReadJob, ReadResult } from "./reading-thread.ts";

function read({ descriptor, position, bytes }: ReadJob): ReadResult {
  try {
    if (readSync(descriptor, bytes, 0, bytes.length, position) < bytes.length) return null;
  } catch {
    // The main thread repeats the read, and reports its error.
    return null;
  }
  return verifyRead(kafkaBatchFraming, bytes);
}

parentPort?.on("message", (job: ReadJob) => {
  const result = read(job);
  parentPort?.postMessage(result, result === null ? [] : [result.bytes.buffer as ArrayBuffer]);
});
parentPort?.postMessage("ready");
