import { booleanConfig, intConfig, longConfig, stringConfig } from "./config-definition.ts";
import type { TopicSettings } from "./setting.ts";

/** Continuous backup to object storage. */
export const BACKUP_CONFIGS = {
  "remote.storage.url": stringConfig({
    default: null,
    doc:
      "The location of the cluster's continuous backup: s3://bucket/prefix, optionally with the parameters endpoint, " +
      "region, addressing, encryption and kms-key, or file:///directory. Set the same value on every node. If not " +
      "set, backup is off.",
  }),
  "remote.backup.max.age.ms": intConfig({
    default: 60_000,
    min: 1000,
    doc:
      "The maximum age in milliseconds of committed data that is not in the backup yet. The cluster starts a restore " +
      "point three times within this time, and reports a problem if the age is exceeded.",
  }),
  "remote.backup.retention.ms": longConfig({
    default: 604_800_000,
    min: 1000,
    doc:
      "How far back in milliseconds the cluster can be restored. After one day, only one restore point per hour " +
      "is kept.",
  }),
  "remote.backup.shutdown.timeout.ms": intConfig({
    default: 10_000,
    min: 0,
    max: 3_600_000,
    doc:
      "How long in milliseconds a node that shuts down cleanly waits for a last restore point. Without that " +
      "point, it exits with code 1, unless other nodes continue the backup. 0 turns both off. Give the process at " +
      "least 10 seconds more than this to stop.",
  }),
  "remote.fetch.cache.bytes": longConfig({
    default: 134_217_728,
    min: 16_777_216,
    doc:
      "The memory in bytes in which a node caches the records of tiered topics that it reads from remote storage. " +
      "The default is smaller on a node with less than 2 GiB of memory.",
  }),
} as const;

const localRetention = (name: string, doc: string) =>
  longConfig({ default: -2, min: -2, doc: `${doc} -1 means no limit, and -2 the value of ${name}.` });

/** The topic configurations of tiered storage (KIP-405). */
export const TIERING_CONFIGS = {
  "local.retention.bytes": {
    definition: localRetention(
      "retention.bytes",
      "With remote.storage.enable, the size to which a partition is reduced on the nodes' disks.",
    ),
    nodeName: "log.local.retention.bytes",
    member: "localRetentionBytes",
    isInKafka: true,
  },
  "local.retention.ms": {
    definition: localRetention(
      "retention.ms",
      "With remote.storage.enable, how long in milliseconds records stay on the nodes' disks.",
    ),
    nodeName: "log.local.retention.ms",
    member: "localRetentionMs",
    isInKafka: true,
  },
  "remote.log.copy.disable": {
    definition: booleanConfig({
      default: false,
      doc: "Whether the nodes stop removing records of a tiered topic from their disks. The backup continues.",
    }),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
  "remote.log.delete.on.disable": {
    definition: booleanConfig({
      default: false,
      doc: "Whether remote.storage.enable may be turned off, which deletes the records that are only in remote storage.",
    }),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
  "remote.storage.enable": {
    definition: booleanConfig({
      default: false,
      doc: "Whether records beyond local.retention.ms or local.retention.bytes are kept only at remote.storage.url.",
    }),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
} as const satisfies TopicSettings;
