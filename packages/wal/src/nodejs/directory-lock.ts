/**
 * The directories that this thread has locked. A program may reserve a directory with a `SocketLock` and then open a
 * log in it. Both then share one socket, which is closed when both have released it.
 */
import { statSync } from "node:fs";
import type { DiskLock } from "../ports.ts";
import { type InUse, openLockSocket, pipeOf } from "./lock-socket.ts";

/** `reserve` is for a `SocketLock`, and `open` for `Disk.lock`. */
type Purpose = "reserve" | "open";

interface HeldLock {
  readonly socket: Disposable;
  readonly purposes: Set<Purpose>;
}

/** Global, because a program can have several copies of this module: `@chronik/server` bundles one. */
const KEY = Symbol.for("chronik.wal.directoryLocks");
const globals = globalThis as { [KEY]?: Map<string, HeldLock> };
globals[KEY] ??= new Map();
const held = globals[KEY];

/** Locks an existing directory. Returns null if no socket can be created in it. */
export function lockDirectory(directory: string, purpose: Purpose, inUse: InUse): DiskLock | null {
  const id = identify(directory);
  const shared = held.get(id);
  if (shared !== undefined && (purpose === "reserve" || shared.purposes.has("open"))) {
    throw inUse(`process ${process.pid}`);
  }
  const socket = shared?.socket ?? openLockSocket(directory, inUse);
  if (socket === null) return null;
  const { purposes } = held.getOrInsert(id, { socket, purposes: new Set() });
  purposes.add(purpose);
  let isReleased = false;
  return {
    release(): void {
      // A second call would release the lock of the directory's next user.
      if (isReleased) return;
      isReleased = true;
      purposes.delete(purpose);
      if (purposes.size > 0) return;
      held.delete(id);
      socket[Symbol.dispose]();
    },
  };
}

/** Returns the same text for all paths to a directory. */
function identify(directory: string): string {
  if (process.platform === "win32") return pipeOf(directory);
  const { dev, ino } = statSync(directory, { bigint: true });
  return `${dev}:${ino}`;
}
