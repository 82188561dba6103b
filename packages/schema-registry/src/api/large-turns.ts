import { RegistryError } from "../errors.ts";
import { isFields } from "../state/fields.ts";
import { overloaded } from "./request-budget.ts";

/** A body or response of this size can take milliseconds on the registry's thread. */
export const LARGE_BYTES: number = 64 * 1024;
/** Pause after a slow step. It spans many event loop iterations, because each accepts only one new connection. */
const PAUSE_MS = 5;
/** A quarter of the request budget, so that waiting requests cannot lock out small ones. */
const WAITING_MAX = 512;

/** Spaces out the steps of large requests, so that a lookup waits for one such step instead of all. */
export class LargeTurns {
  #last: Promise<void> = Promise.resolve();
  #waiting = 0;

  /** Resolves when the caller may take its next synchronous step. Rejects if too many wait or the client is gone. */
  async next(socket: { readonly destroyed: boolean }): Promise<void> {
    if (this.#waiting === WAITING_MAX) throw overloaded();
    this.#waiting++;
    const turn = this.#last;
    this.#last = turn.then(pauseAfterStep);
    await turn;
    this.#waiting--;
    if (socket.destroyed) throw new RegistryError("badRequest", "The request was aborted");
  }
}

/** Yields to the event loop, and for longer if the step that is about to run turns out to be slow. */
async function pauseAfterStep(): Promise<void> {
  const startMs = performance.now();
  await new Promise((resolve) => setImmediate(resolve));
  if (performance.now() - startMs > PAUSE_MS) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
}

export function isLarge(value: unknown): boolean {
  return exceedsSize(value, LARGE_BYTES);
}

/** Estimates the size of the JSON. */
export function exceedsSize(root: unknown, bytesMax: number): boolean {
  let bytes = 0;
  // A request can be nested too deeply for recursion.
  const pending = [root];
  for (const value of pending) {
    bytes += typeof value === "string" ? value.length + 8 : 8;
    if (bytes > bytesMax) return true;
    if (Array.isArray(value)) for (const element of value.slice(0, bytesMax / 8)) pending.push(element);
    else if (isFields(value)) for (const name of Object.keys(value)) pending.push(name, value[name]);
  }
  return false;
}
