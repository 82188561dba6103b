/** The metadata quorum, the duties of its leader, and the APIs that change the cluster. */

export { AutoRebalance } from "./duties/auto-rebalance.ts";
export { BootstrapUsers } from "./duties/bootstrap-users.ts";
export { Controller } from "./duties/controller.ts";
export { ControllerPlacement } from "./duties/controller-placement.ts";
export { DefaultUncleanElections } from "./duties/default-unclean-elections.ts";
export { DiskReport } from "./duties/disk-report.ts";
export { ExpiredTokens } from "./duties/expired-tokens.ts";
export { FeatureUpgrade } from "./duties/feature-upgrade.ts";
export { LeaderBalance } from "./duties/leader-balance.ts";
export { Registration } from "./duties/registration.ts";
export { ReplicaGrowth } from "./duties/replica-growth.ts";
export { addControllerHandlers } from "./handlers/add-handlers.ts";
export { validateAlteration } from "./handlers/configs/quota-alterations.ts";
export { finalizeOnUse } from "./handlers/finalize-on-use.ts";
export type { ReplicaCondition, ReplicaConditionSource } from "./handlers/reassignments/ports.ts";
export type { QuorumServices } from "./handlers/services.ts";
export { directoriesIn, directoryOf } from "./quorum/directory-of.ts";
export { connectionIncarnation } from "./quorum/incarnation.ts";
export { PeerConnections } from "./quorum/peer-connections.ts";
export { Quorum } from "./quorum/quorum.ts";
export { LeaderWatch } from "./raft/leader-watch.ts";
export {
  type Elsewhere,
  hasForgotten,
  NodeMemory,
  recordedDirectoryId,
  recordedElsewhere,
  recordedRaftEnd,
} from "./raft/node-memory.ts";
export { ProposalGatherer } from "./raft/proposal-gatherer.ts";
export { configurationInNodeIds, inNodeIds, RaftGroup } from "./raft/raft-group.ts";
export { openRaftLog } from "./raft/raft-log.ts";
export { RaftTicker, TICK_MS } from "./raft/raft-ticker.ts";
export { StopArbiter } from "./stop/stop-arbiter.ts";
export {
  describeImpact,
  formsMajority,
  isInSync,
  othersPossible,
  stopImpact,
  stopsWith,
} from "./stop/stop-impact.ts";
export { StopLease, type StopVerdict } from "./stop/stop-lease.ts";
export { recordsTime, skippingClock } from "./time/client-time.ts";
export { ClockExchange } from "./time/clock-exchange.ts";
export { ClusterClock, type VerifiedClock } from "./time/cluster-clock.ts";
export { RetentionTime } from "./time/retention-time.ts";
