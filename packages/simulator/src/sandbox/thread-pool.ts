/**
 * Delivers the results of background computations as simulated events, because they would arrive in real time.
 *
 * Compression and cryptography are intercepted at their native handles, below the exports of `node:zlib` and
 * `node:crypto`, so that references that a module has saved are covered too.
 */
import { AsyncResource } from "node:async_hooks";
import zlib from "node:zlib";
import { type Call, intercept, replace } from "./intercept.ts";
import { GLOBALS, sharedState } from "./realms.ts";
import { outside, type VirtualProcess } from "./virtual-process.ts";

type Callback = (...args: unknown[]) => void;

interface CryptoJob {
  /** Set if the job reports to a callback. */
  ondone?: Callback;
  /** Returns a promise if the job has no callback. */
  run(): unknown;
}

/** Simulated duration of every computation. */
const WORK_MS = 0.1;

const CODECS = ["Gzip", "BrotliCompress", "BrotliDecompress", "ZstdCompress", "ZstdDecompress"];
/** The asynchronous resource types of the jobs that need no entropy, apart from randomized signatures and padding. */
const CRYPTO_JOB = /^(ARGON2|CHECKPRIME|CIPHER|DERIVEBITS|HASH|KEYEXPORT|PBKDF2|SCRYPT|SIGN|VERIFY)REQUEST$/;

/** The function that each compression handle calls after an asynchronous write. */
const writeCallbacks = sharedState("zlib", () => new WeakMap<object, Callback>());

export function installThreadPool(): void {
  for (const name of CODECS) {
    const stream = Reflect.get(zlib, `create${name}`)();
    const prototype = Object.getPrototypeOf(stream._handle);
    stream.close();
    replace(prototype, "init", {
      apply(target, self, args) {
        writeCallbacks.set(self, args.find(isFunction)!);
        return Reflect.apply(target, self, args);
      },
    });
    intercept(prototype, "write", writeCompressed);
  }
  for (const global of GLOBALS) {
    // Missing with --jitless.
    const wasm = Reflect.get(global, "WebAssembly");
    if (wasm === undefined) continue;
    intercept(wasm, "compile", ({ process, args }) => compute(process, () => new wasm.Module(...args)));
    intercept(wasm, "instantiate", ({ process, args: [source, imports, ...options] }) =>
      compute(process, () => {
        if (source instanceof wasm.Module) return new wasm.Instance(source, imports);
        const module = new wasm.Module(source, ...options);
        return { module, instance: new wasm.Instance(module, imports) };
      }),
    );
  }
}

/** Takes over an asynchronous resource that only computes. Returns false for any other resource. */
export function adoptComputation(process: VirtualProcess, type: string, resource: object): boolean {
  if (!CRYPTO_JOB.test(type)) return type === "ZLIB";
  const job = resource as CryptoJob;
  const { run } = job;
  // A job cannot be made synchronous, so it does run in the thread pool, and simulated time waits for it.
  job.run = () => {
    const { loop } = process.environment;
    const { ondone } = job;
    if (ondone !== undefined) {
      let results: unknown[];
      const done = new Promise<void>((resolve) => {
        job.ondone = (...args) => {
          results = args;
          resolve();
        };
      });
      const returned = run.call(job);
      loop.waitFor(done);
      deliver(process, () => ondone.apply(job, results));
      return returned;
    }
    const result = run.call(job);
    if (!isFunction(Object(result).then)) return result;
    loop.waitFor(outside(() => Promise.allSettled([result])));
    return new Promise((resolve) => deliver(process, () => resolve(result)));
  };
  return true;
}

/** Calls back after a computation, in the caller's `AsyncLocalStorage` contexts. */
export function deliver(process: VirtualProcess, callback: () => void): void {
  process.complete(WORK_MS, AsyncResource.bind(callback));
}

function compute(process: VirtualProcess, body: () => unknown): Promise<unknown> {
  return new Promise((resolve) => resolve(body())).finally(() => new Promise<void>((done) => deliver(process, done)));
}

function writeCompressed({ process, self: handle, args }: Call): void {
  let done = writeCallbacks.get(handle)?.bind(handle);
  if (done === undefined) {
    throw process.escape("wrote to a zlib stream from outside the simulation", "Create the stream in the process.");
  }
  const { onerror } = handle;
  handle.onerror = (...error: unknown[]) => {
    done = () => onerror.apply(handle, error);
  };
  handle.writeSync(...args);
  handle.onerror = onerror;
  deliver(process, done);
}

function isFunction(value: unknown): value is Callback {
  return typeof value === "function";
}
