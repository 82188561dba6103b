// Serializes installations and builds in one checkout. A build starts by deleting `dist`, which breaks another one.
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

const POLL_MS = 200;
/** A lock file that has been empty for this long was abandoned during creation. */
const EMPTY_MS_MAX = 5000;

/** Runs synchronous work while holding a lock file. Takes over a lock whose process has exited. */
export function withLock<Result>(file: string, work: () => Result): Result {
  mkdirSync(dirname(file), { recursive: true });
  for (let hasWaited = false; !tryLock(file); hasWaited = true) {
    if (!hasWaited) console.error(`waiting for another build in this checkout (if there is none, delete ${file}) …`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
  }
  const release = () => rmSync(file, { force: true });
  // A failed step exits the process, which skips `finally`.
  process.once("exit", release);
  try {
    return work();
  } finally {
    process.off("exit", release);
    release();
  }
}

function tryLock(file: string): boolean {
  if (isAbandoned(file)) rmSync(file, { force: true });
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

function isAbandoned(file: string): boolean {
  try {
    const pid = Number(readFileSync(file, "utf8"));
    if (!(pid > 0)) return Date.now() - statSync(file).mtimeMs > EMPTY_MS_MAX;
    // In a container, every run can have the same process id.
    if (pid === process.pid) return true;
    process.kill(pid, 0);
    return false;
  } catch (error) {
    // Otherwise there is no lock file, or its process belongs to another user.
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}
