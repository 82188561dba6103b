/** Reads requests and writes responses. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { RegistryError } from "../errors.ts";
import { LIMITS } from "../formats/limits.ts";
import { type Fields, isFields } from "../state/model.ts";

const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
/** In the order of the registry's preference. */
const RESPONSE_TYPES = [CONTENT_TYPE, "application/vnd.schemaregistry+json", "application/json"];
/** A browser sends none of these to another origin without a preflight request, which the registry rejects. */
const BODY_TYPES = /^application\/(json|octet-stream|vnd\.schemaregistry(\.v1)?\+json)\s*(;|$)/i;
/** Leaves space for the escapes in a schema of the maximum size. */
const MAX_BODY_BYTES = 2 * LIMITS.schemaBytes;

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

export async function readBody(request: IncomingMessage): Promise<Fields> {
  if (!BODY_TYPES.test(request.headers["content-type"] ?? "")) {
    throw new RegistryError("unsupportedMediaType", `The Content-Type must be ${CONTENT_TYPE} or application/json`);
  }
  const text = await readText(request);
  let body: unknown;
  try {
    body = JSON.parse(text);
  } catch {
    throw new RegistryError("badRequest", "The request body is not valid JSON");
  }
  if (!isFields(body)) throw new RegistryError("invalidBody", "The request body must be a JSON object");
  return body;
}

/** Discards the rest of an oversized body, so that the client receives the error and can reuse the connection. */
function readText(request: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    const abort = (): void => reject(new RegistryError("badRequest", "The request was aborted"));
    if (request.destroyed) abort();
    request.on("error", abort);
    request.on("data", (chunk: Buffer) => {
      if (size > MAX_BODY_BYTES) return;
      size += chunk.length;
      chunks.push(chunk);
      if (size <= MAX_BODY_BYTES) return;
      chunks.length = 0;
      reject(new RegistryError("bodyTooLarge", `The request body is larger than ${MAX_BODY_BYTES} bytes`));
    });
    request.on("end", () => resolve(Buffer.concat(chunks).toString()));
  });
}

/** @param body A buffer is sent as it is, and anything else as JSON. */
export function send(response: ServerResponse, status: number, body: unknown): void {
  const bytes = Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body));
  response.writeHead(status, {
    "Content-Type": response.getHeader("Content-Type") ?? CONTENT_TYPE,
    "Content-Length": bytes.length,
    "X-Content-Type-Options": "nosniff",
  });
  response.end(bytes);
}
