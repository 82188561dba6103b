import type { ServerResponse } from "node:http";
import type { ApiError } from "../api.ts";

/** Security headers for all responses: no content sniffing, framing or cross-origin use. */
const GUARDS = {
  "x-content-type-options": "nosniff",
  "x-frame-options": "DENY",
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
} as const;

/** API responses are never pages, so scripts in untrusted record data must not run. */
const NO_PAGE = "default-src 'none'; frame-ancestors 'none'; sandbox";

/** Writes the headers of an `/api/` response. */
export function beginResponse(
  response: ServerResponse,
  status: number,
  headers: Readonly<Record<string, string>>,
): ServerResponse {
  return response.writeHead(status, {
    ...GUARDS,
    "content-security-policy": NO_PAGE,
    "cache-control": "no-store",
    ...headers,
  });
}

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  beginResponse(response, status, { "content-type": "application/json; charset=utf-8" }).end(JSON.stringify(body));
}

export function sendError(response: ServerResponse, status: number, body: ApiError): void {
  sendJson(response, status, body);
}

/** The page may load only its own script and style sheet, and connect only to its node. */
export const PAGE_HEADERS = {
  ...GUARDS,
  "content-security-policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " +
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
} as const;
