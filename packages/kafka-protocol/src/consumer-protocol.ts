/**
 * The payloads that classic consumers embed in JoinGroup and SyncGroup. They are opaque to the broker; clients and
 * tools decode them.
 */
import { array, bytes, type Fields, type Infer, int32, string } from "./schema/field.ts";
import { PREFIX_BYTES, readPrefix, type Versioned, VersionedCodec } from "./schema/versioned.ts";

const topicPartitions = { topic: string(), partitions: array({ of: int32() }) };

const VERSION_MAX = 3;

/**
 * Like Kafka, decodes an unknown newer version as the latest known one and ignores trailing bytes. Some clients use
 * their own version numbers.
 */
class ConsumerProtocolCodec<F extends Fields> extends VersionedCodec<F> {
  override decode(bytes: Uint8Array): Versioned<Infer<F>> {
    const version = readPrefix(bytes);
    return { version, value: this.codec.decodeLeading(bytes, Math.min(version, VERSION_MAX), PREFIX_BYTES) };
  }
}

/** A member's subscribed topics and, from version 1 (KIP-429), the partitions that it owns. */
export const consumerProtocolSubscription = new ConsumerProtocolCodec({
  name: "ConsumerProtocolSubscription",
  versions: "0-3",
  flexible: "none",
  fields: {
    topics: array({ of: string() }),
    userData: bytes({ nullable: true, default: null }),
    ownedPartitions: array({ versions: "1+", ignorable: true, of: topicPartitions }),
    generationId: int32({ versions: "2+", ignorable: true, default: -1 }),
    rackId: string({ versions: "3+", nullable: true, ignorable: true, default: null }),
  },
});

/** The partitions that the group leader assigns to a member. */
export const consumerProtocolAssignment = new ConsumerProtocolCodec({
  name: "ConsumerProtocolAssignment",
  versions: "0-3",
  flexible: "none",
  fields: {
    assignedPartitions: array({ of: topicPartitions }),
    userData: bytes({ nullable: true, default: null }),
  },
});
