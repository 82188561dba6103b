const POLL_MS = 500;

export interface ParentWatchOptions {
  /** Returns the current parent pid. */
  readonly parentId?: () => number;
  readonly everyMs?: number;
}

/**
 * Calls `onGone` once when the parent process exits for any reason, which is detected by a change of the parent pid.
 */
export function watchParent(onGone: () => void, options: ParentWatchOptions = {}): void {
  const { parentId = currentParentId, everyMs = POLL_MS } = options;
  const parent = parentId();
  const timer = setInterval(() => {
    if (parentId() === parent) return;
    clearInterval(timer);
    onGone();
  }, everyMs);
  // It must not keep the process alive.
  timer.unref();
}

/** Windows does not reassign an orphan to another parent, so this returns 0 there once the parent has exited. */
function currentParentId(): number {
  if (process.platform !== "win32") return process.ppid;
  try {
    process.kill(process.ppid, 0);
  } catch (error) {
    // Any other error means that the process exists and belongs to another user.
    if ((error as NodeJS.ErrnoException).code === "ESRCH") return 0;
  }
  return process.ppid;
}
