/** What a subsystem gives to the node, and the lifetimes in which the node runs it. */

export type { Lifetime } from "./lifetime.ts";
export { RunningSubsystems } from "./running-subsystems.ts";
export type { NodeContext, Subsystem } from "./subsystem.ts";
