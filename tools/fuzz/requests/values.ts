import { encodeBatch } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";

const KNOWN_MAX = 8;
/** Fuzzed requests must not modify this topic. */
export const STEADY_TOPIC = "steady";

/** A member of a share group that has just opened a session and acquired records. */
export interface ShareMember {
  readonly memberId: string;
  readonly memberEpoch: number;
  /** The records are in partition 0 of this topic. */
  readonly topicId: string;
  readonly firstOffset: number;
}

/** Ids that are meaningful to the node, learned from its responses. */
export class KnownValues {
  readonly topicIds: string[] = ["0".repeat(32)];
  readonly memberIds: string[] = [""];
  readonly producerIds: number[] = [-1, 0];
  readonly producerEpochs: number[] = [-1, 0, 1];
  /** Set while a request of the share group APIs is generated. */
  shareMember: ShareMember | null = null;

  /** Collects ids from anywhere in a response, except those of the steady client's topic. */
  learn(response: unknown): void {
    if (typeof response !== "object" || response === null || ArrayBuffer.isView(response)) return;
    if ((response as { name?: unknown }).name === STEADY_TOPIC) return;
    for (const [name, value] of Object.entries(response)) {
      if (name === "topicId") keep(this.topicIds, value);
      else if (name === "memberId") keep(this.memberIds, value ?? "");
      else if (name === "producerId") keepLatest(this.producerIds, value);
      else if (name === "producerEpoch") keepLatest(this.producerEpochs, value);
      else this.learn(value);
    }
  }
}

function keep<Value>(values: Value[], value: unknown): void {
  if (values.length < KNOWN_MAX && !values.includes(value as Value)) values.push(value as Value);
}

/** Keeps recent values, because producer ids and epochs change constantly. */
function keepLatest<Value>(values: Value[], value: unknown): void {
  keep(values, value);
  if (values.includes(value as Value)) return;
  values.splice(2, 1);
  values.push(value as Value);
}

export const TOPICS = ["topic-0", "topic-1", "topic-2"];
export const GROUPS = ["group-0", "group-1"];
export const SHARE_GROUP = "share-group";
export const SHARE_TOPIC = "jobs";
export const TRANSACTIONAL_IDS = ["x", "transaction-1"];

const NUMBERS: readonly (readonly [RegExp, readonly number[]])[] = [
  [/timeout|maxwait/i, [0, 1, 20]],
  [/bytes/i, [1, 1000, 1_000_000]],
  [/epoch|generation/i, [-1, 0, 1]],
  [/partition|^index/i, [0, 1, 2, ...Array.from({ length: 50 }, (_, partition) => partition)]],
  [/count|factor/i, [-1, 1, 2]],
  [/broker|replica|node|voter|leader/i, [1, 1, 0, -1]],
  [/offset|timestamp/i, [-2, -1, 0, 1, 5]],
  [/acks/i, [-1, 0, 1]],
  [/resourcetype/i, [2, 2, 4, 16, 32]],
  [/./, [0, 1, 2, 3]],
];

const TEXTS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/group/i, [...GROUPS, ...GROUPS, SHARE_GROUP]],
  [/transactional/i, ["", ...TRANSACTIONAL_IDS, ...TRANSACTIONAL_IDS]],
  [/protocoltype/i, ["consumer"]],
  [/protocol/i, ["range"]],
  [
    /config/i,
    [
      "cleanup.policy",
      "retention.ms",
      "max.message.bytes",
      "num.partitions",
      "segment.bytes",
      "consumer.session.timeout.ms",
      "share.record.lock.duration.ms",
      "errors.deadletterqueue.topic.name",
    ],
  ],
  [/value/i, ["compact", "delete", "1", "50000", "1000000", "true"]],
  [/host/i, ["127.0.0.1"]],
  [/feature/i, ["transaction.version"]],
  [/software/i, ["fuzz"]],
  [/instance|rack|reason|metadata/i, ["", "x"]],
  [/./, TOPICS],
];

const ODD_NUMBERS = [-(2 ** 31), 2 ** 31 - 1, -1, -2, 0, 127, 128, 32_767, 65_535, 100_000, 2 ** 30];
const ODD_INT64 = [-(2n ** 63n), 2n ** 63n - 1n, 2n ** 53n, 2n ** 53n + 1n, -(2n ** 53n) - 1n];
const ODD_TEXTS = [
  Buffer.alloc(0),
  Buffer.from("\0"),
  Buffer.from(".."),
  Buffer.from("../../x"),
  Buffer.from("__consumer_offsets"),
  Buffer.from("__proto__"),
  Buffer.from("constructor"),
  Buffer.from("\u{1f980} \u202e ü"),
  Buffer.from([0xff, 0xfe, 0xc0, 0x80]),
  Buffer.alloc(249, "x"),
  Buffer.alloc(32_767, "y"),
];

