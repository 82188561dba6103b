import type { RequestContext, ResponseMemoryBudget } from "../../ports.ts";

/** Maximum response size, regardless of the request. Reading it on the event loop takes about 3 ms. */
const RESPONSE_BYTES_MAX = 8 * 1024 * 1024;

/** The limits on the records of one Fetch or ShareFetch response. */
export class FetchBudget {
  /** What the request, the client's quota and the node allow. */
  readonly responseBytesMax: number;
  readonly #memory: ResponseMemoryBudget | undefined;
  /** Whether the fetch has waited for memory and has been granted some. */
  #hasGrant = false;

  constructor(requestedBytes: number, { quota, responseMemory }: RequestContext, fetchBytesMax = RESPONSE_BYTES_MAX) {
    const nodeBytesMax = Math.min(fetchBytesMax, RESPONSE_BYTES_MAX);
    this.responseBytesMax = Math.min(requestedBytes, nodeBytesMax, quota?.fetchedBytesMax ?? nodeBytesMax);
    this.#memory = responseMemory;
  }

  /** Number of bytes that the response memory pool currently allows. */
  get memoryBytes(): number {
    if (this.#memory === undefined) return Number.POSITIVE_INFINITY;
    return this.#hasGrant ? this.#memory.turnBytesMax : this.#memory.bytesMax;
  }

  /** Number of bytes to read now. */
  get bytesMax(): number {
    return Math.min(this.responseBytesMax, this.memoryBytes);
  }

  /** Whether the response memory pool allows sending this many bytes. A grant covers one batch of any size. */
  allows(bytes: number): boolean {
    return this.#hasGrant || bytes <= this.memoryBytes;
  }

  /** Calls `proceed` once memory has been granted, or `onClosed` if the connection closes first. */
  awaitMemory(proceed: () => void, onClosed: () => void): void {
    this.#memory?.wait(() => {
      this.#hasGrant = true;
      proceed();
    }, onClosed);
  }
}
