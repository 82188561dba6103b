/** Reads requests and writes responses. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { RegistryError } from "../errors.ts";
import { LIMITS } from "../formats/limits.ts";

import { type Fields, isFields } from "../state/fields.ts";
import { checkRequestMetadata } from "./metadata-limits.ts";
import type { Lease } from "./request-budget.ts";

const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
/** In the order of the registry's preference. */
const RESPONSE_TYPES = [CONTENT_TYPE, "application/vnd.schemaregistry+json", "application/json"];
/** A browser sends none of these to another origin without a preflight request, which the registry rejects. */
const BODY_TYPES = /^application\/(json|octet-stream|vnd\.schemaregistry(\.v1)?\+json)\s*(;|$)/i;
/** Leaves space for the escapes in a schema of the maximum size. */
const MAX_BODY_BYTES = 2 * LIMITS.schemaBytes;
/** The members and elements of a body, outside the text of its schema. Each takes about {@link VALUE_BYTES} in memory. */
const MAX_BODY_VALUES = 10_000;
const VALUE_BYTES = 100;
/** How long a client may take to receive a response that does not fit the socket's buffers. */
const SEND_TIMEOUT_MS = 30_000;

/** Rejects a write from a web page. The registry serves no pages, so even a matching origin is DNS rebinding. */
export function rejectBrowserWrite({ method, headers }: IncomingMessage): void {
  if (method === "GET" || method === "HEAD") return;
  if (headers.origin !== undefined || (headers["sec-fetch-site"] ?? "none") !== "none") {
    throw new RegistryError("forbidden", "Requests from web pages are not allowed");
  }
}

/** Sets the response's content type to the one that the `Accept` header prefers, and throws if it allows none. */
export function negotiateContentType({ headers: { accept } }: IncomingMessage, response: ServerResponse): void {
  if (!accept || accept === "*/*" || accept === CONTENT_TYPE) return;
  const weights = new Map(
    accept.split(",").map((range) => {
      const weight = /;q=([\d.]+)/i.exec(range.replace(/\s/g, ""))?.[1] ?? 1;
      return [range.split(";", 1)[0]!.trim().toLowerCase(), Number(weight)];
    }),
  );
  // The most specific range applies. Java's HTTP client abbreviates "*/*" to "*".
  const weightOf = (type: string): number =>
    weights.get(type) ?? weights.get("application/*") ?? weights.get("*/*") ?? weights.get("*") ?? 0;
  const best = RESPONSE_TYPES.reduce((a, b) => (weightOf(b) > weightOf(a) ? b : a));
  if (!(weightOf(best) > 0)) throw new RegistryError("notAcceptable", "HTTP 406 Not Acceptable");
  response.setHeader("Content-Type", best);
}

export function readBody(request: IncomingMessage, lease: Lease): Promise<Buffer> {
  if (!BODY_TYPES.test(request.headers["content-type"] ?? "")) {
    throw new RegistryError("unsupportedMediaType", `The Content-Type must be ${CONTENT_TYPE} or application/json`);
  }
  return readBytes(request, lease);
}

export function parseBody(bytes: Buffer, lease: Lease): Fields {
  const values = countValues(bytes);
  if (values > MAX_BODY_VALUES) {
    throw new RegistryError("bodyTooLarge", `The request body has more than ${MAX_BODY_VALUES} JSON values`);
  }
  lease.charge(values * VALUE_BYTES);
  let body: unknown;
  try {
    body = JSON.parse(bytes.length === 0 ? "null" : bytes.toString());
  } catch {
    throw new RegistryError("badRequest", "The request body is not valid JSON");
  }
  if (isFields(body)) {
    checkRequestMetadata(body);
    return body;
  }
  throw new RegistryError(body === null ? "invalidBody" : "badRequest", "The request body must be a JSON object");
}

const [QUOTE, BACKSLASH, COMMA, BRACKET, BRACE] = Buffer.from('"\\,[{');

/** Counts before parsing, which needs 50 times the size of a body that consists of empty objects. */
function countValues(json: Buffer): number {
  let count = 0;
  let isInString = false;
  for (let at = 0; at < json.length; at++) {
    const byte = json[at];
    if (byte === QUOTE) isInString = !isInString;
    else if (byte === BACKSLASH) at++;
    else if (!isInString && (byte === COMMA || byte === BRACKET || byte === BRACE)) count++;
  }
  return count;
}

/** Discards the rest of a rejected body, so that the client receives the error and can reuse the connection. */
function readBytes(request: IncomingMessage, lease: Lease): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    const abort = (): void => reject(new RegistryError("badRequest", "The request was aborted"));
    if (request.destroyed) abort();
    request.on("error", abort);
    const receive = (chunk: Buffer): void => {
      try {
        size += chunk.length;
        if (size > MAX_BODY_BYTES) {
          throw new RegistryError("bodyTooLarge", `The request body is larger than ${MAX_BODY_BYTES} bytes`);
        }
        lease.charge(chunk.length);
        chunks.push(chunk);
      } catch (error) {
        chunks.length = 0;
        request.off("data", receive);
        reject(error);
      }
    };
    request.on("data", receive);
    request.on("end", () => resolve(Buffer.concat(chunks.splice(0))));
  });
}

/** @param body A buffer is sent as it is, and anything else as JSON. */
export function toBytes(body: unknown): Buffer {
  return Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body));
}

/** Calls `done` once the response no longer uses memory. */
export function send(response: ServerResponse, status: number, bytes: Buffer, done: () => void): void {
  response.writeHead(status, {
    "Content-Type": response.getHeader("Content-Type") ?? CONTENT_TYPE,
    "Content-Length": bytes.length,
    "X-Content-Type-Options": "nosniff",
  });
  response.end(bytes);
  // A response that waits behind another one has no socket yet, and gets no event if the connection closes.
  const { socket } = response.req;
  if (response.writableLength === 0 || socket.destroyed) return done();
  const timer = setTimeout(() => socket.destroy(), SEND_TIMEOUT_MS).unref();
  const finish = (): void => {
    clearTimeout(timer);
    response.off("finish", finish);
    socket.off("close", finish);
    done();
  };
  response.on("finish", finish);
  socket.setMaxListeners(0).on("close", finish);
}
