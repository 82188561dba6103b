import { NODE_SYNONYMS, STANDARD_TOPIC_CONFIG } from "../config/index.ts";
import { applyCommand, inheritedRetention, METADATA_RULES, tieringConflict } from "../metadata/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";
import { askBackupPeer } from "./peer-requests.ts";
import type { BackupHost } from "./ports.ts";

/** Connects a backup service to the components of a node. */
export function backupHost(
  services: ReplicaServices,
  connections: Pick<BackupHost, "isConnected">,
  groups: Pick<BackupHost, "restoreGroup" | "settledDeletions">,
): BackupHost {
  const { ports, options, replicas, image, controllerId, syncMetadata, propose } = services;
  return {
    ports,
    image,
    controllerId,
    ...groups,
    syncMetadata: (done) => syncMetadata((ok) => replicas.afterChanges(() => done(ok))),
    propose: (command, limits, done) => propose(command, limits, (result) => replicas.afterChanges(() => done(result))),
    retentionNowMs: (ageMs) => services.retentionTime.nowMs(ageMs),
    nodeId: options.nodeId,
    clusterId: options.clusterId,
    backupRetentionMs() {
      const setting = services.config.options.nodeConfigs.get("remote.backup.retention.ms");
      return setting && Number(setting.value);
    },
    topicDefaults: () => ownTopicDefaults(services),
    hasSchemaRegistry: () => ports.subjects !== undefined,
    transactionTimeoutMsMax: options.transactions.timeoutMsMax,
    partitions: () => replicas.withDeleted.all(),
    holdWrites: (isHeld) => replicas.holdWrites(isHeld),
    voters: () => services.quorum.configuration.voters,
    isConnected: (node) => connections.isConnected(node),
    pauseCommits: (isPaused) => replicas.pauseCommits(isPaused),
    validate: (command) =>
      applyCommand(image(), command, image().appliedIndex + 1, METADATA_RULES).result.message ??
      tieringConflict(new Map(command.configs.map(({ name, value }) => [name, value])), services.config.topicDefaults),
    ask(node, request, timeoutMs, done) {
      const address = services.addressOf(node);
      if (address === undefined) ports.timers.defer(() => done(new Error("its address is not known")));
      else askBackupPeer(ports.network, { address, request, timeoutMs }, done);
    },
  };
}

/** Retention and the age of segments are taken from their effective values, because they may be set in hours. */
function ownTopicDefaults({ config: { options } }: ReplicaServices): Record<string, string> {
  const defaults: Record<string, string> = {};
  for (const name of Object.values(NODE_SYNONYMS)) {
    const setting = options.nodeConfigs.get(name);
    if (setting?.source === "static") defaults[name] = setting.value;
  }
  const standard = inheritedRetention(STANDARD_TOPIC_CONFIG);
  for (const [at, { name, value }] of inheritedRetention(options.topicDefaults).entries()) {
    if (value !== standard[at]!.value) defaults[NODE_SYNONYMS[name as keyof typeof NODE_SYNONYMS]] = value;
  }
  const { segmentMs } = options.topicDefaults;
  if (segmentMs !== STANDARD_TOPIC_CONFIG.segmentMs) defaults[NODE_SYNONYMS["segment.ms"]] ??= String(segmentMs);
  return defaults;
}
