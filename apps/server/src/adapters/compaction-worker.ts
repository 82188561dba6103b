// The worker thread of `CompactionThread`.
import { parentPort } from "node:worker_threads";
import { type BatchJob, runBatchJob } from "@chronik/broker";
import { compactionCodecs } from "./compaction-thread.ts";

parentPort?.on("message", (job: BatchJob) => parentPort?.postMessage(runBatchJob(job, compactionCodecs)));
