/** The thread of an object store. It keeps hashing, TLS and file access off the node's event loop. */
import { parentPort, workerData } from "node:worker_threads";
import type { Content } from "../ports.ts";
import { directoryDriver } from "./directory-driver.ts";
import type { Driver, FromThread, Notify, StoreError, ToThread } from "./driver.ts";
import { s3Driver } from "./s3-driver.ts";
import type { StoreLocation } from "./store-url.ts";

const REPORT_INTERVAL_MS = 100;

const location = workerData as StoreLocation;
const notify: Notify = (notice) => parentPort!.postMessage({ notice } satisfies FromThread);
const driver: Promise<Driver> =
  location.kind === "s3" ? s3Driver(location, notify) : Promise.resolve(directoryDriver(location.path));
const requests = new Map<number, AbortController>();
const progress = new Map<number, number>();
let reportedMs = 0;

/** Uses no timer, because the directory driver blocks the thread. */
function addProgress(id: number, bytes: number): void {
  progress.set(id, (progress.get(id) ?? 0) + bytes);
  if (performance.now() - reportedMs < REPORT_INTERVAL_MS) return;
  reportedMs = performance.now();
  parentPort!.postMessage({ progress } satisfies FromThread);
  progress.clear();
}

parentPort!.on("message", async (request: ToThread) => {
  const { id } = request;
  if (request.operation === "abort") return requests.get(id)?.abort();
  const abort = new AbortController();
  requests.set(id, abort);
  try {
    const { operation, key, argument } = request;
    const value = await (await driver)[operation](key, argument as never, abort.signal, (bytes) =>
      addProgress(id, bytes),
    );
    if (operation === "put") {
      const chunks = value ? (argument as Content).chunks : [];
      const buffers = chunks.map(({ buffer }) => buffer as ArrayBuffer);
      return parentPort!.postMessage({ id, value: null, buffers } satisfies FromThread, buffers);
    }
    const response: FromThread = { id, value };
    parentPort!.postMessage(response, value instanceof Uint8Array ? [value.buffer as ArrayBuffer] : []);
  } catch (error) {
    const { message, isPermanent = false } = error as StoreError;
    parentPort!.postMessage({ id, error: message, isPermanent } satisfies FromThread);
  } finally {
    requests.delete(id);
  }
});
