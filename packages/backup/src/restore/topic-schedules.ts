/** The rules that keep a restore from losing or repeating scheduled jobs. */
import {
  type Batch,
  type MetadataImage,
  scheduleSource,
  scheduleTarget,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import {
  type Decompression,
  decodeRecords,
  isTransactionalBatch,
  NO_PRODUCER_ID,
  ProtocolError,
} from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS, SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { rejected } from "../error.ts";
import type { RestoreTopicRequest } from "../messages.ts";

const SUFFIX = ".scheduled";
/** More than any batch of a schedule topic's leader. */
const DELIVERY_BYTES_MAX = 32 * 1024 * 1024;

/** Returns the name that `@chronik/queue` gives a queue's schedule topic. */
export function scheduleTopicOf(topic: string): string {
  return topic + SUFFIX;
}

/**
 * Returns the configuration that links the restored topic to its target or to its schedule topic, if it has one.
 *
 * Under another name, a schedule topic never keeps its target, which the original may deliver the same jobs to.
 */
export function scheduleLink(
  current: MetadataImage,
  topic: TopicImage,
  { name, configs }: RestoreTopicRequest,
): [string, string][] {
  const original = scheduleTarget(topic.configs);
  const given = configs[SCHEDULE_TARGET]?.trim();
  if (original === undefined) {
    if (given) throw rejected(`topic ${topic.name} is not a schedule topic; remove ${SCHEDULE_TARGET} from --config`);
    const source = scheduleSource(topic.configs);
    if (source === undefined) return [];
    if (name === topic.name) return [[SCHEDULE_SOURCE, source]];
    const renamed = topicNamed(current, scheduleTopicOf(name));
    return renamed !== undefined && scheduleTarget(renamed.configs) === name ? [[SCHEDULE_SOURCE, renamed.name]] : [];
  }
  const usual = name === topic.name ? original : name.endsWith(SUFFIX) ? name.slice(0, -SUFFIX.length) : "";
  const target = given ?? usual;
  if (target !== "" && (name === topic.name || target !== original)) return [[SCHEDULE_TARGET, target]];
  throw rejected(
    `schedule topic ${topic.name} needs a target, which under another name cannot be ${original}, because that could ` +
      `get its jobs twice; specify --as <target>${SUFFIX}, or --config ${SCHEDULE_TARGET}=<target>`,
  );
}

/**
 * Returns a function that recognizes the batches that a schedule topic has delivered. They keep their producer in a
 * restored target: a schedule topic that has outlived the target still sends its last outbox, and only the sequence
 * numbers show whether the deleted topic had appended it (ADR 52).
 */
export function deliveryDetector(compression: Decompression): (batch: Batch) => boolean {
  const known = new Map<number, boolean>();
  return ({ header: { attributes, producerId, producerEpoch, recordsCount }, bytes }) => {
    if (producerId === NO_PRODUCER_ID || producerEpoch !== 0 || isTransactionalBatch(attributes)) return false;
    if (recordsCount === 0) return false;
    return known.getOrInsertComputed(producerId, () => hasDueTimes(bytes, compression));
  };
}

function hasDueTimes(batch: Uint8Array, compression: Decompression): boolean {
  try {
    const records = decodeRecords(batch, 0, { compression, decompressedBytesMax: DELIVERY_BYTES_MAX });
    return records.every(({ headers }) => headers.at(-1)?.key === SCHEDULE_HEADERS.dueAt);
  } catch (error) {
    // Only a client writes a batch that is this large or malformed.
    if (error instanceof ProtocolError) return false;
    throw error;
  }
}
