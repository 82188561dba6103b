import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { META_FILE } from "@chronik/broker/internal";
import { existingDirectory, parseProperties, readTextFile, UsageError } from "@chronik/common";
import { uuidFromBase64 } from "@chronik/kafka-protocol";
import type { EpochStart } from "@chronik/wal";

/** One of a Kafka broker's `log.dirs`. It is only ever read. */
export interface KafkaLogDir {
  /** Absolute path. */
  readonly path: string;
  readonly nodeId: number;
  /** Null for broker versions without cluster ids. */
  readonly clusterId: string | null;
  /** Whether the broker has a metadata log, which may be in another directory. */
  readonly isKraft: boolean;
  /** Whether the broker shut down cleanly. */
  readonly isClean: boolean;
  readonly replicas: readonly KafkaReplica[];
  /** Path of the KRaft metadata log. Null if it is in another directory or the cluster used ZooKeeper. */
  readonly metadataDir: string | null;
}

/** A partition replica as the broker left it on disk. */
export interface KafkaReplica {
  readonly topic: string;
  readonly partition: number;
  /** Absolute path. */
  readonly path: string;
  readonly owner: Pick<KafkaLogDir, "nodeId" | "isClean">;
  /** 32 hexadecimal digits, or null for broker versions without topic ids. */
  readonly topicId: string | null;
  /** The checkpointed log start offset, or null if the log starts with its first segment. */
  readonly logStartOffset: number | null;
  /** Kafka may truncate the log to this offset when it restarts. */
  readonly settledOffset: number;
  /** Everything below this offset was synced. */
  readonly recoveryPoint: number;
  /** The last epoch may contain no records. */
  readonly epochs: readonly EpochStart[];
}

export const METADATA_TOPIC = "__cluster_metadata";
const PARTITION_DIRECTORY = /^([a-zA-Z0-9._-]{1,249})-(\d+)$/;
/** Replicas that were deleted or are moving to another directory of the same broker. */
const TRANSIENT_DIRECTORY = /\.[0-9a-f]{32}-(delete|future|stray)$/;

/** @throws UsageError if the path is not a Kafka log directory. */
export function readKafkaLogDir(argument: string): KafkaLogDir {
  const path = existingDirectory(argument);
  const meta = readMeta(path);
  const names = readdirSync(path);
  const isClean = names.includes(".kafka_cleanshutdown");
  const owner = { nodeId: meta.nodeId, isClean };
  const logStart = readCheckpoint(join(path, "log-start-offset-checkpoint"));
  const highWatermark = readCheckpoint(join(path, "replication-offset-checkpoint"));
  const recoveryPoint = readCheckpoint(join(path, "recovery-point-offset-checkpoint"));
  const directories = names.flatMap((name) => {
    const [, topic, partition] = TRANSIENT_DIRECTORY.test(name) ? [] : (PARTITION_DIRECTORY.exec(name) ?? []);
    return topic === undefined || !statSync(join(path, name)).isDirectory() ? [] : [{ name, topic, partition }];
  });
  const metadata = directories.find(({ topic }) => topic === METADATA_TOPIC);
  const replicas = directories
    .filter(({ topic }) => topic !== METADATA_TOPIC)
    .map(({ name, topic, partition }): KafkaReplica => {
      const directory = join(path, name);
      const synced = recoveryPoint.get(name) ?? 0;
      return {
        topic: topic!,
        partition: Number(partition),
        path: directory,
        owner,
        topicId: readTopicId(directory),
        logStartOffset: logStart.get(name) ?? null,
        settledOffset: Math.min(highWatermark.get(name) ?? 0, synced),
        recoveryPoint: synced,
        epochs: readEpochs(directory),
      };
    });
  return { path, ...meta, isClean, replicas, metadataDir: metadata ? join(path, metadata.name) : null };
}

export function readMeta(path: string): Pick<KafkaLogDir, "nodeId" | "clusterId" | "isKraft"> {
  const file = join(path, META_FILE);
  if (!existsSync(file)) {
    const inside = readdirSync(path).find((name) => existsSync(join(path, name, META_FILE)));
    const hint = inside === undefined ? "; specify a directory from log.dirs" : `; did you mean ${join(path, inside)}?`;
    throw new UsageError(`${path} is not an Apache Kafka log directory: ${META_FILE} is missing${hint}`);
  }
  const { settings } = parseProperties(readTextFile(file, { allowLatin1: true }), file);
  const values = new Map(settings.map(({ name, value }) => [name, value]));
  if (values.has("chronik.format.version")) {
    throw new UsageError(`${path} is already a Chronik data directory; start a node with --data ${path}`);
  }
  const id = values.get("node.id") ?? values.get("broker.id");
  if (id === undefined || !/^\d+$/.test(id)) {
    throw new UsageError(`${file} was not written by Apache Kafka: it has neither node.id nor broker.id`);
  }
  return { nodeId: Number(id), clusterId: values.get("cluster.id") ?? null, isKraft: values.get("version") === "1" };
}

/** Reads offsets by partition directory name. Format: a version, a count, then `topic partition offset` lines. */
function readCheckpoint(file: string): ReadonlyMap<string, number> {
  const lines = linesOf(file).slice(2);
  return new Map(
    lines.flatMap((line) => {
      const [, topic, partition, offset] = /^(\S+) (\d+) (\d+)$/.exec(line) ?? [];
      return topic === undefined ? [] : [[`${topic}-${partition}`, Number(offset)]];
    }),
  );
}

function readTopicId(directory: string): string | null {
  const line = linesOf(join(directory, "partition.metadata")).find((each) => each.startsWith("topic_id: "));
  return line === undefined ? null : uuidFromBase64(line.slice("topic_id: ".length).trim());
}

function readEpochs(directory: string): EpochStart[] {
  return linesOf(join(directory, "leader-epoch-checkpoint"))
    .slice(2)
    .map((line) => line.split(" ").map(Number))
    .flatMap(([epoch, startOffset]) => (startOffset === undefined ? [] : [{ epoch: epoch!, startOffset }]));
}

/** Returns no lines if the file does not exist. */
function linesOf(file: string): string[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, "utf8")
    .split("\n")
    .filter((line) => line !== "");
}

/** Returns `<topic>-<partition>`. */
export function replicaName({ path }: Pick<KafkaReplica, "path">): string {
  return basename(path);
}
