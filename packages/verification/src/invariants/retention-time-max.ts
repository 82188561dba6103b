import { AGREEMENT_MS, type SimClock } from "@chronik/simulator/internal";

/**
 * Returns the latest time that a node may use for retention: its wall clock, ignoring jumps since the process started.
 * If the clock was already ahead at startup, the correct time applies instead, unless the node is alone or half of the
 * cluster has agreed with its clock at some point.
 *
 * @param members The clocks of all cluster members that the node knows about.
 */
export function retentionTimeMax(own: SimClock, members: readonly SimClock[]): number {
  const { processErrorMs: errorMs, steadyWallMs } = own;
  if (errorMs <= AGREEMENT_MS || members.length <= 1) return steadyWallMs;
  const agreeing = members.filter((clock) => clock.wasAheadBy(errorMs));
  return agreeing.length * 2 >= members.length ? steadyWallMs : steadyWallMs - errorMs;
}
