// The worker of `compactionThread`.
import { parentPort } from "node:worker_threads";
import { type BatchJob, runBatchJob } from "@chronik/broker";
import { compactionCodecs } from "./jobs.ts";

parentPort?.on("message", (job: BatchJob) => parentPort?.postMessage(runBatchJob(job, compactionCodecs)));
