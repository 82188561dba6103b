import type { SeededRandom } from "@chronik/testkit";
import type { NodeId } from "../../src/index.ts";

/** Network and disk conditions for all nodes. Times are in milliseconds. */
export interface Weather {
  lossChance: number;
  duplicateChance: number;
  delayMsMax: number;
  /** Maximum extra delay of an occasional straggling message. */
  stragglerMsMax: number;
  diskMsMax: number;
  /** Probability that a copy of a message reaches the wrong node. */
  misrouteChance: number;
  /** Probability that a malformed copy of a message is delivered too. */
  garbleChance: number;
}

export const CALM: Weather = {
  lossChance: 0,
  duplicateChance: 0,
  delayMsMax: 2,
  stragglerMsMax: 0,
  diskMsMax: 2,
  misrouteChance: 0,
  garbleChance: 0,
};

export function drawWeather(random: SeededRandom, options: { strays: boolean }): Weather {
  return {
    lossChance: random.pick([0, 0, 0.05, 0.2]),
    duplicateChance: random.pick([0, 0.1, 0.3]),
    delayMsMax: random.pick([1, 3, 10, 30]),
    stragglerMsMax: random.pick([0, 100, 1000]),
    diskMsMax: random.pick([0, 2, 10, 50]),
    misrouteChance: options.strays ? random.pick([0, 0.02]) : 0,
    garbleChance: options.strays ? random.pick([0, 0.02]) : 0,
  };
}

/** A direction between two servers, as one number. */
export function linkOf(from: NodeId, to: NodeId): number {
  return from * 64 + to;
}
