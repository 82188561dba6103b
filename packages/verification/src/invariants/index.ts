export { SHARE_STATE_TOPIC } from "./deletion-invariants.ts";
export { Invariants } from "./invariants.ts";
export { demand, Violation } from "./violation.ts";
