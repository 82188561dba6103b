import {
  errorCodes,
  type ShareFetchRequest,
  shareAcquireModes,
  shareFetch,
  shareSessionEpochs,
} from "@chronik/kafka-protocol";
import type { MetadataImage } from "../../metadata/index.ts";
import type { DiskFetches } from "../../partitions/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import { invalidRequest, type ShareError } from "../delivery/errors.ts";
import type { ShareSession } from "../delivery/share-session.ts";
import { type FetchedFields, PendingShareFetch } from "./pending-share-fetch.ts";
import { acknowledgeAll, memberOf, type ShareNode, UNKNOWN_PARTITIONS_MAX } from "./share-request.ts";
import { ShareResponse } from "./share-response.ts";

/** Maximum delay of SHARE_SESSION_LIMIT_REACHED, which keeps clients from retrying in a loop. */
const LIMIT_DELAY_MS_MAX = 1000;

/**
 * ShareFetch (key 78).
 *
 * Behavior:
 * - Epoch 0 opens a share session, and -1 closes it and releases the member's records, as does the end of its
 *   connection. Other requests add partitions to the session or forget them.
 * - Acknowledgements are applied first, and the fetch begins once they are committed.
 * - Records are delivered only after this node has confirmed with the metadata quorum that it still leads them.
 * - Waits up to `maxWaitMs` for `minBytes`, but not beyond the session's next request.
 * - `maxRecords` applies to the whole response. The partition that returned records least recently goes first, and
 *   waiting members are served in order of arrival.
 * - The response lists only partitions that have records, an error or acknowledgements.
 *
 * Version notes: v2 adds `record_limit` (KIP-1206) and lock renewal (KIP-1222). A renewing request fetches nothing.
 */
export function shareFetchHandler(node: ShareNode, disk: DiskFetches): Handler<typeof shareFetch> {
  const { services, delivery } = node;
  return handler(shareFetch, (request, context, respond) => {
    services.stats.fetchRequests++;
    const member = memberOf(services, request, context);
    if ("errorCode" in member) return respond(member);
    const { shareSessionEpoch: epoch, isRenewAck } = request;
    const topics = topicsWithAcknowledgements(request);
    const invalid = validate(request, topics.length > 0);
    if (invalid !== null) return respond(invalid);
    const session =
      epoch === shareSessionEpochs.open
        ? delivery.openSession(member, context.connection)
        : delivery.resumeSession(member, epoch);
    if (session === errorCodes.SHARE_SESSION_LIMIT_REACHED) {
      const delayMs = Math.max(0, Math.min(request.maxWaitMs, LIMIT_DELAY_MS_MAX));
      services.ports.timers.set(delayMs, () => respond({ errorCode: session }));
      return;
    }
    if (typeof session === "number") return respond({ errorCode: session });
    const isClosing = epoch === shareSessionEpochs.close;
    if (!isClosing && !updatePartitions(session, request, services.image())) {
      delivery.closeSession(session);
      return respond(invalidRequest(`The session has more than ${UNKNOWN_PARTITIONS_MAX} unknown partitions.`));
    }

    const response = new ShareResponse<FetchedFields>();
    const send = (): void => {
      const acquisitionLockTimeoutMs = delivery.settings(session.groupId).recordLockDurationMs;
      respond({ acquisitionLockTimeoutMs, ...response.build(services.image(), context.listener) });
    };
    const wantsRecords = !isClosing && request.maxRecords > 0 && request.maxBytes > 0;
    const fetch = wantsRecords
      ? new PendingShareFetch(node, disk, { request, context, session, response, send })
      : null;
    if (topics.length > 0) fetch?.enterBarrier();
    acknowledgeAll(node, { session, context }, { topics, isRenewAck }, (results) => {
      for (const { key, errorCode, errorMessage } of results) {
        response.set(key, { acknowledgeErrorCode: errorCode, acknowledgeErrorMessage: errorMessage });
      }
      if (fetch === null) send();
      else fetch.attempt();
    });
    if (isClosing) delivery.closeSession(session);
  });
}

function topicsWithAcknowledgements({ topics }: ShareFetchRequest): ShareFetchRequest["topics"] {
  return topics.flatMap(({ topicId, partitions }) => {
    const acknowledged = partitions.filter(({ acknowledgementBatches }) => acknowledgementBatches.length > 0);
    return acknowledged.length === 0 ? [] : [{ topicId, partitions: acknowledged }];
  });
}

function validate(request: ShareFetchRequest, hasAcknowledgements: boolean): ShareError | null {
  const { shareAcquireMode, maxBytes, minBytes, maxRecords, maxWaitMs } = request;
  if (request.isRenewAck && (maxBytes !== 0 || minBytes !== 0 || maxRecords !== 0 || maxWaitMs !== 0)) {
    return invalidRequest("MaxBytes, MinBytes, MaxRecords and MaxWaitMs must be 0 if IsRenewAck is set.");
  }
  if (shareAcquireMode !== shareAcquireModes.batchOptimized && shareAcquireMode !== shareAcquireModes.recordLimit) {
    return invalidRequest(`The acquire mode ${shareAcquireMode} is unknown.`);
  }
  if (hasAcknowledgements && request.shareSessionEpoch === shareSessionEpochs.open) {
    return invalidRequest("A request that opens a share session cannot acknowledge records.");
  }
  return null;
}

/** Returns false if the session has too many unknown partitions. */
function updatePartitions(session: ShareSession, request: ShareFetchRequest, image: MetadataImage): boolean {
  const isUnknown = (topicId: string, partition: number) => !image.topics.get(topicId)?.partitions[partition];
  let addsUnknown = false;
  for (const { topicId, partitions } of request.topics) {
    for (const { partitionIndex } of partitions) {
      addsUnknown ||= isUnknown(topicId, partitionIndex);
      session.add(topicId, partitionIndex);
    }
  }
  for (const { topicId, partitions } of request.forgottenTopicsData) {
    for (const partition of partitions) session.forget(topicId, partition);
  }
  if (!addsUnknown) return true;
  const unknown = [...session.partitions()].filter(({ key }) => isUnknown(key.topicId, key.partition));
  return unknown.length <= UNKNOWN_PARTITIONS_MAX;
}
