import { execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { constants, setPriority } from "node:os";
import { fileURLToPath } from "node:url";

/** Restore points and their other small objects are read back, so they must be stored. */
const STORED_BYTES_MAX = 1024 * 1024;
const THIS_FILE = fileURLToPath(import.meta.url);

export interface StoreProxy {
  readonly endpoint: string;
  counts(): Promise<{ requests: number; discardedBytes: number }>;
  stop(): void;
}

/**
 * Starts a process that forwards requests to an S3 server and counts them. It acknowledges large uploads itself and
 * discards them, and has the lowest CPU priority, so that a measurement includes little of the server's work.
 */
export async function startStoreProxy(target: string): Promise<StoreProxy> {
  const child = fork(THIS_FILE, [target]);
  const exited = new AbortController();
  child.once("exit", () => exited.abort(new Error("the proxy in front of the S3 server has exited")));
  const { signal } = exited;
  const [endpoint] = await once(child, "message", { signal });
  const counts: StoreProxy["counts"] = async () => {
    signal.throwIfAborted();
    child.send("counts");
    return (await once(child, "message", { signal }))[0];
  };
  return { endpoint, counts, stop: () => void child.kill() };
}

async function serve(target: string): Promise<void> {
  const counts = { requests: 0, discardedBytes: 0 };
  const server = createServer((incoming, outgoing) => {
    const { url, method, headers } = incoming;
    const sizeBytes = Number(headers["content-length"] ?? 0);
    counts.requests++;
    if (sizeBytes > STORED_BYTES_MAX) {
      return void incoming.resume().on("end", () => {
        counts.discardedBytes += sizeBytes;
        outgoing.end();
      });
    }
    const forwarded = request(`${target}${url}`, { method, headers }, (response) => {
      response.pipe(outgoing.writeHead(response.statusCode!, response.headers));
    });
    incoming.pipe(forwarded).on("error", () => outgoing.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  // With only a low priority, Linux lets a running thread finish its time slice while a node's thread waits.
  if (process.platform === "linux") execFileSync("chrt", ["--all-tasks", "--idle", "--pid", "0", `${process.pid}`]);
  else setPriority(constants.priority.PRIORITY_LOW);
  process.on("message", () => process.send!(counts)).on("disconnect", () => process.exit());
  process.send!(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
}

if (process.argv[1] === THIS_FILE) await serve(process.argv[2]!);
