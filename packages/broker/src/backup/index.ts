/** The hooks through which a backup service reads the node's logs and metadata. */

export type { BackupHost, BackupService, BackupStatus, GroupProgress, PartitionProgress, TierReader } from "./ports.ts";
export { backupSubsystem, type RemoteStorageFactories } from "./subsystem.ts";
