import { execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { constants, setPriority } from "node:os";
import { setDefaultHighWaterMark } from "node:stream";
import { fileURLToPath } from "node:url";
import { createProxyServer, FAULTS, type ProxyBehavior, type ProxyCounts } from "./store-proxy-server.ts";

/** Restore points and their other small objects are read back, so they must be stored. */
const STORED_BYTES_MAX = 1024 * 1024;
/** With the default, the streams would pause and resume for every chunk. */
const BUFFER_BYTES = 1024 * 1024;
const THIS_FILE = fileURLToPath(import.meta.url);

export type ProxyMode =
  /**
   * Acknowledges large uploads itself and discards them, at the lowest CPU priority, so that a measurement includes
   * little of the server's work.
   */
  | { readonly kind: "discard" }
  /** Delays every request, and fails the given fraction of them. */
  | { readonly kind: "network"; readonly latencyMs: number; readonly failureRate: number }
  /** Limits the rate of each direction, which all requests share. */
  | { readonly kind: "link"; readonly bytesPerS: number };

export interface StoreProxy {
  readonly endpoint: string;
  /** Returns the totals since the start. */
  counts(): Promise<ProxyCounts>;
  stop(): void;
}

/** Starts a process that forwards requests to an S3 server and counts them. */
export async function startStoreProxy(target: string, mode: ProxyMode): Promise<StoreProxy> {
  const child = fork(THIS_FILE, [target, JSON.stringify(mode)]);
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

function behaviorOf(mode: ProxyMode): ProxyBehavior {
  if (mode.kind === "discard") return { storedBytesMax: STORED_BYTES_MAX };
  if (mode.kind === "link") return { bytesPerS: mode.bytesPerS };
  const nextFault = () =>
    Math.random() < mode.failureRate ? FAULTS[Math.floor(Math.random() * FAULTS.length)] : undefined;
  return { latencyMs: mode.latencyMs, nextFault };
}

function lowerPriority(): void {
  // With only a low priority, Linux lets a running thread finish its time slice while a node's thread waits.
  if (process.platform === "linux") execFileSync("chrt", ["--all-tasks", "--idle", "--pid", "0", `${process.pid}`]);
  else setPriority(constants.priority.PRIORITY_LOW);
}

async function serve(target: string, mode: ProxyMode): Promise<void> {
  if (mode.kind === "network") setDefaultHighWaterMark(false, BUFFER_BYTES);
  const { server, counts } = createProxyServer(target, behaviorOf(mode));
  await once(server.listen(0, "127.0.0.1"), "listening");
  if (mode.kind === "discard") lowerPriority();
  process.on("disconnect", () => process.exit());
  process.on("message", () => process.send!(counts));
  process.send!(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
}

if (process.argv[1] === THIS_FILE) await serve(process.argv[2]!, JSON.parse(process.argv[3]!));
