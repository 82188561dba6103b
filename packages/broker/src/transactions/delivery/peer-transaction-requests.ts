/**
 * Peer requests for transactions. A request batches everything that one node has for another; the response has an error
 * code per partition, in order.
 *
 * - `markers`: write markers to partitions that the receiver leads.
 * - `partitions`: add partitions to transactions that the receiver coordinates, or verify them.
 * - `outcomes`: report how transactions ended. The response has one of {@link OUTCOME_CODES} in place of each error.
 */
import { array, bool, Codec, int8, int16, int32, int64, string } from "@chronik/kafka-protocol";
import { asPeerRequest, KINDS } from "../../controller/index.ts";
import type { LedPartition as CoordinatorPartition } from "../../coordinator/index.ts";
import type { AddPartitionsRequest, TopicPartition, TransactionEnd } from "../../partitions/index.ts";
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
  readonly kind: "markers";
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

export interface PartitionsRequest {
  readonly kind: "partitions";
  readonly requests: readonly AddPartitionsRequest[];
}

export interface OutcomeRequest {
  readonly query: OutcomeQuery;
  /** The partitions of `__transaction_state` to search. */
  readonly partitions: readonly CoordinatorPartition[];
}

/** Requires the feature level `safeRecovery`. */
export interface OutcomesRequest {
  readonly kind: "outcomes";
  readonly requests: readonly OutcomeRequest[];
}

export type PeerTransactionRequest = MarkersRequest | PartitionsRequest | OutcomesRequest;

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
  /** For markers: where each partition's log ended when the request arrived. Empty below the level `safeRecovery`. */
  readonly logEndOffsets: readonly number[];
}

const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;

const markersCodec = new Codec({
  name: "MarkersRequest",
  ...ONLY,
  fields: {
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
  },
});

const partitionsCodec = new Codec({
  name: "PartitionsRequest",
  ...ONLY,
  fields: {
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
  },
});

const outcomesCodec = new Codec({
  name: "OutcomesRequest",
  ...ONLY,
  fields: {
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
  },
});

const errorsCodec = new Codec({
  name: "ErrorsResponse",
  ...ONLY,
  fields: { errors: array({ of: int16() }), logEndOffsets: array({ of: int64(), tag: 0 }) },
});

export function encodeTransactionRequest(request: PeerTransactionRequest): Uint8Array {
  if (request.kind === "partitions") return asPeerRequest(KINDS.partitions, partitionsCodec.encode(request, VERSION));
  if (request.kind === "outcomes") {
    const requests = request.requests.map(({ query: { start, ...query }, partitions }) => {
      return { ...query, startEpoch: start.leaderEpoch, startOffset: start.offset, partitions };
    });
    return asPeerRequest(KINDS.transactionOutcomes, outcomesCodec.encode({ requests }, VERSION));
  }
  const markers = request.markers.map(({ end, partitions }) => {
    const { result, ...fields } = end;
    return { ...fields, isCommit: result === "commit", partitions };
  });
  return asPeerRequest(KINDS.markers, markersCodec.encode({ ...request, markers }, VERSION));
}

/**
 * Returns undefined if the bytes are not a transaction request.
 * @throws ProtocolError if the request is malformed.
 */
export function decodeTransactionRequest(bytes: Uint8Array): PeerTransactionRequest | undefined {
  if (bytes[0] === KINDS.partitions) return { kind: "partitions", ...partitionsCodec.decode(bytes, VERSION, 1) };
  if (bytes[0] === KINDS.transactionOutcomes) {
    const { requests } = outcomesCodec.decode(bytes, VERSION, 1);
    return {
      kind: "outcomes",
      requests: requests.map(({ startEpoch, startOffset, partitions, ...query }) => ({
        query: { ...query, start: { leaderEpoch: startEpoch, offset: startOffset } },
        partitions,
      })),
    };
  }
  if (bytes[0] !== KINDS.markers) return undefined;
  const { markers, ...fields } = markersCodec.decode(bytes, VERSION, 1);
  return {
    kind: "markers",
    ...fields,
    markers: markers.map(({ isCommit, partitions, ...end }) => ({
      end: { ...end, result: isCommit ? "commit" : "abort" },
      partitions,
    })),
  };
}

export function encodeErrors(errors: readonly number[], logEndOffsets: readonly number[] = []): Uint8Array {
  return errorsCodec.encode({ errors, logEndOffsets }, VERSION);
}

/** @throws ProtocolError */
export function decodeTransactionResponse(bytes: Uint8Array): TransactionResponse {
  return errorsCodec.decode(bytes, VERSION);
}
