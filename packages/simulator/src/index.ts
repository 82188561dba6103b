/** Runs a Kafka service against a deterministic, simulated cluster with faults. */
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
