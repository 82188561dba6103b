import type { LogMirror } from "@chronik/raft-core";

/** The options of `DurableRaftLog.open` that the journal does not check. */
interface CheckedOptions {
  readonly mirror: LogMirror;
  readonly defer: unknown;
  readonly onFailure: unknown;
  readonly onDurable?: unknown;
  readonly frameBytesMax?: number;
}

/** The mirrors that belong to a log. One of them may still be empty. */
const claimed = new WeakSet<LogMirror>();

/** @throws TypeError if an option is invalid. */
export function checkOpenOptions(options: CheckedOptions): void {
  const { mirror, defer, onFailure, onDurable, frameBytesMax } = options;
  if (typeof mirror?.write !== "function") throw new TypeError('the "mirror" option must be a new LogMirror()');
  // The contents of a used mirror would be mixed with the journal's, or be reported as corruption of the journal.
  if (claimed.has(mirror) || mirror.lastIndex() > 0 || mirror.hardState().term > 0) {
    throw new TypeError('the "mirror" option has been used already: pass a new LogMirror() to each open');
  }
  for (const [name, value] of Object.entries({ defer, onFailure, ...(onDurable != null && { onDurable }) })) {
    if (typeof value !== "function") throw new TypeError(`the "${name}" option must be a function`);
  }
  if (frameBytesMax != null && !(Number.isSafeInteger(frameBytesMax) && frameBytesMax > 0)) {
    throw new TypeError(`the "frameBytesMax" option must be a positive integer, not ${String(frameBytesMax)}`);
  }
}

export function claimMirror(mirror: LogMirror): void {
  claimed.add(mirror);
}
