import type { Partition, RemoteTier, ReplicaServices } from "../partitions/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { addBackupHandlers } from "./add-handlers.ts";
import { backupHost } from "./backup-host.ts";
import { recordBackupMark } from "./backup-mark.ts";
import { discardDeletedTopicsHandler } from "./discard-deleted-topics.ts";
import { checkDeletedTopics, checkTierless } from "./findings.ts";
import { backupPeerHandlers } from "./peer-requests.ts";
import type { BackupHost, BackupService, TierReader } from "./ports.ts";

export interface RemoteStorageFactories {
  readonly createBackup?: ((host: BackupHost) => BackupService) | undefined;
  readonly createTierReader?: ((host: BackupHost) => TierReader) | undefined;
}

export interface BackupSubsystem extends Subsystem {
  /** Null if backup is off. */
  readonly service: BackupService | null;
  /** Null if backup is on. */
  readonly tierReader: TierReader | null;
  readonly tier: RemoteTier<Partition> | undefined;
}

/** Runs the node's backup service or, without one, its reader of tiered records. */
export function backupSubsystem(
  services: ReplicaServices,
  connections: Pick<BackupHost, "isConnected">,
  factories: RemoteStorageFactories,
  groups: Pick<BackupHost, "restoreGroup" | "settledDeletions">,
): BackupSubsystem {
  const host = backupHost(services, connections, groups);
  const service = factories.createBackup?.(host) ?? null;
  const tierReader = service === null ? (factories.createTierReader?.(host) ?? null) : null;
  const unreadable = () => services.replicas.all().filter((partition) => tierReader?.canRead(partition) !== true);
  return {
    service,
    tierReader,
    tier: (service ?? tierReader)?.tier,
    addHandlers(add) {
      addBackupHandlers(add, service?.operations ?? null, tierReader);
      add(discardDeletedTopicsHandler(services));
    },
    peerHandlers: backupPeerHandlers(service),
    onMetadata({ before, after, delta: { topicsCreated, topicsDeleted, deletedChanged, configsChanged } }) {
      const { nodeId } = services.options;
      // One change can include both the fencing and its end.
      if (before.nodes.get(nodeId) !== after.nodes.get(nodeId)) service?.livenessChanged?.();
      const kept = deletedChanged.flatMap((change) => change.after ?? []);
      service?.topicsChanged(
        [...topicsCreated, ...topicsDeleted, ...kept, ...configsChanged].map(({ topicId }) => topicId),
      );
    },
    *findings() {
      yield* service?.findings() ?? checkTierless(services.options.nodeId, unreadable());
      yield* tierReader?.findings() ?? [];
      yield* checkDeletedTopics(services.image(), services.ports.clock.nowMs(), service?.status().ageMsMax ?? null);
    },
    whileOpen: (lifetime) => lifetime.onEnd(() => (service ?? tierReader)?.stop()),
    whileRegistered(lifetime) {
      lifetime.run(recordBackupMark(services, service !== null));
      (service ?? tierReader)?.start?.();
    },
    whileController(lifetime) {
      lifetime.onEnd(() => (service ?? tierReader)?.controllerChanged?.(false));
      (service ?? tierReader)?.controllerChanged?.(true);
    },
  };
}
