import type { InterceptedRequest } from "@chronik/broker";
import type { AnyApi } from "@chronik/kafka-protocol";
import type { ReceivedRequest, RequestFilter } from "../types.ts";
import { apiNamed } from "./named.ts";
import { matchesFilter, type TopicName } from "./request-filter.ts";

const REQUESTS_MAX = 10_000;
const BYTES_MAX = 32 * 1024 * 1024;

/**
 * The most recent client requests. Each is stored re-encoded, because the decoded body has views of memory that the
 * node reuses.
 */
export class RequestLog {
  #entries: Entry[] = [];
  #bytes = 0;

  /** Call before the request is handled. */
  add(nodeId: number, request: InterceptedRequest, sessionTopicIds: readonly string[]): Entry {
    const entry = new Entry(nodeId, request, sessionTopicIds);
    this.#entries.push(entry);
    this.#bytes += entry.sizeBytes;
    if (this.#entries.length > REQUESTS_MAX || this.#bytes > BYTES_MAX) this.#shorten();
    return entry;
  }

  select({ api, ...filter }: RequestFilter & { readonly api?: string } = {}): ReceivedRequest[] {
    const selected = api === undefined ? undefined : apiNamed(api);
    return this.#entries.filter((entry) => (selected === undefined || entry.hasApi(selected)) && entry.fits(filter));
  }

  /** Evicts a tenth at a time to amortize the cost of shifting the array. */
  #shorten(): void {
    let count = 0;
    while (this.#entries.length - count > 0.9 * REQUESTS_MAX || this.#bytes > 0.9 * BYTES_MAX) {
      this.#bytes -= this.#entries[count++]!.sizeBytes;
    }
    this.#entries = this.#entries.slice(count);
  }
}

export class Entry implements ReceivedRequest {
  readonly api: string;
  readonly version: number;
  readonly clientId: string | null;
  readonly nodeId: number;
  error: string | null = null;
  readonly #definition: AnyApi;
  readonly #topicName: TopicName;
  readonly #sessionTopicIds: readonly string[];
  readonly #bytes: Uint8Array;

  constructor(
    nodeId: number,
    { api, context, topicName, body }: InterceptedRequest,
    sessionTopicIds: readonly string[],
  ) {
    this.api = api.name;
    this.version = context.apiVersion;
    this.clientId = context.clientId;
    this.nodeId = nodeId;
    this.#definition = api;
    this.#topicName = topicName;
    this.#sessionTopicIds = sessionTopicIds;
    this.#bytes = api.request.encode(body as object, this.version);
  }

  get body(): object {
    return this.#definition.request.decode(this.#bytes, this.version);
  }

  get sizeBytes(): number {
    return this.#bytes.length;
  }

  hasApi(selected: AnyApi): boolean {
    return selected.key === this.#definition.key;
  }

  fits(filter: RequestFilter): boolean {
    // Decode only if the filter needs the body.
    const body = filter.topic === undefined ? {} : this.body;
    return matchesFilter(filter, {
      clientId: this.clientId,
      body,
      topicName: this.#topicName,
      sessionTopicIds: this.#sessionTopicIds,
    });
  }
}
