/** The hooks through which a backup service reads the node's logs and metadata. */

export { addBackupHandlers } from "./add-handlers.ts";
export { askBackupPeer, backupPeerHandlers } from "./peer-requests.ts";
export type { BackupHost, BackupService, BackupStatus, TierReader } from "./ports.ts";
