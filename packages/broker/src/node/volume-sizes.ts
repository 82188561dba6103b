/* The sizes that follow the volume of the data directory. The partitions' journal sizes itself by the free space. */
import { type BrokerOptions, NODE_CONFIGS, shareGroupOptions } from "../config/index.ts";
import { volumeSizeOf } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";

const MIB = 1024 * 1024;
/** The smallest volume on which a node is tested. */
const VOLUME_BYTES_MIN = 100 * MIB;
/** A file system uses part of its device for itself, so it is smaller than the size that the operator asked for. */
const FILE_SYSTEM_SHARE_MIN = 0.8;

const RESERVE_BYTES_MAX = 16 * MIB;
const RESERVE_BYTES_MIN = 2 * MIB;
/** The fraction of the volume for a file of the metadata log, or for a segment of an internal topic. */
const FILE_SHARE = 1 / 64;
/** Entries between two snapshots if the reserve has its maximum size. */
const SNAPSHOT_ENTRIES_MAX = 10_000;

export interface MetadataLogSizes {
  /**
   * Space preallocated for the metadata log, on which other nodes depend even while the disk is full. It holds
   * everything written until a snapshot frees its files.
   */
  readonly reserveBytes: number;
  readonly snapshotEntries: number;
}

/** Uses the size of the volume, not its free space: a restart on a full disk must not shrink the reserve. */
export function metadataLogSizes(ports: Pick<BrokerPorts, "disk">, dataDir: string): MetadataLogSizes {
  const totalBytes = volumeSizeOf(ports, dataDir);
  let reserveBytes = RESERVE_BYTES_MAX;
  while (reserveBytes > RESERVE_BYTES_MIN && reserveBytes > totalBytes * FILE_SHARE) reserveBytes /= 2;
  return { reserveBytes, snapshotEntries: (SNAPSHOT_ENTRIES_MAX * reserveBytes) / RESERVE_BYTES_MAX };
}

type SegmentConfigName = `${"offsets.topic" | "transaction.state.log" | "share.coordinator.state.topic"}.segment.bytes`;

/**
 * Lowers the default segment sizes of the internal topics. An active segment is not compacted, so the commits of a
 * single group would otherwise fill a small volume.
 */
export function withFittingSegments(ports: Pick<BrokerPorts, "disk">, options: BrokerOptions): BrokerOptions {
  const limitBytes = Math.max(1, Math.floor((volumeSizeOf(ports, options.dataDir) * FILE_SHARE) / MIB)) * MIB;
  const fit = (name: SegmentConfigName, sizeBytes: number): number => {
    const isSet = options.nodeConfigs.get(name)?.source === "static" || `${sizeBytes}` !== NODE_CONFIGS[name].default;
    return isSet ? sizeBytes : Math.min(sizeBytes, limitBytes);
  };
  const { offsetsTopicSegmentBytes, transactions, shareGroups } = options;
  const shareBytes = fit("share.coordinator.state.topic.segment.bytes", shareGroupOptions(options).topicSegmentBytes);
  const transactionBytes = fit("transaction.state.log.segment.bytes", transactions.topicSegmentBytes);
  return {
    ...options,
    offsetsTopicSegmentBytes: fit("offsets.topic.segment.bytes", offsetsTopicSegmentBytes),
    transactions: { ...transactions, topicSegmentBytes: transactionBytes },
    shareGroups: { ...shareGroups, topicSegmentBytes: shareBytes },
  };
}

export function warnOfSmallVolume(ports: Pick<BrokerPorts, "disk" | "logger">, directory: string): void {
  const totalBytes = volumeSizeOf(ports, directory);
  if (totalBytes >= VOLUME_BYTES_MIN * FILE_SYSTEM_SHARE_MIN) return;
  const sizes = `it has ${Math.floor(totalBytes / MIB)} MiB, and a node needs at least ${VOLUME_BYTES_MIN / MIB} MiB`;
  ports.logger.warn(`the volume is too small: ${sizes}. Enlarge it, or writes may fail`, { directory });
}
