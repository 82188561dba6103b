/** Read-only copies of the topics of another cluster, at the same offsets. */

export type { MirrorSource } from "./ports.ts";
export { type ReadOnlyTopics, readOnlyTopics } from "./read-only-topics.ts";
export { mirrorSubsystem } from "./subsystem.ts";
export type { MirrorSummary } from "./summary.ts";
