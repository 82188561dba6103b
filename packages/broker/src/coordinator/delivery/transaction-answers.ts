import { errorCodes } from "@chronik/kafka-protocol";
import type { Logger, Timers } from "../../ports.ts";
import { collectErrors } from "./collect-errors.ts";
import type { MarkerReceiver } from "./marker-receiver.ts";
import type { AddPartitions, AddPartitionsRequest, TopicPartition, TransactionOutcomes } from "./ports.ts";
import {
  decodeTransactionQuestion,
  encodeErrors,
  OUTCOME_CODES,
  type TransactionQuestion,
} from "./transaction-questions.ts";

export interface TransactionAnswersOptions {
  readonly timers: Timers;
  readonly logger: Logger;
  readonly markers: MarkerReceiver;
  /** The transactions that this node coordinates. */
  readonly transactions: AddPartitions;
  readonly outcomes: TransactionOutcomes;
  /** Returns the log end offset of each partition, or an empty list if the cluster's feature level is too low. */
  readonly logEndOffsets: (partitions: readonly TopicPartition[]) => readonly number[];
}

/** Answers what other nodes ask for transactions. */
export class TransactionAnswers {
  readonly #options: TransactionAnswersOptions;

  constructor(options: TransactionAnswersOptions) {
    this.#options = options;
  }

  /** False where it is another kind of question. One that makes no sense is not answered. */
  asked(bytes: Uint8Array, answer: (bytes: Uint8Array) => void): boolean {
    const question = this.#read(bytes);
    if (question === undefined) return false;
    const tell = (errors: readonly number[]) => answer(encodeErrors(errors));
    const { markers, outcomes, logEndOffsets } = this.#options;
    if (question?.kind === "markers") {
      const offsets = logEndOffsets(question.markers.flatMap(({ partitions }) => partitions));
      markers.receive(question, (errors) => answer(encodeErrors(errors, offsets)));
    }
    if (question?.kind === "outcomes") {
      const responses = question.requests.flatMap(({ query, partitions }) => {
        return partitions.map((at) => outcomes.outcomeOf(at, query));
      });
      tell(responses.map((response) => OUTCOME_CODES.indexOf(response)));
    }
    if (question?.kind === "partitions") this.#addPartitions(question.requests, tell);
    return true;
  }

  /** Null where the bytes make no sense: they come from outside, and are nobody's fault here. */
  #read(bytes: Uint8Array): TransactionQuestion | null | undefined {
    try {
      return decodeTransactionQuestion(bytes);
    } catch (error) {
      this.#options.logger.warn("invalid message from another node", { reason: (error as Error).message });
      return null;
    }
  }

  #addPartitions(requests: readonly AddPartitionsRequest[], answer: (errors: readonly number[]) => void): void {
    const { timers, transactions } = this.#options;
    const count = requests.reduce((sum, { partitions }) => sum + partitions.length, 0);
    const collect = collectErrors({ timers, count, late: errorCodes.NETWORK_EXCEPTION }, answer);
    let first = 0;
    for (const request of requests) {
      const from = first;
      first += request.partitions.length;
      transactions.addPartitions(request, (errors) => {
        for (const [index, error] of errors.entries()) collect(from + index, error);
      });
    }
  }
}
