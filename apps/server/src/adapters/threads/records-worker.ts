// The worker of `recordsThreads`.
import { parentPort } from "node:worker_threads";
import { collectingGarbage } from "../garbage.ts";
import { checkRecords, type RecordsJob } from "./jobs.ts";

parentPort?.on(
  "message",
  collectingGarbage((job: RecordsJob) => parentPort?.postMessage(checkRecords(job))),
);
