import { errorCodes, type ShareAcknowledgeRequest } from "@chronik/kafka-protocol";
import { mapConcurrently } from "../../map-concurrently.ts";
import type { MetadataImage } from "../../metadata/index.ts";
import type { Partition, PartitionServices } from "../../partitions/index.ts";
import { findLed, findReadable, forConsumer } from "../../partitions/index.ts";
import type { RequestContext } from "../../ports.ts";
import { type AcknowledgementBatch, parseAcknowledgements } from "../delivery/acknowledgements.ts";
import { invalidRequest, type ShareError } from "../delivery/errors.ts";
import type { ShareDelivery, ShareMember } from "../delivery/share-delivery.ts";
import { partitionId } from "../delivery/share-partitions.ts";
import type { ShareSession } from "../delivery/share-session.ts";
import type { SharePartitionKey } from "../ports.ts";
import { SHARE_GROUP_ID_LENGTH_MAX, SHARE_GROUP_ID_TOO_LONG } from "../state/coordinator-key.ts";

/** Kafka's limit, which is the length of a UUID. */
const MEMBER_ID_LENGTH_MAX = 36;
/** Maximum number of partitions in a request, and in a session, that are not in this node's metadata. */
export const UNKNOWN_PARTITIONS_MAX = 1000;

/** What ShareFetch and ShareAcknowledge requests have in common. */
type ShareRequest = Pick<ShareAcknowledgeRequest, "groupId" | "memberId" | "isRenewAck" | "topics">;

export interface ShareNode {
  readonly services: PartitionServices;
  readonly delivery: ShareDelivery;
}

/** The result of the acknowledgements for one partition. */
export interface Acknowledged extends ShareError {
  readonly key: SharePartitionKey;
  /** The start offset before the acknowledgements. As in Kafka, earlier offsets are ignored without an error. */
  readonly startOffset?: number;
}

const NO_ERROR: ShareError = { errorCode: errorCodes.NONE, errorMessage: null };

/** Returns the sender of a request, or the error for the request as a whole. */
export function memberOf(
  services: PartitionServices,
  request: ShareRequest,
  context: RequestContext,
): ShareMember | ShareError {
  const { groupId, memberId } = request;
  if (!groupId) return invalidRequest("The group id is missing.");
  if (groupId.length > SHARE_GROUP_ID_LENGTH_MAX) return invalidRequest(SHARE_GROUP_ID_TOO_LONG);
  if (!memberId || memberId.length > MEMBER_ID_LENGTH_MAX) {
    return invalidRequest(`The member id must have 1 to ${MEMBER_ID_LENGTH_MAX} characters.`);
  }
  if (hasTooManyUnknown(services.image(), request)) {
    return invalidRequest(`The request has more than ${UNKNOWN_PARTITIONS_MAX} unknown partitions.`);
  }
  return { principal: context.principal, groupId, memberId };
}

/** Each distinct partition gets a result, so this bounds the response by the size of the cluster. */
function hasTooManyUnknown(image: MetadataImage, { topics }: ShareRequest): boolean {
  let count = 0;
  for (const { topicId, partitions } of topics) {
    const known = image.topics.get(topicId)?.partitions;
    for (const { partitionIndex } of partitions) {
      if (known?.[partitionIndex] === undefined && ++count > UNKNOWN_PARTITIONS_MAX) return true;
    }
  }
  return false;
}

/** Returns the partition if this node leads it and the client may read it, otherwise an error. */
export function findShared(
  services: PartitionServices,
  key: SharePartitionKey,
  context: RequestContext,
): Partition | number {
  const found = findLed(services, findReadable(services.image(), { topicId: key.topicId }, context), key);
  return "error" in found ? forConsumer(found).error : found.partition;
}

/**
 * Applies a request's acknowledgements at once, all or none for each partition. Calls back, possibly synchronously,
 * when they are committed or have failed, with one result per partition.
 */
export function acknowledgeAll(
  { services, delivery }: ShareNode,
  { session, context }: { readonly session: ShareSession; readonly context: RequestContext },
  { topics, isRenewAck }: Pick<ShareRequest, "topics" | "isRenewAck">,
  done: (results: readonly Acknowledged[]) => void,
): void {
  const byPartition = new Map<string, { key: SharePartitionKey; batches: AcknowledgementBatch[] }>();
  for (const { topicId, partitions } of topics) {
    for (const { partitionIndex: partition, acknowledgementBatches } of partitions) {
      const id = partitionId(topicId, partition);
      const entry = byPartition.get(id) ?? { key: { groupId: session.groupId, topicId, partition }, batches: [] };
      for (const batch of acknowledgementBatches) entry.batches.push(batch);
      byPartition.set(id, entry);
    }
  }
  mapConcurrently(
    [...byPartition.values()],
    ({ key, batches }, onResult: (result: Acknowledged) => void) => {
      const finish = (error: ShareError | null) => onResult({ key, ...(error ?? NO_ERROR) });
      const fail = (errorCode: number) => finish({ errorCode, errorMessage: null });
      const acknowledgements = parseAcknowledgements(batches, isRenewAck);
      if (!Array.isArray(acknowledgements)) return finish(acknowledgements);
      const partition = findShared(services, key, context);
      if (typeof partition === "number") return fail(partition);
      if (acknowledgements.length === 0) return finish(null);
      const share = delivery.findPartition(key);
      if (share === undefined) return fail(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      const { startOffset } = share;
      share.acknowledge(session.owner, acknowledgements, (error) =>
        onResult({ key, ...(error ?? NO_ERROR), startOffset }),
      );
    },
    done,
  );
}
