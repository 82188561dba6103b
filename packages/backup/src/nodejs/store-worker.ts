/** The thread of an object store. It keeps hashing, TLS and file access off the node's event loop. */
import { parentPort, workerData } from "node:worker_threads";
import type { Content } from "../ports.ts";
import { directoryDriver } from "./directory-driver.ts";
import type { Driver, FromThread, StoreError, ToThread } from "./driver.ts";
import { s3Driver } from "./s3-driver.ts";
import type { StoreLocation } from "./store-url.ts";

const location = workerData as StoreLocation;
const driver: Promise<Driver> =
  location.kind === "s3" ? s3Driver(location) : Promise.resolve(directoryDriver(location.path));
const requests = new Map<number, AbortController>();

parentPort!.on("message", async (request: ToThread) => {
  const { id } = request;
  if (request.operation === "abort") return requests.get(id)?.abort();
  const abort = new AbortController();
  requests.set(id, abort);
  try {
    const value = await (await driver)[request.operation](request.key, request.argument as never, abort.signal);
    if (request.operation === "put") {
      const chunks = value ? (request.argument as Content).chunks : [];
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
