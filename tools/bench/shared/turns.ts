import { formatNumber } from "./output.ts";
import { median } from "./statistics.ts";

/** Returns the order of a round. It reverses every round, so that a drift of the machine affects all systems. */
export function inTurnOrder<System>(systems: readonly System[], round: number): readonly System[] {
  return round % 2 === 0 ? systems : systems.toReversed();
}

interface Schedule {
  readonly rounds: number;
  /** Unmeasured rounds before those. Default 1. */
  readonly warmUps?: number;
  readonly unit: string;
}

/** Returns each system's median. */
export async function takeTurns<System extends { readonly name: string }>(
  systems: readonly System[],
  { rounds, warmUps = 1, unit }: Schedule,
  turn: (system: System) => Promise<number>,
): Promise<number[]> {
  const results = new Map(systems.map((system) => [system, [] as number[]]));
  for (let round = 1 - warmUps; round <= rounds; round++) {
    for (const system of inTurnOrder(systems, round)) {
      const result = await turn(system);
      console.error(`${round > 0 ? `round ${round}` : "warm-up"}, ${system.name}: ${formatNumber(result)} ${unit}`);
      if (round > 0) results.get(system)!.push(result);
    }
  }
  return [...results.values()].map(median);
}
