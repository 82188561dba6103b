/** The group coordinator: the members of classic, consumer and share groups, and committed offsets. */

export { GroupCoordinator } from "./group-coordinator.ts";
export type { CommittedOffset } from "./group-metadata.ts";
export type { ShareOffsetSources } from "./handlers/share/describe-share-group-offsets.ts";
export { rewound } from "./lost-offsets.ts";
export { type RedrivePositions, redriveProgress } from "./redrives.ts";
export { memberCountOf } from "./shard-image.ts";
export type { ShareGroupSummary } from "./share/share-messages.ts";
export { type GroupSubsystem, groupSubsystem } from "./subsystem.ts";
