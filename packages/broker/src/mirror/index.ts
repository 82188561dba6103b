/** Read-only copies of the topics of another cluster, at the same offsets. */

export type { MirrorSource } from "./ports.ts";
export { type ReadOnlyTopics, readOnlyTopics } from "./read-only-topics.ts";
export { type MirrorSubsystem, mirrorSubsystem } from "./subsystem.ts";
export { type MirrorSummary, summarizeMirror } from "./summary.ts";
