/**
 * What nodes ask each other for transactions. A question holds what one node has for another at a time; the answer is an error for each of its
 * partitions, in their order.
 *
 * - `markers`: write these markers into partitions that you lead.
 * - `partitions`: add these partitions to the transactions that you coordinate, or say whether they belong to them.
 * - `outcomes`: report how these transactions ended. The response has one of {@link OUTCOME_CODES} in place of each error.
 */
import { array, bool, Codec, int8, int16, int32, int64, string } from "@chronik/kafka-protocol";
import { asQuestion, KINDS } from "../../cluster/quorum/peer-questions.ts";
import type { TransactionEnd } from "../../partition/transaction-end.ts";
import type { LedPartition as CoordinatorPartition } from "../runtime/ports.ts";
import type { AddPartitionsRequest, OutcomeQuery, OutcomeResponse, TopicPartition } from "./ports.ts";

/** A partition whose marker is to be written under this leadership, and no later one. */
export interface LedPartition extends TopicPartition {
  readonly leaderEpoch: number;
}

export interface Markers {
  readonly end: TransactionEnd;
  readonly partitions: readonly LedPartition[];
}

export interface MarkersQuestion {
  readonly kind: "markers";
  /** Names the process life that asks. */
  readonly incarnation: string;
  /** Grows with each such question of that life. */
  readonly number: number;
  /** Whatever has a lower number was given up: the markers may have been written by another way, and the producer may have gone on. */
  readonly firstOpen: number;
  readonly markers: readonly Markers[];
}

export interface PartitionsQuestion {
  readonly kind: "partitions";
  readonly requests: readonly AddPartitionsRequest[];
}

export interface OutcomeRequest {
  readonly query: OutcomeQuery;
  /** The partitions of `__transaction_state` to search. */
  readonly partitions: readonly CoordinatorPartition[];
}

/** Requires the feature level `safeRecovery`. */
export interface OutcomesQuestion {
  readonly kind: "outcomes";
  readonly requests: readonly OutcomeRequest[];
}

export type TransactionQuestion = MarkersQuestion | PartitionsQuestion | OutcomesQuestion;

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

const markersQuestion = new Codec({
  name: "MarkersQuestion",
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

const partitionsQuestion = new Codec({
  name: "PartitionsQuestion",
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

const outcomesQuestion = new Codec({
  name: "OutcomesQuestion",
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

const errorsAnswer = new Codec({
  name: "ErrorsAnswer",
  ...ONLY,
  fields: { errors: array({ of: int16() }), logEndOffsets: array({ of: int64(), tag: 0 }) },
});

export function encodeTransactionQuestion(question: TransactionQuestion): Uint8Array {
  if (question.kind === "partitions") return asQuestion(KINDS.partitions, partitionsQuestion.encode(question, VERSION));
  if (question.kind === "outcomes") {
    const requests = question.requests.map(({ query: { start, ...query }, partitions }) => {
      return { ...query, startEpoch: start.leaderEpoch, startOffset: start.offset, partitions };
    });
    return asQuestion(KINDS.transactionOutcomes, outcomesQuestion.encode({ requests }, VERSION));
  }
  const markers = question.markers.map(({ end, partitions }) => {
    const { result, ...said } = end;
    return { ...said, isCommit: result === "commit", partitions };
  });
  return asQuestion(KINDS.markers, markersQuestion.encode({ ...question, markers }, VERSION));
}

/** Undefined where it is no question of transactions. @throws ProtocolError where it is a broken one. */
export function decodeTransactionQuestion(bytes: Uint8Array): TransactionQuestion | undefined {
  if (bytes[0] === KINDS.partitions) return { kind: "partitions", ...partitionsQuestion.decode(bytes, VERSION, 1) };
  if (bytes[0] === KINDS.transactionOutcomes) {
    const { requests } = outcomesQuestion.decode(bytes, VERSION, 1);
    return {
      kind: "outcomes",
      requests: requests.map(({ startEpoch, startOffset, partitions, ...query }) => ({
        query: { ...query, start: { leaderEpoch: startEpoch, offset: startOffset } },
        partitions,
      })),
    };
  }
  if (bytes[0] !== KINDS.markers) return undefined;
  const { markers, ...said } = markersQuestion.decode(bytes, VERSION, 1);
  return {
    kind: "markers",
    ...said,
    markers: markers.map(({ isCommit, partitions, ...end }) => ({
      end: { ...end, result: isCommit ? "commit" : "abort" },
      partitions,
    })),
  };
}

export function encodeErrors(errors: readonly number[], logEndOffsets: readonly number[] = []): Uint8Array {
  return errorsAnswer.encode({ errors, logEndOffsets }, VERSION);
}

/** @throws ProtocolError */
export function decodeTransactionResponse(bytes: Uint8Array): TransactionResponse {
  return errorsAnswer.decode(bytes, VERSION);
}
