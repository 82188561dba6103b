import { type KeptResult, sizeOf, withoutDetails } from "../sessions.ts";

/** The fingerprint is the digest of the command. Requests that release 0.1 applied have none. */
export type KeptRequest = readonly [requestId: string, result: KeptResult, fingerprint: number | undefined];

const REQUESTS_MAX = 100_000;
const REQUEST_BYTES_MAX = 32 * 1024 * 1024;

/** The most recent request ids, with their results. The oldest results go first if they need too much memory. */
export class RecentRequests {
  readonly #byId = new Map<string, KeptRequest>();
  /** In order of arrival, from `#first`. Finding the oldest key of a Map takes longer with every deletion. */
  #requests: KeptRequest[] = [];
  #first = 0;
  /** The requests before this position have no results anymore. */
  #firstResult = 0;
  #bytes = 0;

  get(requestId: string): KeptRequest | undefined {
    return this.#byId.get(requestId);
  }

  /** Returns the request that is forgotten in exchange, if any. */
  add(request: KeptRequest): KeptRequest | undefined {
    this.#byId.set(request[0], request);
    this.#requests.push(request);
    this.#bytes += sizeOf(request[1]);
    const isFull = this.#byId.size > REQUESTS_MAX;
    while (this.#bytes > REQUEST_BYTES_MAX || (isFull && this.#firstResult === this.#first)) {
      const [requestId, result, fingerprint] = this.#requests[this.#firstResult]!;
      const withoutResult = [requestId, withoutDetails(result), fingerprint] as const;
      this.#requests[this.#firstResult++] = withoutResult;
      this.#byId.set(requestId, withoutResult);
      this.#bytes -= sizeOf(result);
    }
    if (!isFull) return undefined;
    const oldest = this.#requests[this.#first++]!;
    this.#byId.delete(oldest[0]);
    if (this.#first < REQUESTS_MAX) return oldest;
    this.#requests = this.all();
    this.#firstResult -= this.#first;
    this.#first = 0;
    return oldest;
  }

  /** Returns the requests from the oldest on. Later changes do not affect the list. */
  all(): KeptRequest[] {
    return this.#requests.slice(this.#first);
  }
}
