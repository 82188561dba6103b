import { errorCodes } from "@chronik/kafka-protocol";
import type { AddPartitions, AddPartitionsRequest, TopicPartition } from "../../partitions/index.ts";
import type { Logger, Timers } from "../../ports.ts";
import { collectErrors } from "./collect-errors.ts";
import type { MarkerReceiver } from "./marker-receiver.ts";
import {
  decodeTransactionRequest,
  encodeErrors,
  OUTCOME_CODES,
  type PeerTransactionRequest,
} from "./peer-transaction-requests.ts";
import type { TransactionOutcomes } from "./ports.ts";

export interface PeerTransactionHandlerOptions {
  readonly timers: Timers;
  readonly logger: Logger;
  readonly markers: MarkerReceiver;
  /** The local transaction coordinators. */
  readonly transactions: AddPartitions;
  readonly outcomes: TransactionOutcomes;
  /** Returns the log end offset of each partition, or an empty list if the cluster's feature level is too low. */
  readonly logEndOffsets: (partitions: readonly TopicPartition[]) => readonly number[];
}

/** Handles transaction requests from other nodes. */
export class PeerTransactionHandler {
  readonly #options: PeerTransactionHandlerOptions;

  constructor(options: PeerTransactionHandlerOptions) {
    this.#options = options;
  }

  /** Returns false if the request is not about transactions. A malformed request gets no response. */
  asked(bytes: Uint8Array, respond: (bytes: Uint8Array) => void): boolean {
    const peerRequest = this.#read(bytes);
    if (peerRequest === undefined) return false;
    const respondWithErrors = (errors: readonly number[]) => respond(encodeErrors(errors));
    const { markers, outcomes, logEndOffsets } = this.#options;
    if (peerRequest?.kind === "markers") {
      const offsets = logEndOffsets(peerRequest.markers.flatMap(({ partitions }) => partitions));
      markers.receive(peerRequest, (errors) => respond(encodeErrors(errors, offsets)));
    }
    if (peerRequest?.kind === "outcomes") {
      const responses = peerRequest.requests.flatMap(({ query, partitions }) => {
        return partitions.map((at) => outcomes.outcomeOf(at, query));
      });
      respondWithErrors(responses.map((response) => OUTCOME_CODES.indexOf(response)));
    }
    if (peerRequest?.kind === "partitions") this.#addPartitions(peerRequest.requests, respondWithErrors);
    return true;
  }

  /** Returns null for malformed bytes: they are external input, not a local bug. */
  #read(bytes: Uint8Array): PeerTransactionRequest | null | undefined {
    try {
      return decodeTransactionRequest(bytes);
    } catch (error) {
      this.#options.logger.warn("invalid message from another node", { reason: (error as Error).message });
      return null;
    }
  }

  #addPartitions(requests: readonly AddPartitionsRequest[], respond: (errors: readonly number[]) => void): void {
    const { timers, transactions } = this.#options;
    const count = requests.reduce((sum, { partitions }) => sum + partitions.length, 0);
    const collect = collectErrors({ timers, count, late: errorCodes.NETWORK_EXCEPTION }, respond);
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
