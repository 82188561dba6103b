import { createHash } from "node:crypto";
import { closeSync, openSync, readdirSync, realpathSync, rmSync, statSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { join } from "node:path";
import { systemErrorCode } from "../errors.ts";
import { requireFunction, requirePath } from "../input/values.ts";

// A stale socket is never reused: a contender binds the next number. At most one process gets the lock, because each
// listens first and then checks for other listeners, so the later one sees the earlier one and gives up. Both may give
// up. Only a holder removes stale sockets. It might remove a contender's socket that is bound but not yet listening, so
// a contender finally checks that its own socket still exists.

/**
 * Locks a directory for one process on this machine (Node has no flock). The lock is a listening Unix socket in the
 * directory, `.lock.<n>`. The kernel accepts connections to it exactly as long as the process has it open, so the lock
 * is released on any exit, including kill -9, and stays held while the process is stopped or hung. It relies on no file
 * contents, process ids or clocks, so it also works between containers that share the directory.
 *
 * On Windows the lock is a named pipe, which disappears with its process.
 */
export class SocketLock {
  readonly #server: Server;
  readonly #directoryFd: number | undefined;
  #released: Promise<void> | null = null;

  private constructor(server: Server, directoryFd: number | undefined) {
    this.#server = server;
    this.#directoryFd = directoryFd;
  }

  /**
   * Locks an existing directory until {@link release} is called or the process exits.
   *
   * **If the result is null, the directory is not locked.** That happens if the file system does not support sockets,
   * or the path is too long for one.
   *
   * @param inUse Creates the error to throw if the lock is already held. `owner` describes the holder, if known.
   * @throws The system's error if the directory does not exist.
   */
  static async acquire(directory: string, inUse: (owner?: string) => Error): Promise<SocketLock | null> {
    requirePath("directory", directory);
    requireFunction("inUse", inUse);
    let directoryFd: number | undefined;
    try {
      if (process.platform === "win32") return new SocketLock(await acquirePipe(directory), undefined);
      if (Buffer.byteLength(directory) > DIRECTORY_BYTES_MAX) directoryFd = openSync(directory, "r");
      const socketDirectory = directoryFd === undefined ? directory : `/proc/self/fd/${directoryFd}`;
      for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        const server = await tryAcquire(socketDirectory);
        if (server !== undefined) return new SocketLock(server, directoryFd);
      }
      throw new HeldError();
    } catch (error) {
      if (directoryFd !== undefined) closeSync(directoryFd);
      if (error instanceof HeldError) throw inUse(error.owner);
      if (isMissing(directory)) throw error;
      // File systems without sockets fail with many different codes. Other problems surface when a file is created.
      return null;
    }
  }

  /** Releases the lock. Further calls have no effect. */
  release(): Promise<void> {
    // A second close of the descriptor could hit another file that has its number by now.
    this.#released ??= close(this.#server).then(() => {
      if (this.#directoryFd !== undefined) closeSync(this.#directoryFd);
    });
    return this.#released;
  }
}

/** The lock is already held. */
class HeldError extends Error {
  readonly owner: string | undefined;

  constructor(owner?: string) {
    super("the directory is in use");
    this.owner = owner;
  }
}

/**
 * Socket paths are limited to about 100 bytes, and Node silently truncates longer ones. Longer directories are reached
 * through their descriptor in /proc, which only Linux has. Other platforms then get no lock.
 */
const DIRECTORY_BYTES_MAX = 90;
const ATTEMPTS_MAX = 10;
const NAME = /^\.lock\.(\d+)$/;
/** How long to wait for the holder's process id, which only improves the error message. */
const PID_WAIT_MS_MAX = 300;

/** Returns undefined after a race with another process, in which case the caller should retry. */
async function tryAcquire(socketDirectory: string): Promise<Server | undefined> {
  const before = readLockNumbers(socketDirectory);
  await throwIfHeld(socketDirectory, before);
  const own = Math.max(0, ...before) + 1;
  const server = await listen(join(socketDirectory, `.lock.${own}`));
  if (server === undefined) return undefined;
  try {
    const inode = inodeOf(join(socketDirectory, `.lock.${own}`));
    const others = readLockNumbers(socketDirectory).filter((number) => number !== own);
    await throwIfHeld(socketDirectory, others);
    if (inode === undefined || inodeOf(join(socketDirectory, `.lock.${own}`)) !== inode) {
      await close(server);
      return undefined;
    }
    for (const number of others) rmSync(join(socketDirectory, `.lock.${number}`), { force: true });
    return server;
  } catch (error) {
    await close(server);
    throw error;
  }
}

/** Pipes are not in the file system, so the name is derived from the directory's canonical path. */
async function acquirePipe(directory: string): Promise<Server> {
  const id = createHash("sha256").update(realpathSync.native(directory).toLowerCase()).digest("hex");
  const path = `\\\\.\\pipe\\chronik-${id}`;
  const holder = await probeHolder(path);
  if (holder !== "none") throw new HeldError(holder && `process ${holder}`);
  const server = await listen(path);
  if (server === undefined) throw new HeldError();
  return server;
}

function readLockNumbers(socketDirectory: string): number[] {
  return readdirSync(socketDirectory).flatMap((name) => {
    const number = NAME.exec(name)?.[1];
    return number === undefined ? [] : [Number(number)];
  });
}

async function throwIfHeld(socketDirectory: string, numbers: readonly number[]): Promise<void> {
  for (const number of numbers) {
    const holder = await probeHolder(join(socketDirectory, `.lock.${number}`));
    if (holder !== "none") throw new HeldError(holder && `process ${holder}`);
  }
}

/** Returns the listener's process id, undefined if it sends none, or "none" if there is no listener. */
function probeHolder(path: string): Promise<string | undefined | "none"> {
  return new Promise((resolve) => {
    const socket = connect(path);
    let reply = "";
    socket.setTimeout(PID_WAIT_MS_MAX, () => socket.destroy());
    socket.on("data", (bytes) => {
      reply += bytes.toString();
    });
    socket.on("error", (error) => {
      // Any other error (a full backlog, no permission) means that there may be a listener.
      const isStale = ["ECONNREFUSED", "ENOENT"].includes(systemErrorCode(error) ?? "");
      resolve(isStale ? "none" : undefined);
    });
    socket.on("close", () => resolve(/^\d+$/.test(reply) ? reply : undefined));
  });
}

/** Resolves to undefined if the path is in use. */
function listen(path: string): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => {
      socket.on("error", () => socket.destroy());
      socket.end(String(process.pid));
    });
    server.on("error", (error) => (systemErrorCode(error) === "EADDRINUSE" ? resolve(undefined) : reject(error)));
    // The lock alone must not keep the process alive.
    server.unref();
    server.listen(path, () => resolve(server));
  });
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}

/** Whether the path is known not to be a directory. Any other error surfaces when a file is created. */
function isMissing(directory: string): boolean {
  try {
    return !statSync(directory).isDirectory();
  } catch (error) {
    return ["ENOENT", "ENOTDIR"].includes(systemErrorCode(error) ?? "");
  }
}

function inodeOf(path: string): number | undefined {
  return statSync(path, { throwIfNoEntry: false })?.ino;
}
