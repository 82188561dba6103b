import { Violation } from "./violation.ts";
import { TICK_MS, type World } from "./world.ts";

/** Timeout for each liveness check after the faults have ended. */
export const LIVENESS_TIMEOUT_MS = 1_000 * TICK_MS;

/** Returns the violation of a liveness check, with the status of every server. */
export function stuck(world: World, what: string): Violation {
  const lines = [...world.hosts.keys()].map((id) => {
    const status = world.status(id);
    return JSON.stringify(status === undefined ? { id, down: true } : { ...status, peers: [...status.peers] });
  });
  return new Violation(`after healing: ${what}\n${lines.join("\n")}`);
}
