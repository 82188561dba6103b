import { existsSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { rejected } from "../error.ts";
import type { Abort, ByteRange, Content, ListQuery, ObjectStore, OnProgress } from "../ports.ts";
import { DownloadQueue } from "./download-queue.ts";
import { type Driver, type FromThread, storeError, type ToThread } from "./driver.ts";
import { StoreNotices } from "./store-notices.ts";
import { formatParameters, type StoreLocation } from "./store-url.ts";
import { UploadBuffers } from "./upload-buffers.ts";
import { UploadQueue } from "./upload-queue.ts";

const WORKER_FILE = "./object-store-worker.cjs";
const ABORTED_BYTES_MAX = 256 * 1024 * 1024;
/** What a request without a body counts for. */
const REQUEST_BYTES = 16 * 1024;

export interface StoreMemory {
  /** Maximum total size of the upload buffers that wait for reuse. Default 112 MiB. */
  readonly freeUploadBytes?: number;
  /**
   * Bounds the memory that aborted requests hold while the thread is blocked, for example by a network file system. The
   * callers bound the others. Default 256 MiB.
   */
  readonly abortedUploadBytes?: number;
}

interface Request {
  /** Null once it is aborted. */
  done: ((result: never) => void) | null;
  readonly onProgress: OnProgress | undefined;
  readonly bytes: number;
}

/**
 * An object store that runs on a worker thread. The thread starts on first use, and again after it has failed. An error
 * that waiting cannot cure has the property `isPermanent: true`.
 */
export class ThreadStore implements ObjectStore {
  readonly url: string;
  readonly parameters: string;
  readonly #location: StoreLocation;
  readonly #startWorker: (location: StoreLocation) => Worker;
  readonly #requests = new Map<number, Request>();
  readonly #buffers: UploadBuffers;
  readonly #downloads = new DownloadQueue();
  readonly #uploads = new UploadQueue();
  readonly #notices: StoreNotices;
  readonly #abortedBytesMax: number;
  #worker: Worker | null = null;
  #nextId = 0;
  #abortedBytes = 0;

  constructor(
    location: StoreLocation,
    start: (location: StoreLocation) => Worker = startWorker,
    notices = new StoreNotices(),
    memory: StoreMemory = {},
  ) {
    this.#buffers = new UploadBuffers(memory.freeUploadBytes);
    this.#abortedBytesMax = memory.abortedUploadBytes ?? ABORTED_BYTES_MAX;
    this.#notices = notices;
    this.#startWorker = start;
    this.url = location.url;
    this.parameters = formatParameters(location);
    this.#location = location;
  }

  put(key: string, content: Content, done: (error: Error | null) => void, onProgress: OnProgress = () => {}): Abort {
    const start = (onDone: typeof done, onSent: OnProgress) =>
      this.#send({ operation: "put", key, argument: content }, onDone, onSent, content.chunks);
    if (this.#location.kind === "directory") return start(done, onProgress);
    const sizeBytes = content.chunks.reduce((sum, { length }) => sum + length, 0);
    return this.#uploads.add(sizeBytes, start, done, onProgress);
  }

  allocate(sizeBytes: number): Uint8Array {
    return this.#buffers.allocate(sizeBytes);
  }

  release(bytes: Uint8Array): void {
    this.#buffers.release(bytes);
  }

  get(
    key: string,
    range: ByteRange | null,
    done: (result: Uint8Array | null | Error) => void,
    onProgress: OnProgress = () => {},
  ): Abort {
    const start = (onDone: typeof done, onReceived: OnProgress) =>
      this.#send({ operation: "get", key, argument: range }, onDone, onReceived);
    // Whole objects are restore points, for which a round may be waiting. A directory is read one request at a time.
    if (range === null || this.#location.kind === "directory") return start(done, onProgress);
    return this.#downloads.add(range.size, start, done, onProgress);
  }

  /**
   * Moves the memory to a new object, which the next minor garbage collection frees. Otherwise every 64 MiB of evicted
   * blocks would cause a full collection.
   */
  free({ buffer }: Uint8Array): void {
    structuredClone(buffer, { transfer: [buffer as ArrayBuffer] });
  }

  list(
    directory: string,
    query: ListQuery,
    done: (result: readonly string[] | Error) => void,
    onProgress?: OnProgress,
  ): Abort {
    return this.#send({ operation: "list", key: directory, argument: query }, done, onProgress);
  }

  delete(key: string, done: (error: Error | null) => void, onProgress?: OnProgress): Abort {
    return this.#send({ operation: "delete", key, argument: null }, done, onProgress);
  }

  /** Ends the thread without waiting for it, because it may be blocked. Requests in flight never complete. */
  close(): void {
    void this.#worker?.terminate();
    this.#worker = null;
    this.#requests.clear();
    this.#downloads.clear();
    this.#uploads.clear();
  }

  #send(
    message: { readonly operation: keyof Driver; readonly key: string; readonly argument: unknown },
    done: (result: never) => void,
    onProgress: OnProgress | undefined,
    chunks: readonly Uint8Array[] = [],
  ): Abort {
    if (this.#abortedBytes > this.#abortedBytesMax) {
      const immediate = setImmediate(() => done(new Error("earlier requests have not completed") as never));
      return () => clearImmediate(immediate);
    }
    const id = this.#nextId++;
    const bytes = chunks.reduce((sum, { length }) => sum + length, REQUEST_BYTES);
    const request: Request = { done, onProgress, bytes };
    this.#worker ??= this.#start();
    this.#requests.set(id, request);
    const buffers = chunks.map(({ buffer }) => buffer as ArrayBuffer);
    this.#worker.postMessage({ id, ...message } satisfies ToThread, buffers);
    return () => {
      if (request.done === null || !this.#requests.has(id)) return;
      request.done = null;
      this.#abortedBytes += bytes;
      this.#worker?.postMessage({ id, operation: "abort" } satisfies ToThread);
    };
  }

  #start(): Worker {
    const worker = this.#startWorker(this.#notices.withKnownRegion(this.#location));
    worker.on("message", (response: FromThread) => {
      if ("progress" in response) return this.#reportProgress(response.progress);
      if ("notice" in response) return this.#notices.add(this.#location, response.notice);
      for (const buffer of response.buffers ?? []) this.#buffers.releaseTransferred(buffer);
      this.#complete(
        response.id,
        "error" in response ? storeError(response.error, response.isPermanent) : response.value,
      );
    });
    worker.on("error", (error: Error) => {
      if (this.#worker !== worker) return;
      this.#worker = null;
      for (const id of [...this.#requests.keys()]) this.#complete(id, new Error(`its thread failed: ${error.message}`));
    });
    // The timeout of a request keeps the process alive.
    worker.unref();
    return worker;
  }

  #reportProgress(progress: ReadonlyMap<number, number>): void {
    // The requests to a directory wait for each other, so the progress of one is that of all.
    const isSerial = this.#location.kind === "directory";
    const totalBytes = [...progress.values()].reduce((sum, bytes) => sum + bytes, 0);
    for (const id of [...(isSerial ? this.#requests : progress).keys()]) {
      const request = this.#requests.get(id);
      if (request?.done) request.onProgress?.(isSerial ? totalBytes : progress.get(id)!);
    }
  }

  #complete(id: number, result: unknown): void {
    const request = this.#requests.get(id);
    if (request === undefined) return;
    this.#requests.delete(id);
    if (request.done === null) this.#abortedBytes -= request.bytes;
    request.done?.(result as never);
  }
}

function startWorker(location: StoreLocation): Worker {
  const file = URL.canParse(WORKER_FILE, import.meta.url) ? new URL(WORKER_FILE, import.meta.url) : null;
  if (file === null || !existsSync(file)) {
    throw rejected("the code of the backup's thread is missing; in a bundler, mark @chronik/server as external");
  }
  return new Worker(file, {
    workerData: location,
    // Otherwise the SDK prints a warning once its support for this Node.js ends, and with DEBUG=*, the proxy
    // agents print credentials.
    env: { ...process.env, DEBUG: "", AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: "true" },
  });
}
