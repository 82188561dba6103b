import type { Cluster } from "@chronik/client";
import type { Transport } from "@chronik/schema-registry/serde";
import type { NodeFacts, ReadDeliveryCounts } from "../thread/messages.ts";
import type { MinIsr } from "./min-isr.ts";
import type { Semaphore } from "./semaphore.ts";

export interface ReadLimits {
  readonly lists: Semaphore;
  readonly downloads: Semaphore;
  /** Time limit for reading one page of records. A page that reaches it has fewer records than requested. */
  readonly pageMs: number;
}

/** The context of one API request. */
export interface ApiRequest {
  /** A client with the viewer's identity. Its requests are canceled when this request ends. */
  readonly cluster: Cluster;
  /**
   * Returns a client with dedicated connections, for slow or large requests. With `ignoresSignal`, its requests are not
   * canceled, and the caller must stop at a safe point when `signal` is aborted.
   */
  readonly ownCluster: (options?: { readonly ignoresSignal: boolean }) => Cluster;
  /** Reads the schema registry with the viewer's identity. Null if the node does not run the registry. */
  readonly registry: Transport | null;
  readonly readDeliveryCounts: ReadDeliveryCounts;
  /** The viewer's Kafka user, or null for an anonymous viewer. */
  readonly username: string | null;
  readonly query: URLSearchParams;
  readonly body: Uint8Array;
  readonly facts: NodeFacts;
  /** Shared by all viewers, as is `minIsr`. */
  readonly limits: ReadLimits;
  readonly minIsr: MinIsr;
  /** Aborted when the viewer disconnects. */
  readonly signal: AbortSignal;
}

/** @param names The path segments that match `*`. */
export type Handler = (request: ApiRequest, names: readonly string[]) => Promise<unknown>;

/** A response that is streamed instead of sent as one JSON body. */
export class StreamedResponse {
  readonly headers: Readonly<Record<string, string>>;
  readonly chunks: AsyncIterable<Uint8Array>;

  constructor(headers: Readonly<Record<string, string>>, chunks: AsyncIterable<Uint8Array>) {
    this.headers = headers;
    this.chunks = chunks;
  }
}

/** The request is invalid or refers to something that does not exist. */
export class RequestError extends Error {
  override readonly name = "RequestError";
  readonly status: 400 | 403 | 404 | 405 | 409 | 410 | 413 | 429 | 503;

  constructor(status: RequestError["status"], message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Parses a non-negative integer parameter.
 *
 * @throws RequestError if it is invalid.
 */
export function numberIn(query: URLSearchParams, name: string): number | null {
  const text = query.get(name);
  return text === null || text === "" ? null : parseNumber(name, text);
}

/** @throws RequestError if the text is not a non-negative safe integer. */
export function parseNumber(name: string, text: string): number {
  const isInteger = /^\d+$/.test(text);
  if (isInteger && Number.isSafeInteger(Number(text))) return Number(text);
  const expected = isInteger ? `at most ${Number.MAX_SAFE_INTEGER}` : "a non-negative integer";
  throw new RequestError(400, `${name} must be ${expected}, not "${text.slice(0, 40)}"`);
}

/**
 * Parses a boolean parameter.
 *
 * @throws RequestError if it is invalid.
 */
export function booleanIn(query: URLSearchParams, name: string): boolean | null {
  const text = query.get(name);
  if (text === null || text === "") return null;
  if (text === "true" || text === "false") return text === "true";
  throw new RequestError(400, `${name} must be true or false, not "${text.slice(0, 40)}"`);
}

export interface Page {
  readonly offset: number;
  readonly limit: number;
}

/**
 * Parses `offset` and `limit`.
 *
 * @throws RequestError if either is invalid.
 */
export function pageIn(query: URLSearchParams, limitMax: number): Page {
  const limit = numberIn(query, "limit") ?? limitMax;
  return { offset: numberIn(query, "offset") ?? 0, limit: Math.min(limit, limitMax) };
}

export function paginate<Item>(items: readonly Item[], { offset, limit }: Page): Item[] {
  return items.slice(offset, offset + limit);
}
