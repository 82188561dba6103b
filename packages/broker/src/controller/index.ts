/** The metadata quorum, the duties of its leader, and the APIs that change the cluster. */

export { validateAlteration } from "./handlers/configs/quota-alterations.ts";
export { finalizeOnUse } from "./handlers/finalize-on-use.ts";
export type { ReplicaCondition, ReplicaConditionSource } from "./handlers/reassignments/ports.ts";
export type { ClusterServices } from "./handlers/services.ts";
export { directoryOf } from "./quorum/directory-of.ts";
export { HOW_TO_MIGRATE } from "./quorum/earlier-release.ts";
export { connectionIncarnation } from "./quorum/incarnation.ts";
export { PeerConnections } from "./quorum/peer-connections.ts";
export { Quorum } from "./quorum/quorum.ts";
export {
  type Elsewhere,
  hasForgotten,
  NodeMemory,
  recordedDirectoryId,
  recordedElsewhere,
  recordedRaftEnd,
} from "./raft/node-memory.ts";
export { configurationInNodeIds, inNodeIds } from "./raft/raft-group.ts";
export { openRaftLog } from "./raft/raft-log.ts";
export { elsewhereIn } from "./raft/remember-elsewhere.ts";
export { DiskMonitor, type DiskStall } from "./stall/disk-monitor.ts";
export {
  canVote,
  describeImpact,
  formsMajority,
  isInSync,
  othersPossible,
  stopImpact,
  stopsWith,
} from "./stop/stop-impact.ts";
export type { StopVerdict } from "./stop/stop-lease.ts";
export { configuredUsersSubsystem } from "./subsystems/configured-users.ts";
export { controllerSubsystem } from "./subsystems/controller.ts";
export { electionSubsystem } from "./subsystems/elections.ts";
export { type MetadataLogSubsystem, metadataLogSubsystem } from "./subsystems/metadata-log.ts";
export { quorumSubsystem } from "./subsystems/quorum.ts";
export { type LogReport, registrationSubsystem } from "./subsystems/registration.ts";
export { stalledDiskSubsystem } from "./subsystems/stalled-disks.ts";
export { stopLeaseSubsystem } from "./subsystems/stop-lease.ts";
export { type StoredAges, timeSubsystem } from "./subsystems/time.ts";
export { recordsTime, skippingClock, skippingTime } from "./time/client-time.ts";
export { ClusterClock } from "./time/cluster-clock.ts";
export type { ExpiryTime, RetentionTime } from "./time/retention-time.ts";
