import {
  type RequestInputOf,
  type ShareFetchRequestInput,
  type ShareFetchResponse,
  shareAcknowledge,
  shareFetch,
} from "@chronik/kafka-protocol";
import { type Pending, SimConnection } from "../../../testing/sim-connection.ts";
import type { SimNode } from "../../../testing/sim-node.ts";

/** First offset, last offset, and the acknowledgement types. */
export type Ack = readonly [number, number, ...number[]];

export interface ShareMemberOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly topicId: string;
  readonly partitions?: readonly number[];
  readonly principal?: string;
}

/** A share consumer with one connection to a simulated node. Its acknowledgements are for partition 0. */
export class ShareMember {
  epoch = 0;
  readonly #options: ShareMemberOptions;
  readonly #connection: SimConnection;

  constructor(sim: SimNode, options: ShareMemberOptions) {
    this.#options = options;
    this.#connection = new SimConnection(sim, {
      principal: options.principal ?? "User:ANONYMOUS",
      close: (reason) => {
        throw new Error(`the node closed the connection: ${reason}`);
      },
    });
  }

  startFetch(fields: ShareFetchRequestInput = {}, acks: readonly Ack[] = []): Pending<ShareFetchResponse> {
    const limits = { maxWaitMs: 200, minBytes: 1, maxBytes: 1e7, maxRecords: 500, batchSize: 500 };
    return this.#connection.send(shareFetch, { ...limits, ...this.#common(acks, this.#options.partitions), ...fields });
  }

  fetch(fields: ShareFetchRequestInput = {}, acks: readonly Ack[] = []): ShareFetchResponse {
    return this.await(this.startFetch(fields, acks));
  }

  /** Fetches, and returns the acquired ranges. */
  take(fields: ShareFetchRequestInput = {}, acks: readonly Ack[] = []): string[] {
    return acquiredIn(this.fetch(fields, acks));
  }

  startAcknowledge(acks: readonly Ack[], fields: RequestInputOf<typeof shareAcknowledge> = {}) {
    return this.#connection.send(shareAcknowledge, { ...this.#common(acks), ...fields });
  }

  /** Returns the error of the request or of its partition. */
  acknowledge(acks: readonly Ack[], fields: RequestInputOf<typeof shareAcknowledge> = {}): number {
    const { errorCode, responses } = this.await(this.startAcknowledge(acks, fields));
    return errorCode || responses[0]!.partitions[0]!.errorCode;
  }

  await<Response>(pending: Pending<Response>): Response {
    return this.#connection.await(pending, 120_000);
  }

  disconnect(): void {
    this.#connection.close();
  }

  #common(acks: readonly Ack[], indexes: readonly number[] = [0]) {
    const { groupId, memberId, topicId } = this.#options;
    const batches = acks.map(([firstOffset, lastOffset, ...acknowledgeTypes]) => {
      return { firstOffset, lastOffset, acknowledgeTypes };
    });
    const partitions = indexes.map((partitionIndex) => {
      return { partitionIndex, acknowledgementBatches: partitionIndex === 0 ? batches : [] };
    });
    return { groupId, memberId, shareSessionEpoch: this.epoch++, topics: [{ topicId, partitions }] };
  }
}

/** Formats the acquired ranges as `first-last#deliveryCount`, after `partition:` unless that is 0. */
export function acquiredIn({ responses }: ShareFetchResponse): string[] {
  return responses.flatMap(({ partitions }) =>
    partitions.flatMap(({ partitionIndex, acquiredRecords }) =>
      acquiredRecords.map(({ firstOffset, lastOffset, deliveryCount }) => {
        return `${partitionIndex === 0 ? "" : `${partitionIndex}:`}${firstOffset}-${lastOffset}#${deliveryCount}`;
      }),
    ),
  );
}
