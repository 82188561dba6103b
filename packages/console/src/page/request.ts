import type { ApiError, Session } from "../api.ts";
import { queryText } from "./address.ts";

/** An error response from the node, or a network failure. */
export class RequestError extends Error {
  /** 0 if the node did not respond. */
  readonly status: number;
  /** Whether signing in as another user could help. */
  readonly signIn: boolean;
  /** Whether the node requires an access token. */
  readonly needsToken: boolean;
  /** Whether a change may have taken effect despite the error. */
  readonly isOutcomeUnknown: boolean;

  constructor(message: string, status: number, details: Partial<ApiError> = {}) {
    const { signIn = false, needsToken = false, isOutcomeUnknown = false } = details;
    super(message);
    this.status = status;
    this.signIn = signIn;
    this.needsToken = needsToken;
    this.isOutcomeUnknown = isOutcomeUnknown;
  }
}

export function asRequestError(error: unknown): RequestError {
  return error instanceof RequestError ? error : new RequestError(String(error), 0);
}

export interface RequestOptions {
  readonly method?: "GET" | "POST" | "PATCH" | "DELETE";
  readonly query?: Readonly<Record<string, string | number | undefined>>;
  readonly body?: object;
  readonly signal?: AbortSignal;
}

/** The session's CSRF token, which the node requires for changes. */
let csrfToken = "";

/** @throws RequestError */
export async function requestJson<T>(path: string, options: RequestOptions = {}): Promise<T> {
  const response = await send(path, options);
  return response.json().catch((error) => onNetworkError(error, options));
}

/** Requests the session and stores its CSRF token. */
export async function requestSession(path: "session" | "token", options: RequestOptions = {}): Promise<Session> {
  const session = await requestJson<Session>(path, options);
  csrfToken = session.csrfToken;
  return session;
}

/**
 * Returns the raw response.
 *
 * @throws RequestError on failure.
 */
export async function send(path: string, options: RequestOptions = {}): Promise<Response> {
  let response = await fetchFrom(path, options);
  if (response.status === 403 && isChange(options) && (await hasNewToken())) {
    response = await fetchFrom(path, options);
  }
  if (!response.ok) throw await failureOf(response, options);
  return response;
}

/**
 * A restarted node has a new CSRF token. Returns whether it changed, in which case a rejected request can be retried.
 */
async function hasNewToken(): Promise<boolean> {
  const before = csrfToken;
  const response = await fetchFrom("session", {});
  if (response.ok) csrfToken = ((await response.json()) as Session).csrfToken;
  return csrfToken !== before;
}

function fetchFrom(path: string, options: RequestOptions): Promise<Response> {
  const { method = "GET", query = {}, body, signal } = options;
  const request = new Request(`api/${path}${queryText(query)}`, {
    method,
    headers: headersFor(method, body),
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    ...(signal === undefined ? {} : { signal }),
  });
  return fetch(request).catch((error) => onNetworkError(error, options));
}

/** An aborted request is rethrown as is, so that no error is shown. */
function onNetworkError(error: Error, options: RequestOptions): never {
  if (error.name === "AbortError") throw error;
  throw new RequestError("The node is not responding.", 0, { isOutcomeUnknown: isChange(options) });
}

function isChange({ method = "GET" }: RequestOptions): boolean {
  return method !== "GET";
}

/** Lets the node detect a repetition. `crypto.randomUUID` is unavailable over plain HTTP from another machine. */
function newRequestId(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join("-");
}

function headersFor(method: string, body: object | undefined): Record<string, string> {
  return {
    ...(method === "GET" ? {} : { "x-chronik-console": csrfToken, "x-chronik-request": newRequestId() }),
    ...(body === undefined ? {} : { "content-type": "application/json" }),
  };
}

/** The API responds with JSON, but the admin port's access check or a proxy may respond with plain text. */
async function failureOf(response: Response, options: RequestOptions): Promise<RequestError> {
  const { status, statusText } = response;
  const text = await response.text().catch(() => "");
  try {
    const body = JSON.parse(text) as ApiError;
    // A gateway's error can have the same form as the node's.
    const isGatewayError = isChange(options) && (status === 502 || status === 504);
    const isOutcomeUnknown = body.isOutcomeUnknown ?? isGatewayError;
    if (typeof body.error === "string") return new RequestError(body.error, status, { ...body, isOutcomeUnknown });
  } catch {
    // Not JSON.
  }
  const message = text.length > 0 && text.length < 300 && !text.includes("<") ? text.trim() : statusText;
  // A proxy may have passed the request on before it failed.
  const isOutcomeUnknown = isChange(options) && status >= 500;
  return new RequestError(message || `The node responded with status ${status}.`, status, { isOutcomeUnknown });
}
