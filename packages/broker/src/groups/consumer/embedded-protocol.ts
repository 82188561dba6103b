/** Translates the subscriptions and assignments that classic consumers embed in JoinGroup and SyncGroup. */
import { consumerProtocolAssignment, consumerProtocolSubscription, ProtocolError } from "@chronik/kafka-protocol";
import type { GroupProtocol, JoinRequest } from "../group-messages.ts";
import type { TopicNames } from "../topic-names.ts";
import type { MemberMetadata } from "./member.ts";
import { type OwnedPartitions, type Partitions, partitionsOf, topicPartitionsOf } from "./owned-partitions.ts";

/** A member's protocols are stored in one record, which must fit into a batch. */
const PROTOCOLS_BYTES_MAX = 256 * 1024;
const ASSIGNMENT_VERSION_MAX = 3;

type ClassicClient = Pick<
  JoinRequest,
  "groupInstanceId" | "clientId" | "clientHost" | "sessionTimeoutMs" | "rebalanceTimeoutMs" | "protocols"
>;

export interface ClassicSubscription {
  readonly metadata: MemberMetadata;
  /** Partitions that the member keeps during a rebalance. Empty with an eager assignor (KIP-429). */
  readonly owned: Partitions;
  /** The generation in which it owned them; -1 if unknown. */
  readonly generationId: number;
}

/** Reads the subscription of the member's preferred protocol. Returns the reason if it cannot be used. */
export function readSubscription(client: ClassicClient, topics: TopicNames): ClassicSubscription | string {
  const { protocols, sessionTimeoutMs, rebalanceTimeoutMs, clientId, clientHost } = client;
  if (protocolsBytes(protocols) > PROTOCOLS_BYTES_MAX) return `its subscription exceeds ${PROTOCOLS_BYTES_MAX} bytes`;
  const subscription = protocols[0] && parsed(() => consumerProtocolSubscription.decode(protocols[0]!.metadata).value);
  if (subscription === undefined) return "its subscription is not in the consumer format";
  // Each invalid byte decodes to a replacement character of three bytes, so the text might not fit into a record.
  const texts = [...subscription.topics, subscription.rackId ?? ""];
  if (texts.some((text) => text.includes("\ufffd"))) return "its subscription contains invalid UTF-8";
  const metadata: MemberMetadata = {
    instanceId: client.groupInstanceId,
    rackId: subscription.rackId || null,
    clientId,
    clientHost,
    topicNames: subscription.topics,
    topicRegex: null,
    rebalanceTimeoutMs,
    assignor: null,
    classic: { sessionTimeoutMs, protocols },
  };
  return { metadata, owned: existing(subscription.ownedPartitions, topics), generationId: subscription.generationId };
}

/** Reads an assignment from a group leader. Returns undefined if it is not in the consumer format. */
export function readAssignment(
  bytes: Uint8Array,
  topics: TopicNames,
): { readonly partitions: Partitions; readonly hasUserData: boolean } | undefined {
  if (bytes.length === 0) return { partitions: new Map(), hasUserData: false };
  const assignment = parsed(() => consumerProtocolAssignment.decode(bytes).value);
  if (assignment === undefined) return undefined;
  const hasUserData = (assignment.userData?.length ?? 0) > 0;
  return { partitions: existing(assignment.assignedPartitions, topics), hasUserData };
}

/** Encodes an assignment in the version of the member's subscription. Deleted topics are omitted. */
export function writeAssignment(
  assigned: OwnedPartitions,
  protocols: readonly GroupProtocol[],
  topics: TopicNames,
): Uint8Array {
  const assignedPartitions = topicPartitionsOf(assigned).flatMap(({ topicId, partitions }) => {
    const topic = topics.nameOf(topicId);
    return topic === undefined ? [] : [{ topic, partitions }];
  });
  const { version } = consumerProtocolSubscription.decode(protocols[0]!.metadata);
  return consumerProtocolAssignment.encode({ assignedPartitions }, Math.min(version, ASSIGNMENT_VERSION_MAX));
}

/** Approximate stored size of a member's protocols. */
export function protocolsBytes(protocols: readonly GroupProtocol[]): number {
  return protocols.reduce((sum, { name, metadata }) => sum + 8 + 3 * name.length + metadata.length, 0);
}

function existing(named: readonly { topic: string; partitions: readonly number[] }[], topics: TopicNames): Partitions {
  return partitionsOf(
    named.flatMap(({ topic, partitions }) => {
      const topicId = topics.idOf(topic);
      // The partition count is not checked, because the client's metadata may be newer than this node's.
      return topicId === undefined ? [] : [{ topicId, partitions: partitions.filter((i) => i >= 0) }];
    }),
  );
}

function parsed<Value>(decode: () => Value): Value | undefined {
  try {
    return decode();
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
