import { command, createFinding, type Finding, topicArgument } from "../finding.ts";
import { anyNodeBacksUp, type MetadataImage, NO_LEADER, topicNamed } from "../metadata/index.ts";
import type { Partition } from "../partitions/index.ts";

/** By default, this leaves time for a transaction that was open at the deletion to time out. */
const LATE_DELETION_FACTOR = 2;
/** The default of `remote.backup.max.age.ms`, which a node assumes if only others have a backup. */
const ASSUMED_AGE_MS_MAX = 60_000;

/** Finds the tiered records that a node without remote storage cannot serve. */
export function* checkTierless(self: number, partitions: readonly Partition[]): Iterable<Finding> {
  const tiered = partitions.filter(({ startOffset, replica }) => startOffset < replica.logStartOffset);
  for (const topic of new Set(tiered.map((partition) => partition.topic))) {
    yield createFinding("unreadableTier", {
      isLocal: true,
      topic,
      advice: "set remote.storage.url, and restart the node",
      message: `topic ${topic} has records in remote storage, which node ${self} cannot read`,
    });
  }
}

/**
 * Reports the deleted topics that still occupy the disks.
 *
 * @param ownAgeMsMax `remote.backup.max.age.ms`, or null if this node has no backup.
 */
export function* checkDeletedTopics(
  image: MetadataImage,
  nowMs: number,
  ownAgeMsMax: number | null,
): Iterable<Finding> {
  const ageMsMax = ownAgeMsMax ?? (anyNodeBacksUp(image) ? ASSUMED_AGE_MS_MAX : null);
  for (const { name: topic, partitions, deleted } of image.deletedTopics?.values() ?? []) {
    const ageMs = Math.max(0, nowMs - deleted!.timeMs);
    const [offline, ...others] = partitions.filter(({ leader }) => leader === NO_LEADER);
    const full = partitions.flatMap(({ replicas }) => replicas).find((node) => image.nodes.get(node)?.diskFull);
    const state = `topic ${topic} was deleted ${Math.round(ageMs / 1000)} s ago, and stays on the disks`;
    const verb = others.length === 0 ? "has" : `and ${others.length} more have`;
    const causes = [
      ownAgeMsMax === null && (ageMsMax === null ? "the backup is off" : "not all nodes have remote.storage.url"),
      offline !== undefined && `its partition ${offline.partition} ${verb} no leader`,
      full !== undefined && `the disk of node ${full} is full`,
    ].filter(Boolean);
    const isProblem = ageMsMax === null || full !== undefined || ageMs > LATE_DELETION_FACTOR * ageMsMax;
    const remedy =
      ageMsMax === null
        ? "set remote.storage.url again"
        : "remove the cause, which a restore of the topic with --dry-run reports";
    const message = [`${state} until the backup has its last records`, ...causes].join("; ");
    const discard = command("backup", "discard", ...topicArgument(topic));
    if (offline !== undefined && ageMsMax !== null) {
      const nodes = [...new Set([offline, ...others].flatMap(({ replicas }) => replicas))].sort((a, b) => a - b);
      const { timeMs } = deleted!;
      const at = new Date(timeMs).toISOString();
      const rename = topicNamed(image, topic) === undefined ? [] : ["--as", `${topic}-old`];
      yield createFinding("offlineDeletedTopic", {
        isProblem,
        topic,
        message,
        advice:
          `start the nodes that have the missing records (${nodes.join(", ")}). If their data is lost, ` +
          "restore what the backup has, which includes the last records of the partitions that have a leader, and " +
          "only then discard the deleted topic",
        commands: [command("restore", "--topic", topic, "--at", at, ...rename, "--allow-partial"), discard],
      });
      continue;
    }
    yield createFinding("deletedTopic", {
      isProblem,
      topic,
      message,
      advice: isProblem
        ? `${remedy}; to free the space and lose the records that are not backed up, discard the topic`
        : "the cluster then removes its files",
      commands: isProblem ? [discard] : [],
    });
  }
}
