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
  const { parentId = () => process.ppid, everyMs = POLL_MS } = options;
  const parent = parentId();
  const timer = setInterval(() => {
    if (parentId() === parent) return;
    clearInterval(timer);
    onGone();
  }, everyMs);
  // It must not keep the process alive.
  timer.unref();
}
