/**
 * A **run** is one execution of your service, from an empty cluster to the final check. Its **seed** is a number that
 * determines all its faults and timing. A **process** is one simulated program of your service. All durations are in
 * simulated time. Start with {@link simulate}; [Simulator behavior](../../../docs/reference/simulator.md) describes
 * what a service can use.
 *
 * Import this package before your own modules, because it replaces the built-in functions for time, randomness and I/O.
 */
import { installSandbox } from "./sandbox/install.ts";

export { type Input, readInput } from "./compare/input-file.ts";
export { simulateAndCompare } from "./compare/simulate-and-compare.ts";
export type * from "./compare/types.ts";
export { atLeastOnce, caughtUp, exactlyOnce, inOrderPerKey, type Matching, type Output } from "./service/checks.ts";
export { SimulationError } from "./service/report/simulation-error.ts";
export { simulate } from "./service/simulate.ts";
export type * from "./service/types.ts";

// On import, so that modules that are loaded later and save a function such as `randomUUID` get the replacement.
installSandbox();
