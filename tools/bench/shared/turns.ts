import { formatNumber } from "./output.ts";
import { median } from "./statistics.ts";

/** Returns the order of a round. It reverses every round, so that a drift of the machine affects all systems. */
export function inTurnOrder<System>(systems: readonly System[], round: number): readonly System[] {
  return round % 2 === 0 ? systems : systems.toReversed();
}

/** Returns each system's median, after one round to warm up. */
export async function takeTurns<System extends { readonly name: string }>(
  systems: readonly System[],
  { rounds, unit }: { readonly rounds: number; readonly unit: string },
  turn: (system: System) => Promise<number>,
): Promise<number[]> {
  const results = new Map(systems.map((system) => [system, [] as number[]]));
  for (let round = 0; round <= rounds; round++) {
    for (const system of inTurnOrder(systems, round)) {
      const result = await turn(system);
      console.error(`${round === 0 ? "warm-up" : `round ${round}`}, ${system.name}: ${formatNumber(result)} ${unit}`);
      if (round > 0) results.get(system)!.push(result);
    }
  }
  return [...results.values()].map(median);
}
