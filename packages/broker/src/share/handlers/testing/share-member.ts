import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
  type ShareFetchRequestInput,
  type ShareFetchResponse,
  shareAcknowledge,
  shareFetch,
} from "@chronik/kafka-protocol";
import type { ClientSession } from "../../../ports.ts";
import type { SimNode } from "../../../testing/sim-node.ts";

/** First offset, last offset, and the acknowledgement types. */
export type Ack = readonly [number, number, ...number[]];

export interface Pending<Response> {
  response?: Response;
}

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
  readonly #sim: SimNode;
  readonly #options: ShareMemberOptions;
  readonly #session: ClientSession;
  readonly #decoders: ((frame: Uint8Array) => void)[] = [];

  constructor(sim: SimNode, options: ShareMemberOptions) {
    this.#sim = sim;
    this.#options = options;
    this.#session = sim.node.accept({
      listener: "PLAINTEXT",
      clientHost: "/127.0.0.1",
      principal: options.principal ?? "User:ANONYMOUS",
      write: (chunks) => {
        for (let bytes = Buffer.concat(chunks); bytes.length > 0; bytes = bytes.subarray(4 + bytes.readInt32BE())) {
          this.#decoders.shift()!(bytes.subarray(4, 4 + bytes.readInt32BE()));
        }
        return true;
      },
      pause: () => {},
      resume: () => {},
      close: (reason) => {
        throw new Error(`the node closed the connection: ${reason}`);
      },
    });
  }

  startFetch(fields: ShareFetchRequestInput = {}, acks: readonly Ack[] = []): Pending<ShareFetchResponse> {
    const limits = { maxWaitMs: 200, minBytes: 1, maxBytes: 1e7, maxRecords: 500, batchSize: 500 };
    return this.#send(shareFetch, { ...limits, ...this.#common(acks, this.#options.partitions), ...fields });
  }

  fetch(fields: ShareFetchRequestInput = {}, acks: readonly Ack[] = []): ShareFetchResponse {
    return this.await(this.startFetch(fields, acks));
  }

  /** Fetches, and returns the acquired ranges. */
  take(fields: ShareFetchRequestInput = {}, acks: readonly Ack[] = []): string[] {
    return acquiredIn(this.fetch(fields, acks));
  }

  startAcknowledge(acks: readonly Ack[], fields: RequestInputOf<typeof shareAcknowledge> = {}) {
    return this.#send(shareAcknowledge, { ...this.#common(acks), ...fields });
  }

  /** Returns the error of the request or of its partition. */
  acknowledge(acks: readonly Ack[], fields: RequestInputOf<typeof shareAcknowledge> = {}): number {
    const { errorCode, responses } = this.await(this.startAcknowledge(acks, fields));
    return errorCode || responses[0]!.partitions[0]!.errorCode;
  }

  await<Response>(pending: Pending<Response>): Response {
    this.#sim.until(() => pending.response !== undefined, 120_000);
    return pending.response!;
  }

  disconnect(): void {
    this.#session.closed();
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

  #send<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>): Pending<ResponseOf<Api>> {
    const pending: Pending<ResponseOf<Api>> = {};
    const version = api.versionMax;
    this.#decoders.push((frame) => {
      pending.response = decodeResponse({ api, version, frame }).body as ResponseOf<Api>;
    });
    const chunks = encodeRequest({ api, version, correlationId: 1, clientId: "member", body: body as never });
    this.#session.data(Buffer.concat(chunks));
    return pending;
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
