import type { SeededRandom } from "@chronik/wal/testing";
import type { EventQueue } from "../world/event-queue.ts";

/** State that all parts of a network share. */
export interface NetworkEnvironment {
  readonly queue: EventQueue;
  /** Randomness for the effects of faults. */
  readonly random: SeededRandom;
  readonly bufferBytes: number;
  /** Called before a fragment is delivered to a process on this host. */
  delivered(host: string, byteCount: number): void;
}

/** Creates an error like those that the operating system reports. */
export function systemError(code: string, what: string): Error & { code: string } {
  return Object.assign(new Error(`${what} ${code}`), { code });
}
