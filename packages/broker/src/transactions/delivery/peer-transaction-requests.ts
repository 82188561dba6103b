/**
 * Peer requests for transactions. A request batches everything that one node has for another; the response has an error
 * code per partition, in order.
 */

import { array, bool, int8, int16, int32, int64, string } from "@chronik/kafka-protocol";
import type { LedPartition as CoordinatorPartition } from "../../coordinator/index.ts";
import type { AddPartitionsRequest, TopicPartition, TransactionEnd } from "../../partitions/index.ts";
import { mapMessage, peerMessage, peerRequest } from "../../peers/index.ts";
import type { OutcomeQuery, OutcomeResponse } from "./ports.ts";

/** A partition whose marker may be written only in this leader epoch. */
export interface LedPartition extends TopicPartition {
  readonly leaderEpoch: number;
}

export interface Markers {
  readonly end: TransactionEnd;
  readonly partitions: readonly LedPartition[];
}

export interface MarkersRequest {
  /** Identifies the sending process incarnation. */
  readonly incarnation: string;
  /** Sequence number within the incarnation. */
  readonly number: number;
  /**
   * Requests with a lower number were abandoned: a retry may have written their markers, and the producer may have
   * started another transaction.
   */
  readonly firstOpen: number;
  readonly markers: readonly Markers[];
}

export interface OutcomeRequest {
  readonly query: OutcomeQuery;
  /** The partitions of `__transaction_state` to search. */
  readonly partitions: readonly CoordinatorPartition[];
}

/** The index of a response is its code on the wire. */
export const OUTCOME_CODES: readonly OutcomeResponse[] = [
  "unavailable",
  "notFound",
  "unknown",
  "ongoing",
  "commit",
  "abort",
];

export interface TransactionResponse {
  readonly errors: readonly number[];
  /** For markers: where each partition's log ended when the request arrived. */
  readonly logEndOffsets: readonly number[];
}

const markersMessage = peerMessage("MarkersRequest", {
  incarnation: string(),
  number: int64(),
  firstOpen: int64(),
  markers: array({
    of: {
      producerId: int64(),
      producerEpoch: int16(),
      coordinatorEpoch: int32(),
      isCommit: bool(),
      transactionVersion: int8(),
      partitions: array({ of: { topic: string(), partition: int32(), leaderEpoch: int32() } }),
    },
  }),
});

const partitionsMessage = peerMessage("PartitionsRequest", {
  requests: array({
    of: {
      transactionalId: string(),
      producerId: int64(),
      producerEpoch: int16(),
      verifyOnly: bool(),
      transactionVersion: int8(),
      partitions: array({ of: { topic: string(), partition: int32() } }),
    },
  }),
});

const outcomesMessage = peerMessage("OutcomesRequest", {
  requests: array({
    of: {
      topic: string(),
      topicId: string(),
      partition: int32(),
      producerId: int64(),
      producerEpoch: int16(),
      startEpoch: int32(),
      startOffset: int64(),
      partitions: array({ of: { partition: int32(), leaderEpoch: int32() } }),
    },
  }),
});

const errorsMessage = peerMessage("ErrorsResponse", {
  errors: array({ of: int16() }),
  logEndOffsets: array({ of: int64(), tag: 0 }),
});

/** Writes markers to partitions that the receiver leads. */
export const MARKERS = peerRequest(
  "markers",
  mapMessage(
    markersMessage,
    ({ markers, ...fields }: MarkersRequest) => ({
      ...fields,
      markers: markers.map(({ end: { result, ...end }, partitions }) => {
        return { ...end, isCommit: result === "commit", partitions };
      }),
    }),
    ({ markers, ...fields }) => ({
      ...fields,
      markers: markers.map(({ isCommit, partitions, ...end }): Markers => {
        return { end: { ...end, result: isCommit ? "commit" : "abort" }, partitions };
      }),
    }),
  ),
  errorsMessage,
);

/** Adds partitions to transactions that the receiver coordinates, or verifies them. */
export const PARTITIONS = peerRequest(
  "partitions",
  mapMessage(
    partitionsMessage,
    (requests: readonly AddPartitionsRequest[]) => ({ requests }),
    ({ requests }) => requests,
  ),
  errorsMessage,
);

/** Reports how transactions ended. The response has one of {@link OUTCOME_CODES} in place of each error. */
export const OUTCOMES = peerRequest(
  "transactionOutcomes",
  mapMessage(
    outcomesMessage,
    (requests: readonly OutcomeRequest[]) => ({
      requests: requests.map(({ query: { start, ...query }, partitions }) => {
        return { ...query, startEpoch: start.leaderEpoch, startOffset: start.offset, partitions };
      }),
    }),
    ({ requests }) =>
      requests.map(({ startEpoch, startOffset, partitions, ...query }) => {
        return { query: { ...query, start: { leaderEpoch: startEpoch, offset: startOffset } }, partitions };
      }),
  ),
  errorsMessage,
);
