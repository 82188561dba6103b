import { errorCodes } from "@chronik/kafka-protocol";
import type { AddPartitions, AddPartitionsRequest, TopicPartition } from "../../partitions/index.ts";
import { logMalformed, type PeerHandler, peerHandler } from "../../peers/index.ts";
import type { Logger, Timers } from "../../ports.ts";
import { collectErrors } from "./collect-errors.ts";
import type { MarkerReceiver } from "./marker-receiver.ts";
import { MARKERS, OUTCOME_CODES, OUTCOMES, PARTITIONS } from "./peer-transaction-requests.ts";
import type { TransactionOutcomes } from "./ports.ts";

export interface PeerTransactionHandlerOptions {
  readonly timers: Timers;
  readonly logger: Logger;
  readonly markers: MarkerReceiver;
  /** The local transaction coordinators. */
  readonly transactions: AddPartitions;
  readonly outcomes: TransactionOutcomes;
  /** Returns the log end offset of each partition. */
  readonly logEndOffsets: (partitions: readonly TopicPartition[]) => readonly number[];
}

/** Handles transaction requests from other nodes. */
export class PeerTransactionHandler {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #options: PeerTransactionHandlerOptions;

  constructor(options: PeerTransactionHandlerOptions) {
    this.#options = options;
    const { markers, outcomes, logEndOffsets, logger } = options;
    const onMalformed = logMalformed(logger);
    this.peerHandlers = [
      peerHandler(MARKERS, {
        onMalformed,
        handle: (request, respond) => {
          const offsets = logEndOffsets(request.markers.flatMap(({ partitions }) => partitions));
          markers.receive(request, (errors) => respond({ errors, logEndOffsets: offsets }));
        },
      }),
      peerHandler(OUTCOMES, {
        onMalformed,
        handle: (requests, respond) => {
          const found = requests.flatMap(({ query, partitions }) =>
            partitions.map((at) => outcomes.outcomeOf(at, query)),
          );
          respond({ errors: found.map((outcome) => OUTCOME_CODES.indexOf(outcome)) });
        },
      }),
      peerHandler(PARTITIONS, {
        onMalformed,
        handle: (requests, respond) => this.#addPartitions(requests, (errors) => respond({ errors })),
      }),
    ];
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
