import { processExists } from "../../data-dir/process-identity.ts";

const POLL_MS = 500;

/**
 * Calls `onExit` once when the parent process exits for any reason, which is detected by a change of the parent pid.
 */
export function watchParent(onExit: () => void, parentId = currentParentId): void {
  const parent = parentId();
  const timer = setInterval(() => {
    if (parentId() === parent) return;
    clearInterval(timer);
    onExit();
  }, POLL_MS);
  // It must not keep the process alive.
  timer.unref();
}

/** Windows does not reassign an orphan to another parent, so this returns 0 there once the parent has exited. */
function currentParentId(): number {
  return process.platform !== "win32" || processExists(process.ppid) ? process.ppid : 0;
}
