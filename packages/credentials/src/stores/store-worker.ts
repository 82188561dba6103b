// The worker thread of `decodeOnWorker`.
import { parentPort, workerData } from "node:worker_threads";
import { decodeStore } from "./decode-store.ts";

parentPort?.postMessage(decodeStore(workerData));
