/** Commands that act as Kafka clients. They are bundled separately so that starting a node does not load them. */

export * from "./acls/acl-commands.ts";
export { backUpNow, listBackup } from "./backup/backup-commands.ts";
export { discardTopics } from "./backup/discard.ts";
export { confirmMove, releaseHold } from "./backup/ownership-commands.ts";
export { repairBackup } from "./backup/repair.ts";
export { restoreTopic } from "./backup/restore-topic.ts";
export { verifyBackup } from "./backup/verify.ts";
export { electLeadersCommand } from "./balance/elect.ts";
export { movePartitions } from "./balance/move.ts";
export { cancelMoves, listMoves } from "./balance/moves-in-progress.ts";
export { rebalance } from "./balance/rebalance.ts";
export { compareCommand } from "./compare/compare.ts";
export { readClusterNames } from "./completion/cluster-names.ts";
export * from "./configs/config-commands.ts";
export * from "./features/feature-commands.ts";
export {
  deleteGroupsCommand,
  deleteOffsetsCommand,
  describeGroupsCommand,
  listGroupsCommand,
  resetGroup,
} from "./groups/group-commands.ts";
export { drainMembers } from "./members/drain.ts";
export { demoteMember, listMembers, promoteMember, removeMember } from "./members/member-commands.ts";
export { importUsersCommand } from "./mirror/import-users.ts";
export { promoteMirrorCommand } from "./mirror/promote.ts";
export { startMirrorCommand } from "./mirror/start.ts";
export { mirrorStatusCommand } from "./mirror/status.ts";
export { stopMirrorCommand } from "./mirror/stop.ts";
export { acknowledgeLoss } from "./partitions/acknowledge-loss.ts";
export { listPartitions } from "./partitions/list-partitions.ts";
export { redriveCommand, showDeadLetters } from "./queues/dead-letter-commands.ts";
export * from "./queues/job-commands.ts";
export * from "./queues/pause-commands.ts";
export { describeQueue, listQueues } from "./queues/queue-commands.ts";
export { drainCommand, removeJobCommand } from "./queues/remove-commands.ts";
export { showJobs } from "./queues/show-jobs.ts";
export * from "./quotas/quota-commands.ts";
export { consume } from "./records/consume.ts";
export { produce } from "./records/produce.ts";
export { diffSchemaVersions } from "./schemas/diff.ts";
export { checkSchema, deleteSchemas, listSchemas, registerSchema, showSchema } from "./schemas/schema-commands.ts";
export { compatibilityCommand, modeCommand } from "./schemas/settings.ts";
export { showStatus } from "./status/status.ts";
export * from "./tokens/token-commands.ts";
export {
  alterTopic,
  createTopicsCommand,
  deleteTopicsCommand,
  describeTopicsCommand,
  listTopics,
} from "./topics/topic-commands.ts";
export { trimTopic } from "./topics/trim-topic.ts";
export * from "./transactions/transaction-commands.ts";
export * from "./users/user-commands.ts";