/** Returns a plausible value for a field with this name. */
export function plausibleNumber(name: string, known: KnownValues, random: SeededRandom): number {
  const ofMember = known.shareMember && random.chance(0.9) ? memberNumbers(name, known.shareMember) : undefined;
  if (ofMember !== undefined) return random.pick(ofMember);
  if (/producerId/i.test(name)) return random.pick(known.producerIds);
  if (/producerEpoch/i.test(name)) return random.pick(known.producerEpochs);
  return random.pick(NUMBERS.find(([pattern]) => pattern.test(name))![1]);
}

function memberNumbers(name: string, { memberEpoch, firstOffset }: ShareMember): readonly number[] | undefined {
  const numbers: Readonly<Record<string, readonly number[]>> = {
    memberEpoch: [memberEpoch, memberEpoch, -1],
    shareSessionEpoch: [1, 1, 1, 1, 0, -1],
    partitionIndex: [0],
    firstOffset: [firstOffset, firstOffset, firstOffset + 1],
    lastOffset: [firstOffset + 1, firstOffset + 2],
    acknowledgeTypes: [0, 1, 2, 3, 4],
    shareAcquireMode: [0, 1],
  };
  return numbers[name];
}

/** Returns an array length. A share member has one partition, so several elements would be duplicates. */
export function plausibleCount(known: KnownValues, random: SeededRandom): number {
  return known.shareMember !== null && random.chance(0.8) ? 1 : random.pick([0, 1, 1, 2, 3]);
}

/** A renewal is valid only if most other fields are zero. */
export function plausibleFlag(name: string, random: SeededRandom): number {
  return name === "isRenewAck" ? Number(random.chance(0.1)) : random.below(2);
}

export function plausibleUuid(known: KnownValues, random: SeededRandom): Uint8Array {
  return Buffer.from(
    known.shareMember && random.chance(0.9) ? known.shareMember.topicId : random.pick(known.topicIds),
    "hex",
  );
}

export function plausibleText(name: string, known: KnownValues, random: SeededRandom): Uint8Array {
  if (known.shareMember !== null && random.chance(0.9)) {
    if (name === "memberId") return Buffer.from(known.shareMember.memberId);
    if (/group/i.test(name)) return Buffer.from(SHARE_GROUP);
    if (/topicName/i.test(name)) return Buffer.from(SHARE_TOPIC);
  }
  const texts = name === "memberId" ? known.memberIds : TEXTS.find(([pattern]) => pattern.test(name))![1];
  return Buffer.from(random.pick(texts));
}

export function oddNumber(random: SeededRandom): number {
  return random.pick(ODD_NUMBERS);
}

export function oddInt64(random: SeededRandom): bigint {
  return random.chance(0.5) ? random.pick(ODD_INT64) : BigInt(oddNumber(random));
}

export function oddText(random: SeededRandom): Uint8Array {
  return random.pick(ODD_TEXTS);
}

/**
 * Returns a small batch, with or without a producer id. An odd batch has corrupted bytes and may be truncated or
 * doubled.
 */
export function recordBatch(isOdd: boolean, known: KnownValues, random: SeededRandom): Uint8Array {
  const record = { timestamp: 1_700_000_000_000, key: Buffer.from("k"), value: Buffer.from("value") };
  const records = Array.from({ length: 1 + random.below(3) }, () => record);
  const producer = {
    producerId: random.pick(known.producerIds),
    producerEpoch: random.pick(known.producerEpochs),
    baseSequence: random.below(3),
    transactional: random.chance(0.7),
  };
  const batch = encodeBatch(random.chance(0.5) ? { records } : { records, ...producer });
  if (!isOdd) return batch;
  const bytes = Buffer.from(batch);
  for (let changes = 1 + random.below(3); changes > 0; changes--) bytes[random.below(bytes.length)] = random.below(256);
  if (random.chance(0.3)) return bytes.subarray(0, random.below(bytes.length));
  return random.chance(0.2) ? Buffer.concat([batch, bytes]) : bytes;
}
