// The worker of `recordsThreads`. Validates batches one at a time.
import { parentPort } from "node:worker_threads";
import { checkRecords, type RecordsJob } from "./jobs.ts";

parentPort?.on("message", (job: RecordsJob) => parentPort?.postMessage(checkRecords(job)));
