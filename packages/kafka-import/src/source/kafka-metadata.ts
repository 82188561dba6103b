import { readdirSync } from "node:fs";
import { join } from "node:path";
import { decodeRecords, isControlBatch, ProtocolError } from "@chronik/kafka-protocol";
import { isLogFileName } from "@chronik/wal/internal";
import { ImportRejectedError } from "../import-rejected-error.ts";
import type { LogEnd } from "./log-end.ts";
import { decodeMetadataRecord, type MetadataRecord } from "./metadata-records.ts";
import { SegmentReader } from "./segment-reader.ts";

type RecordOf<Kind extends MetadataRecord["kind"]> = Extract<MetadataRecord, { readonly kind: Kind }>;

export type KafkaPartitionState = Pick<
  RecordOf<"partition">,
  "replicas" | "removingReplicas" | "isr" | "eligibleLeaderReplicas" | "lastKnownElr" | "leaderEpoch"
>;

export interface KafkaTopic {
  readonly topicId: string;
  readonly name: string;
  readonly partitions: Map<number, KafkaPartitionState>;
}

/** Kafka's config resource types. */
export const CONFIG_RESOURCE = { topic: 2, broker: 4, clientMetrics: 16, group: 32 } as const;

/** The resource name of the defaults for all brokers. */
export const ALL_BROKERS = "";

/** The `leader` of a partition change that keeps the current leader. */
const SAME_LEADER = -2;

/** Cluster metadata, built by replaying a KRaft metadata log. */
export class KafkaMetadata {
  readonly topics = new Map<string, KafkaTopic>();
  readonly acls = new Map<string, RecordOf<"acl">>();
  readonly scramCredentials = new Map<string, RecordOf<"scramCredential">>();
  readonly quotas = new Map<string, RecordOf<"clientQuota">>();
  readonly delegationTokens = new Set<string>();
  /** Keyed by resource type and name, then by configuration name. */
  readonly configs = new Map<string, Map<string, string>>();
  nextProducerId = 0;
  /** The end of the metadata log. */
  end: LogEnd = { epoch: -1, endOffset: 0 };
  /** The file in which an incomplete or corrupt batch has ended the reading, or null. */
  badFile: string | null = null;
  /** Records of the open metadata transaction, which may never be committed. */
  #open: MetadataRecord[] | null = null;

  take(record: MetadataRecord): void {
    if (record.kind === "begin") this.#open = [];
    else if (record.kind === "abort") this.#open = null;
    else if (record.kind === "end") {
      for (const held of this.#open ?? []) this.#apply(held);
      this.#open = null;
    } else if (this.#open !== null) this.#open.push(record);
    else this.#apply(record);
  }

  configsOf(resource: keyof typeof CONFIG_RESOURCE, name: string): ReadonlyMap<string, string> {
    return this.configs.get(configKey(CONFIG_RESOURCE[resource], name)) ?? new Map();
  }

  /** Returns the names of the resources of one type that have configurations. */
  configured(resource: keyof typeof CONFIG_RESOURCE): string[] {
    const prefix = configKey(CONFIG_RESOURCE[resource], "");
    return [...this.configs.keys()].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  }

  #apply(record: MetadataRecord): void {
    switch (record.kind) {
      case "topic":
        this.topics.set(record.topicId, { topicId: record.topicId, name: record.name, partitions: new Map() });
        return;
      case "removeTopic":
        this.configs.delete(configKey(CONFIG_RESOURCE.topic, this.topics.get(record.topicId)?.name ?? ""));
        this.topics.delete(record.topicId);
        return;
      case "partition":
        this.topics.get(record.topicId)?.partitions.set(record.partitionId, record);
        return;
      case "partitionChange":
        return this.#changePartition(record);
      case "config":
        return this.#configure(record);
      case "acl":
        this.acls.set(record.id, record);
        return;
      case "removeAcl":
        this.acls.delete(record.id);
        return;
      case "scramCredential":
        this.scramCredentials.set(`${record.mechanism} ${record.name}`, copied(record));
        return;
      case "removeScramCredential":
        this.scramCredentials.delete(`${record.mechanism} ${record.name}`);
        return;
      case "clientQuota": {
        const key = JSON.stringify([record.entity, record.key]);
        if (record.remove) this.quotas.delete(key);
        else this.quotas.set(key, record);
        return;
      }
      case "delegationToken":
        this.delegationTokens.add(record.tokenId);
        return;
      case "removeDelegationToken":
        this.delegationTokens.delete(record.tokenId);
        return;
      case "producerIds":
        this.nextProducerId = record.nextProducerId;
    }
  }

  #changePartition(change: RecordOf<"partitionChange">): void {
    const partitions = this.topics.get(change.topicId)?.partitions;
    const before = partitions?.get(change.partitionId);
    if (partitions === undefined || before === undefined) return;
    partitions.set(change.partitionId, {
      replicas: change.replicas ?? before.replicas,
      removingReplicas: change.removingReplicas ?? before.removingReplicas,
      isr: change.isr ?? before.isr,
      eligibleLeaderReplicas: change.eligibleLeaderReplicas ?? before.eligibleLeaderReplicas,
      lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
      leaderEpoch: before.leaderEpoch + (change.leader === SAME_LEADER ? 0 : 1),
    });
  }

