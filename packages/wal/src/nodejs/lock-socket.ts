/**
 * The socket that locks a directory against other processes and threads.
 *
 * A stale socket is never reused: a contender binds the next number. At most one process gets the lock, because each
 * listens first and then checks for other listeners, so the later one sees the earlier one and gives up. Both may give
 * up. Only a holder removes stale sockets. It might remove a contender's socket that is bound but not yet listening, so
 * a contender finally checks that its own socket still exists.
 */
import { createHash } from "node:crypto";
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { createServer, type Server } from "node:net";
import { join, resolve } from "node:path";
import { probeHolder } from "./probe-holder.ts";

/** Creates the error for a lock that is already held. `owner` describes the holder, if known. */
export type InUse = (owner?: string) => Error;

/** Socket paths are limited to about 100 bytes, and Node silently truncates longer ones. */
const DIRECTORY_BYTES_MAX = 90;
const DESCRIPTORS = "/proc/self/fd";
const ATTEMPTS_MAX = 10;
const NAME = /^\.lock\.(\d+)$/;

/** Listens on the directory's socket. Returns null if no socket can be created there. */
export function openLockSocket(directory: string, inUse: InUse): Disposable | null {
  using resources = new DisposableStack();
  const server =
    process.platform === "win32" ? acquirePipe(directory, inUse) : acquire(shortPathOf(directory, resources), inUse);
  if (server === null) return null;
  resources.defer(() => server.close());
  return resources.move();
}

/** Pipes are not in the file system, so the name is derived from the directory's canonical path. */
export function pipeOf(directory: string): string {
  const id = createHash("sha256").update(realpathSync.native(directory).toLowerCase()).digest("hex");
  return `\\\\.\\pipe\\chronik-${id}`;
}

function acquirePipe(directory: string, inUse: InUse): Server {
  const path = pipeOf(directory);
  throwIfHeld([path], inUse);
  const server = listen(path);
  if (server === null) throw inUse();
  return server;
}

/** Returns a path to the directory that fits a socket address, and is valid until `resources` is disposed. */
function shortPathOf(directory: string, resources: DisposableStack): string {
  const path = resolve(directory);
  if (Buffer.byteLength(path) <= DIRECTORY_BYTES_MAX) return path;
  if (existsSync(DESCRIPTORS)) return `${DESCRIPTORS}/${resources.adopt(openSync(path, "r"), closeSync)}`;
  // The path in TMPDIR may be too long itself.
  const parent = mkdtempSync("/tmp/chronik-lock-");
  resources.defer(() => rmSync(parent, { recursive: true, force: true }));
  symlinkSync(path, join(parent, "link"));
  return join(parent, "link");
}

function acquire(directory: string, inUse: InUse): Server | null {
  const pathOf = (number: number): string => join(directory, `.lock.${number}`);
  let isContended = false;
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const before = readLockNumbers(directory);
    throwIfHeld(before.map(pathOf), inUse);
    const own = pathOf(Math.max(0, ...before) + 1);
    const server = listen(own);
    const inode = inodeOf(own);
    // If listening fails every time although the name is free, the file system does not accept a socket.
    isContended ||= server !== null || inode !== undefined;
    if (server === null) continue;
    using unlessAcquired = new DisposableStack();
    unlessAcquired.defer(() => server.close());
    const others = readLockNumbers(directory)
      .map(pathOf)
      .filter((path) => path !== own);
    throwIfHeld(others, inUse);
    if (inode === undefined || inodeOf(own) !== inode) continue;
    for (const path of others) rmSync(path, { force: true });
    unlessAcquired.move();
    return server;
  }
  if (isContended) throw inUse();
  return null;
}

function readLockNumbers(directory: string): number[] {
  return readdirSync(directory).flatMap((name) => {
    const number = NAME.exec(name)?.[1];
    return number === undefined ? [] : [Number(number)];
  });
}

function throwIfHeld(paths: readonly string[], inUse: InUse): void {
  for (const path of paths) {
    const holder = probeHolder(path);
    if (holder !== null) throw inUse(holder.pid && `process ${holder.pid}`);
  }
}

/** Returns null if the path is in use, or if no socket can be created there. */
function listen(path: string): Server | null {
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy());
    socket.end(String(process.pid));
  });
  // A failure to listen is emitted only after the caller has acted on it. A failure to accept does not affect the lock.
  server.on("error", () => {});
  // The lock alone must not keep the process alive.
  server.unref();
  // Without `exclusive`, a worker of `node:cluster` would asynchronously get a socket that its primary process owns.
  server.listen({ path, exclusive: true });
  return server.listening ? server : null;
}

function inodeOf(path: string): number | undefined {
  return statSync(path, { throwIfNoEntry: false })?.ino;
}
