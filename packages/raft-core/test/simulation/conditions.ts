import type { SeededRandom } from "@chronik/testkit";
import type { NodeId } from "../../src/index.ts";

/** Network and disk conditions for all nodes. Times are in milliseconds. */
export interface Conditions {
  lossProbability: number;
  duplicateProbability: number;
  delayMsMax: number;
  /** Maximum extra delay of an occasional straggling message. */
  stragglerMsMax: number;
  diskMsMax: number;
  /** Probability that a copy of a message reaches the wrong node. */
  misrouteProbability: number;
  /** Probability that a malformed copy of a message is delivered too. */
  garbleProbability: number;
}

export const NO_FAULTS: Conditions = {
  lossProbability: 0,
  duplicateProbability: 0,
  delayMsMax: 2,
  stragglerMsMax: 0,
  diskMsMax: 2,
  misrouteProbability: 0,
  garbleProbability: 0,
};

export function drawConditions(random: SeededRandom, options: { invalidMessages: boolean }): Conditions {
  return {
    lossProbability: random.pick([0, 0, 0.05, 0.2]),
    duplicateProbability: random.pick([0, 0.1, 0.3]),
    delayMsMax: random.pick([1, 3, 10, 30]),
    stragglerMsMax: random.pick([0, 100, 1000]),
    diskMsMax: random.pick([0, 2, 10, 50]),
    misrouteProbability: options.invalidMessages ? random.pick([0, 0.02]) : 0,
    garbleProbability: options.invalidMessages ? random.pick([0, 0.02]) : 0,
  };
}

/** A direction between two servers, as one number. */
export function linkOf(from: NodeId, to: NodeId): number {
  return from * 64 + to;
}