  #configure({ resourceType, resourceName, name, value }: RecordOf<"config">): void {
    const key = configKey(resourceType, resourceName);
    const configs = this.configs.get(key) ?? new Map<string, string>();
    if (value === null) configs.delete(name);
    else configs.set(name, value);
    if (configs.size === 0) this.configs.delete(key);
    else this.configs.set(key, configs);
  }
}

/** Copies the byte fields, which are views into the read buffer. */
function copied(record: RecordOf<"scramCredential">): RecordOf<"scramCredential"> {
  const { salt, storedKey, serverKey } = record;
  return { ...record, salt: salt.slice(), storedKey: storedKey.slice(), serverKey: serverKey.slice() };
}

function configKey(resourceType: number, name: string): string {
  return `${resourceType} ${name}`;
}

const SNAPSHOT = /^(\d{20})-(\d{10})\.checkpoint$/;

/**
 * Reads the latest snapshot of a metadata log and the records after it. A torn tail is ignored, since records that no
 * majority acknowledged were never committed.
 *
 * @throws ImportRejectedError if the log is corrupt or has an unknown version.
 */
export function readKafkaMetadata(directory: string): KafkaMetadata {
  const names = readdirSync(directory).sort();
  const snapshot = names.findLast((name) => SNAPSHOT.test(name));
  const [, from = 0, epoch = -1] = SNAPSHOT.exec(snapshot ?? "")?.map(Number) ?? [];
  const metadata = new KafkaMetadata();
  try {
    if (snapshot !== undefined && !readFile(join(directory, snapshot), 0, metadata)) {
      throw new ProtocolError("INVALID_BATCH", `${snapshot} is corrupt`);
    }
    metadata.end = { epoch, endOffset: from };
    const segments = names.filter(isLogFileName).map((name) => join(directory, name));
    metadata.badFile = segments.find((path) => !readFile(path, from, metadata)) ?? null;
    return metadata;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ImportRejectedError(`cannot read Kafka's metadata log in ${directory}: ${error.message}`, {
      cause: error,
    });
  }
}

/** Returns false if the file ends with an invalid batch. */
function readFile(path: string, fromOffset: number, metadata: KafkaMetadata): boolean {
  const reader = new SegmentReader(path);
  for (const { header, bytes } of reader) {
    const { attributes, partitionLeaderEpoch: epoch, baseOffset, lastOffsetDelta } = header;
    const endOffset = baseOffset + lastOffsetDelta + 1;
    if (endOffset > metadata.end.endOffset) metadata.end = { epoch, endOffset };
    if (isControlBatch(attributes)) continue;
    for (const { offset, value } of decodeRecords(bytes)) {
      const record = offset < fromOffset || value === null ? null : decodeMetadataRecord(value);
      if (record !== null) metadata.take(record);
    }
  }
  return reader.badEnd === null;
}
