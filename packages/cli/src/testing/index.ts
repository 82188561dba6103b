/** Internals for the tests in `apps/server/test`, which run the commands against real nodes. */
export { CheckpointFile } from "../backup/verify-checkpoint.ts";
export { completionLines } from "../completion/commands.ts";
export type { ShellName } from "../completion/shells.ts";
export type { FetchNames } from "../completion/suggest.ts";
export { isConnectionOption } from "../connection-options.ts";
export type { Detail, Example } from "../documented-command.ts";
export { Interruption } from "../interruption.ts";
export { type Member, membersOf, type Quorum, readMembers } from "../members/members.ts";
export { type ConsumeFlags, printRecords } from "../records/consume.ts";
export { NonBlockingOutput } from "../records/non-blocking-output.ts";
export { type ProduceFlags, writeLines } from "../records/produce.ts";
export type { ClusterStatus, NodeStatus } from "../status/cluster-status.ts";
export { markControllers } from "../status/controllers.ts";
export { readLogDirs } from "../status/log-dirs.ts";
export { problemsOf } from "../status/problems.ts";
export type { StatusFlags } from "../status/status.ts";
export { formatBytes, statusLines } from "../status/status-lines.ts";
export { type ClusterFlags, withCluster } from "../with-cluster.ts";
