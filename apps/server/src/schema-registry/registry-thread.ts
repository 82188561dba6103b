import { MessageChannel, Worker, type WorkerOptions } from "node:worker_threads";
import type { NodeCalls, RegistryCalls } from "./calls.ts";
import { Channel } from "./channel.ts";

/** The node's end of a running registry. */
export interface RegistryThread {
  readonly channel: Channel<RegistryCalls, NodeCalls>;
  terminate(): Promise<void>;
}

/** @param onExit Called once if the thread ends without {@link RegistryThread.terminate}. */
export type StartThread = (calls: NodeCalls, onExit: (error: Error) => void) => Promise<RegistryThread>;

const WORKER_OPTIONS: WorkerOptions = {
  // The flags of a host process, such as --input-type, may be invalid for a worker.
  execArgv: [],
  // Without a limit, V8's young generation takes more memory than 10,000 schemas.
  resourceLimits: { maxYoungGenerationSizeMb: 6 },
};

const stopped = () => new Error("the schema registry has stopped");

/** Starts the built worker next to this file. Without a build, as in unit tests, the registry shares this thread. */
export const startThread: StartThread = (calls, onExit) =>
  import.meta.url.endsWith(".ts")
    ? startOnThisThread(calls)
    : onWorker(new Worker(new URL("./registry-worker.js", import.meta.url), WORKER_OPTIONS), calls, onExit);

export async function onWorker(worker: Worker, ...[calls, onExit]: Parameters<StartThread>): Promise<RegistryThread> {
  const channel = new Channel<RegistryCalls, NodeCalls>(worker, calls);
  let failure: Error | undefined;
  let isTerminated = false;
  worker.on("error", (error: Error) => {
    failure = error;
  });
  worker.once("exit", (code) => {
    if (isTerminated) return;
    const error = new Error(`the schema registry's thread failed: ${failure?.message ?? `exit code ${code}`}`);
    channel.close(error);
    onExit(error);
  });
  return {
    channel,
    async terminate() {
      isTerminated = true;
      channel.close(stopped());
      await worker.terminate();
    },
  };
}

async function startOnThisThread(calls: NodeCalls): Promise<RegistryThread> {
  // A computed specifier keeps the registry out of the node's bundle.
  const source = new URL("./serve-registry.ts", import.meta.url).href;
  const { serveRegistry } = (await import(source)) as typeof import("./serve-registry.ts");
  const { port1, port2 } = new MessageChannel();
  const close = serveRegistry(port2);
  const channel = new Channel<RegistryCalls, NodeCalls>(port1, calls);
  return {
    channel,
    async terminate() {
      channel.close(stopped());
      close();
      port1.close();
    },
  };
}
