// The worker of `recompressionThread`. Compresses batches one at a time.
import { parentPort } from "node:worker_threads";
import { collectingGarbage } from "../garbage.ts";
import { type RecompressionJob, recompress } from "./jobs.ts";

parentPort?.on(
  "message",
  collectingGarbage((job: RecompressionJob) => {
    const batch = recompress(job);
    parentPort?.postMessage(batch, batch === null ? [] : [batch.buffer as ArrayBuffer]);
  }),
);
