/**
 * Appends a batch that this node created to whichever node leads the partition, like a producer with acks=all. Used for
 * dead letters and for scheduled records.
 */
import {
  BATCH_HEADER_BYTES,
  bytes,
  Codec,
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
import { decoded, KINDS, sendTransfer, TransferReceiver } from "../../controller/index.ts";
import { NO_LEADER } from "../../metadata/index.ts";
import type { Address, RequestContext } from "../../ports.ts";
import type { Handler, Services } from "../../requests/index.ts";
import type { SizeLimitsOf } from "../replica/append/produced-batch.ts";

import type { PartitionServices } from "../services.ts";
import type { AddPartitions } from "./ports.ts";
import { produceHandler } from "./produce.ts";

const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;
const requestFields = { topicId: uuid(), partition: int32(), batch: bytes() } as const;
const responseFields = { error: int16(), message: string({ nullable: true }) } as const;
const requestCodec = new Codec({ name: "DeadLetterRequest", ...ONLY, fields: requestFields });
const responseCodec = new Codec({ name: "DeadLetterResponse", ...ONLY, fields: responseFields });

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
  readonly #options: RoutedAppenderOptions;
  readonly #receiver: TransferReceiver;

  constructor(options: RoutedAppenderOptions) {
    this.#options = options;
    this.#receiver = new TransferReceiver(KINDS.deadLetters, options.ports.timers, (body, respond) => {
      const request = decoded(() => requestCodec.decode(body, VERSION));
      if (request !== undefined) this.#produce(request, (result) => respond(responseCodec.encode(result, VERSION)));
    });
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
    sendTransfer(KINDS.deadLetters, ports, address, requestCodec.encode(request, VERSION), (response) => {
      const result = response instanceof Error ? undefined : decoded(() => responseCodec.decode(response, VERSION));
      done(result ?? { error: errorCodes.NETWORK_EXCEPTION, message: `the request to node ${leader} failed` });
    });
  }

  /** Handles a peer request, or returns false if it is of another kind. */
  asked(request: Uint8Array, respond: (bytes: Uint8Array) => void): boolean {
    return this.#receiver.asked(request, respond);
  }

  stop(): void {
    this.#receiver.stop();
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
