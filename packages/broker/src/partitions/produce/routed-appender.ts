/**
 * Appends a batch that this node created to whichever node leads the partition, like a producer with acks=all. Used for
 * dead letters and for scheduled records.
 */

import {
  BATCH_HEADER_BYTES,
  bytes,
  errorCodes,
  type Infer,
  int16,
  int32,
  type produce,
  string,
  uuid,
} from "@chronik/kafka-protocol";
import { stampExactTimestamp } from "@chronik/kafka-protocol/internal";
import type { NodeId } from "@chronik/raft-core";
import { NO_LEADER } from "../../metadata/index.ts";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../../peers/index.ts";
import type { Address, RequestContext } from "../../ports.ts";
import type { Handler, Services } from "../../requests/index.ts";
import type { SizeLimitsOf } from "../replica/append/produced-batch.ts";

import type { PartitionServices } from "../services.ts";
import type { AddPartitions } from "./ports.ts";
import { produceHandler } from "./produce.ts";

const requestFields = { topicId: uuid(), partition: int32(), batch: bytes() } as const;
const responseFields = { error: int16(), message: string({ nullable: true }) } as const;
const DEAD_LETTERS = peerRequest(
  "deadLetters",
  peerMessage("DeadLetterRequest", requestFields),
  peerMessage("DeadLetterResponse", responseFields),
);

export type AppendRequest = Infer<typeof requestFields>;
export type AppendResult = Infer<typeof responseFields>;

/** Shorter than the timeout of a peer request. */
const COMMIT_TIMEOUT_MS = 3000;

/** The largest batch. It equals the default limit of a Produce request, plus 1 MiB for the headers. */
const BATCH_BYTES_MAX = 101 * 1024 * 1024;

/**
 * The topic's own limits do not apply: another topic has accepted the record, and the headers or
 * another compression level can make the copy larger than the original.
 */
const routedSizeLimits: SizeLimitsOf = () => ({
  maxMessageBytes: BATCH_BYTES_MAX,
  segmentBytes: BATCH_BYTES_MAX,
});

/** Version 13 names topics by id. */
const PRODUCE_CONTEXT: RequestContext = {
  apiVersion: 13,
  clientId: null,
  principal: "",
  clientHost: "",
  listener: "",
  close: () => {},
};

/** These batches have no transactional id, so the produce handler never calls this. */
const NO_TRANSACTIONS: AddPartitions = {
  addPartitions: () => {
    throw new Error("routed batches are not transactional");
  },
};

export function routedAppender(
  services: PartitionServices,
  addressOf: RoutedAppenderOptions["addressOf"],
): RoutedAppender {
  const produce = produceHandler(services, NO_TRANSACTIONS, { limitsOf: routedSizeLimits });
  return new RoutedAppender({ ...services, addressOf, produce });
}

export interface RoutedAppenderOptions extends Pick<Services, "options" | "ports" | "image"> {
  readonly addressOf: (node: NodeId) => Address | undefined;
  /** The handler of Produce requests, without authorization and with {@link routedSizeLimits}. */
  readonly produce: Handler<typeof produce>;
}

export class RoutedAppender {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #options: RoutedAppenderOptions;

  constructor(options: RoutedAppenderOptions) {
    this.#options = options;
    const { timers } = options.ports;
    this.peerHandlers = [
      peerHandler(DEAD_LETTERS, { timers, handle: (request, respond) => this.#produce(request, respond) }),
    ];
  }

  /** Calls `done` once, possibly synchronously. After an error, the batch may or may not have been appended. */
  append(request: AppendRequest, done: (result: AppendResult) => void): void {
    const { options, ports, image, addressOf } = this.#options;
    // The leader would drop a transfer of this size instead of responding.
    if (request.batch.length > BATCH_BYTES_MAX) return done({ error: errorCodes.MESSAGE_TOO_LARGE, message: null });
    const leader = image().topics.get(request.topicId)?.partitions[request.partition]?.leader ?? NO_LEADER;
    if (leader === options.nodeId) return this.#produce(request, done);
    const address = leader === NO_LEADER ? undefined : addressOf(leader);
    if (address === undefined) return done({ error: errorCodes.LEADER_NOT_AVAILABLE, message: null });
    sendPeerRequest(DEAD_LETTERS, ports, address, request, (result) => {
      if (!(result instanceof Error)) done(result);
      else done({ error: errorCodes.NETWORK_EXCEPTION, message: `the request to node ${leader} failed` });
    });
  }

  stop(): void {
    for (const handler of this.peerHandlers) handler.stop();
  }

  #produce({ topicId, partition, batch }: AppendRequest, done: (result: AppendResult) => void): void {
    // The topic checks timestamps against this node's clock, which the sender's may be far from.
    const nowMs = this.#options.ports.clock.nowMs();
    if (batch.length >= BATCH_HEADER_BYTES) stampExactTimestamp(batch, BigInt(Math.round(nowMs)));
    const topicData = [{ name: "", topicId, partitionData: [{ index: partition, records: batch }] }];
    const request = { transactionalId: null, acks: -1, timeoutMs: COMMIT_TIMEOUT_MS, topicData };
    this.#options.produce.handle(request, PRODUCE_CONTEXT, (response) => {
      const { errorCode, errorMessage } = response!.responses![0]!.partitionResponses![0]!;
      done({ error: errorCode!, message: errorMessage ?? null });
    });
  }
}
