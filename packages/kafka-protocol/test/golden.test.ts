import { crc32c } from "@chronik/crc32c";
import { describe, expect, test } from "vitest";
import {
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupMemberMetadataKey,
  consumerGroupMetadataKey,
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMetadataKey,
  groupMetadataKey,
  offsetCommitKey,
  ProtocolError,
  shareGroupCurrentMemberAssignmentKey,
  shareGroupMemberMetadataKey,
  shareGroupMetadataKey,
  shareGroupStatePartitionMetadataKey,
  shareGroupTargetAssignmentMemberKey,
  shareGroupTargetAssignmentMetadataKey,
  shareSnapshotKey,
  shareUpdateKey,
  transactionLogKey,
  uuidFromBase64,
} from "../src/index.ts";
import { codecs, fromKafkaJson, goldenVectors } from "./support/golden.ts";

/** Keys that Kafka writes with a two-byte kind before them, which the vectors do not contain. */
const keyCodecs = new Map<
  string,
  { kind: number; codec: { encode(value: never): Uint8Array; decode(bytes: Uint8Array): unknown } }
>([
  ["LegacyOffsetCommitKey", { kind: 0, codec: offsetCommitKey }],
  ["OffsetCommitKey", { kind: 1, codec: offsetCommitKey }],
  ["GroupMetadataKey", { kind: 2, codec: groupMetadataKey }],
  ["ConsumerGroupMetadataKey", { kind: 3, codec: consumerGroupMetadataKey }],
  ["ConsumerGroupMemberMetadataKey", { kind: 5, codec: consumerGroupMemberMetadataKey }],
  ["ConsumerGroupTargetAssignmentMetadataKey", { kind: 6, codec: consumerGroupTargetAssignmentMetadataKey }],
  ["ConsumerGroupTargetAssignmentMemberKey", { kind: 7, codec: consumerGroupTargetAssignmentMemberKey }],
  ["ConsumerGroupCurrentMemberAssignmentKey", { kind: 8, codec: consumerGroupCurrentMemberAssignmentKey }],
  ["ShareGroupMemberMetadataKey", { kind: 10, codec: shareGroupMemberMetadataKey }],
  ["ShareGroupMetadataKey", { kind: 11, codec: shareGroupMetadataKey }],
  ["ShareGroupTargetAssignmentMetadataKey", { kind: 12, codec: shareGroupTargetAssignmentMetadataKey }],
  ["ShareGroupTargetAssignmentMemberKey", { kind: 13, codec: shareGroupTargetAssignmentMemberKey }],
  ["ShareGroupCurrentMemberAssignmentKey", { kind: 14, codec: shareGroupCurrentMemberAssignmentKey }],
  ["ShareGroupStatePartitionMetadataKey", { kind: 15, codec: shareGroupStatePartitionMetadataKey }],
  ["ShareSnapshotKey", { kind: 0, codec: shareSnapshotKey }],
  ["ShareUpdateKey", { kind: 1, codec: shareUpdateKey }],
  ["TransactionLogKey", { kind: 0, codec: transactionLogKey }],
]);

const byMessage = Map.groupBy(goldenVectors, (vector) => vector.message);

describe("what Kafka's Java library writes", () => {
  const messages = [...byMessage.keys()].filter((message) => !keyCodecs.has(message));

  test.each(messages)("%s decodes to the same value and encodes to the same bytes", (message) => {
    const codec = codecs.get(message)!;
    for (const { version, json, bytes } of byMessage.get(message)!) {
      const expected = fromKafkaJson(codec.fields, json);
      const decoded = codec.decode(bytes, version);
      expect(decoded, `v${version}`).toEqual(expected);
      expect(codec.encode(decoded, version).toHex(), `v${version}`).toBe(bytes.toHex());
    }
  });

  test.each(messages)("%s encodes to the same bytes from only the fields of its version", (message) => {
    const codec = codecs.get(message)!;
    for (const { version, json, bytes } of byMessage.get(message)!) {
      const decoded = codec.decode(bytes, version);
      const given = Object.keys(json as object).map((name) => (name === "recordsSizeInBytes" ? "records" : name));
      const value = Object.fromEntries(Object.entries(decoded).filter(([name]) => given.includes(name)));
      expect(codec.encode(value, version).toHex(), `v${version}`).toBe(bytes.toHex());
    }
  });

  test.each(messages)("%s is rejected or loses the same fields in versions that lack some", (message) => {
    const codec = codecs.get(message)!;
    for (const { version, bytes, others } of byMessage.get(message)!) {
      const decoded = codec.decode(bytes, version);
      for (const [other, checksum] of Object.entries(others)) {
        const encode = () => codec.encode(decoded, Number(other));
        if (checksum === null) expect(encode, `v${version} as v${other}`).toThrow(ProtocolError);
        else expect(crc32c(encode()), `v${version} as v${other}`).toBe(checksum);
      }
    }
  });

  test("covers every version of every message", () => {
    for (const [name, codec] of codecs) {
      const versions = new Set(byMessage.get(name)?.map((vector) => vector.version));
      const expected = Array.from(
        { length: codec.versions.max - codec.versions.min + 1 },
        (_, i) => codec.versions.min + i,
      );
      expect(
        [...versions].sort((a, b) => a - b),
        name,
      ).toEqual(expected);
    }
  });

  test.each([...keyCodecs.keys()])("%s follows its record type", (message) => {
    const { codec, kind } = keyCodecs.get(message)!;
    for (const { json, bytes } of byMessage.get(message)!) {
      const key = Uint8Array.of(0, kind, ...bytes);
      const { topicId } = json as { topicId?: string };
      const fields = { ...(json as object), ...(topicId !== undefined && { topicId: uuidFromBase64(topicId) }) };
      expect(codec.decode(key)).toEqual(fields);
      if (message !== "LegacyOffsetCommitKey") expect(codec.encode(fields as never)).toEqual(key);
    }
  });
});
