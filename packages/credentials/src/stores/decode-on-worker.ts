import { Worker } from "node:worker_threads";
import type { DecodedStore, EncodedStore } from "./store-contents.ts";

export type DecodeStore = (store: EncodedStore) => Promise<DecodedStore>;

/** Runs `decodeStore` on a short-lived worker thread, which is the only one that loads the libraries for it. */
export const decodeOnWorker: DecodeStore = (store) => {
  const worker = new Worker(new URL("./store-worker.js", import.meta.url), { workerData: store });
  return new Promise((resolve, reject) => {
    worker.once("message", resolve);
    worker.once("error", reject);
    worker.once("exit", () => reject(new Error("the worker thread exited unexpectedly")));
  });
};
