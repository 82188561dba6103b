export { SHARE_STATE_TOPIC } from "./deletion-invariants.ts";
export { Invariants } from "./invariants.ts";
export type { ObservedImage } from "./observed.ts";
export { demand, Violation } from "./violation.ts";
