import { Scope } from "@chronik/wal/internal";
import type { ClientTime } from "./ports.ts";

/** Creates a scope whose tasks run in simulated time. An exception in one of them fails the simulation. */
export function simulatedScope(time: ClientTime): Scope {
  return new Scope({
    set: (delayMs, callback) => time.after(delayMs, callback),
    defer: (callback) => time.after(0, callback),
  });
}
