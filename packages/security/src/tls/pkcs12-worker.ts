// The worker thread of `readPkcs12`.
import { parentPort, workerData } from "node:worker_threads";
import { openPkcs12 } from "./pkcs12.ts";

const { bytes, password } = workerData as { bytes: Uint8Array; password: string };
parentPort?.postMessage(openPkcs12(bytes, password));
