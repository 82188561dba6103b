import { dropNotes, Scope } from "@chronik/wal/internal";
import type { BackupService, TierReader } from "../backup/index.ts";
import {
  logEarlyAcks,
  type MaintenanceSubsystem,
  type PartitionSubsystem,
  readLostMarkers,
} from "../partitions/index.ts";
import { authorizerOf } from "../security/index.ts";
import type { NodeContext, RunningSubsystems, Subsystem } from "../subsystem/index.ts";
import { describeHealthHandler } from "./describe-health.ts";
import { describeLogDirsHandler } from "./describe-log-dirs.ts";
import { NodeHealth, ofNode } from "./node-health.ts";
import { checkPlaintextPeers } from "./peer-rules.ts";
import { checkSharedSettings } from "./shared-setting-rules.ts";

interface HealthInputs {
  readonly partitions: PartitionSubsystem;
  readonly maintenance: MaintenanceSubsystem;
  readonly backup: BackupService | null;
  /** Null if backup is on. */
  readonly tierReader: TierReader | null;
  readonly isDiskFull: () => boolean;
  readonly running: Pick<RunningSubsystems, "findings">;
}

export interface HealthSubsystem extends Subsystem {
  readonly checks: NodeHealth;
}

/** Checks the quorum, the topics and this node's replicas, and reports that with the findings of other subsystems. */
export function healthSubsystem({ ports, options, config }: NodeContext, inputs: HealthInputs): HealthSubsystem {
  const { backup, tierReader, running } = inputs;
  const { scrubber, journalSpace } = inputs.maintenance;
  const { services, links } = inputs.partitions;
  const { replicas, quorum, image, hasLeader } = services;
  const scope = new Scope(ports.timers);
  const health = new NodeHealth({
    ...ports,
    scope,
    self: options.nodeId,
    dataDir: options.dataDir,
    image,
    partitions: () => replicas.all(),
    voters: () => quorum.configuration.voters,
    hasLeader,
    nodesOfOtherCluster: () => quorum.nodesOfOtherCluster(),
    linkDownMs: (node) => links.downMs(node),
    transactionTimeoutMsMax: options.transactions.timeoutMsMax,
    configured: () => config.options,
    corruption: () => scrubber.findings,
    blocksRemoval: (key) => scrubber.removals.isBlocked(key),
    dropNotes: () => dropNotes(ports.disk, options.dataDir),
    lostMarkers: () => readLostMarkers(ports.disk, options.dataDir),
    awaitsDiskSpace: (partition) => replicas.awaitsDiskSpace(partition),
    isJournalDiskLow: () => journalSpace.isLow,
    diskState: { isFull: inputs.isDiskFull, readVolume: () => ports.disk.volume?.(options.dataDir) },
    backup,
    abandonedPoint: () => tierReader?.lastPoint() ?? null,
    subsystemFindings: () => running.findings(),
  });
  const startedMs = ports.clock.monotonicMs();
  return {
    checks: health,
    addHandlers(add) {
      add(describeLogDirsHandler(services), describeHealthHandler({ ...services, health }, authorizerOf(services)));
    },
    onMetadata({ delta }) {
      health.imageChanged(delta);
      logEarlyAcks(ports.logger, [...delta.topicsCreated, ...delta.configsChanged]);
    },
    *findings() {
      yield* checkPlaintextPeers(options, ports.clock.monotonicMs() - startedMs);
      for (const finding of checkSharedSettings(image(), options)) yield ofNode(finding, options.nodeId);
    },
    // An inherited authorizer can keep the operator from asking for the findings.
    whileServing() {
      for (const { kind, message, advice } of checkSharedSettings(image(), options)) {
        if (kind === "overruledSetting") ports.logger.info(`${message}; ${advice}`);
      }
    },
    whileOpen: (lifetime) => lifetime.onEnd(() => scope.close()),
  };
}
