import { Worker } from "node:worker_threads";
import type { Pkcs12Contents } from "./pkcs12.ts";

export type ReadPkcs12 = (bytes: Uint8Array, password: string) => Promise<Pkcs12Contents>;

/** Runs `openPkcs12` on a short-lived worker thread. */
export const readPkcs12: ReadPkcs12 = (bytes, password) => {
  const worker = new Worker(new URL("./pkcs12-worker.js", import.meta.url), { workerData: { bytes, password } });
  return new Promise((resolve, reject) => {
    worker.once("message", resolve);
    worker.once("error", reject);
    worker.once("exit", () => reject(new Error("the worker thread exited unexpectedly")));
  });
};
