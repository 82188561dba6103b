// The worker thread of `RecordsThreads`. Validates batches one at a time.
import { parentPort } from "node:worker_threads";
import { nodeDecompression } from "@chronik/common/compression";
import { checkBatchRecords, DECOMPRESSED_BYTES_MAX } from "@chronik/kafka-protocol";
import type { RecordsJob } from "./records-threads.ts";

parentPort?.on("message", ({ batch, header, rules }: RecordsJob) => {
  const decompression = { with: nodeDecompression, bytesMax: DECOMPRESSED_BYTES_MAX };
  parentPort?.postMessage(checkBatchRecords(batch, header, rules, decompression));
});
