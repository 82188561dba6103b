import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";

/** How long to wait for the holder's process id, which only improves the error message. */
const PID_WAIT_MS_MAX = 300;
/** The thread needs about 50 ms. This only keeps one that has failed to start from blocking the caller forever. */
const THREAD_WAIT_MS_MAX = 60_000;

/** Source text, so that it survives bundling. */
const PROBE = `
  const { path, port, signal } = process.getBuiltinModule("node:worker_threads").workerData;
  const socket = process.getBuiltinModule("node:net").connect(path);
  const result = { reply: "", code: "" };
  socket.setTimeout(${PID_WAIT_MS_MAX}, () => socket.destroy());
  socket.on("data", (bytes) => (result.reply += bytes));
  socket.on("error", (error) => (result.code = error.code));
  socket.on("close", () => {
    port.postMessage(result);
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
  });
`;

/**
 * Returns the process that listens on a lock's socket, or null if none does. Node.js reports the result of a connection
 * attempt only asynchronously, so another thread connects while this one blocks.
 */
export function probeHolder(path: string): { readonly pid: string | undefined } | null {
  const { port1, port2: port } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(4));
  // Without the program's flags and NODE_OPTIONS, the thread does not run its preloaded modules.
  const options = { eval: true, execArgv: [], env: {}, workerData: { path, port, signal }, transferList: [port] };
  new Worker(PROBE, options).unref();
  Atomics.wait(signal, 0, 0, THREAD_WAIT_MS_MAX);
  const result: { reply: string; code: string } | undefined = receiveMessageOnPort(port1)?.message;
  port1.close();
  if (result === undefined) throw new Error(`cannot check the lock ${path}: a worker thread did not respond`);
  // Any other error (a full backlog, no permission) means that there may be a listener.
  if (result.code === "ECONNREFUSED" || result.code === "ENOENT") return null;
  return { pid: /^\d+$/.test(result.reply) ? result.reply : undefined };
}
