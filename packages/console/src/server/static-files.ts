import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname } from "node:path";
import { systemErrorCode } from "@chronik/common";
import { PAGE_HEADERS } from "./responses.ts";

const INDEX = "index.html";
const PREFIX = "/console/";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".ico": "image/x-icon",
  ".woff2": "font/woff2",
  ".txt": "text/plain; charset=utf-8",
};

/** Excludes directories and hidden files. */
const FILE_NAME = /^[\w-][\w.-]*$/;
/** A content hash in the name, as in `app-5KQ2XW3A.js`. */
const HAS_HASH = /[.-](?=\w*\d)\w{8,}\.\w+$/;

/** Serves a static file. Other paths that accept HTML lead to the page. */
export async function serveFile(request: IncomingMessage, response: ServerResponse, directory: URL): Promise<void> {
  if (request.method !== "GET" && request.method !== "HEAD") {
    response.setHeader("allow", "GET, HEAD");
    return sendText(response, 405, "only GET is allowed here");
  }
  const path = request.url!.split("?")[0]!;
  const name = path.startsWith(PREFIX) && path !== PREFIX ? path.slice(PREFIX.length) : INDEX;
  const file = await fileAt(directory, name);
  const wantsPage = name === INDEX || (file === null && request.headers.accept?.includes("text/html"));
  // The page's URLs are relative, so that a proxy can add a prefix. They resolve only from the top directory.
  if (wantsPage && path.startsWith(PREFIX)) {
    response.writeHead(302, { ...PAGE_HEADERS, location: "../".repeat(path.split("/").length - 2) }).end();
    return;
  }
  if (file !== null) return send(request, response, { name, bytes: file });
  if (name === INDEX) {
    const message = "this installation has no console: dist/console is missing";
    return sendText(response, 404, `${message}; run npm run build to create it`);
  }
  sendText(response, 404, "the console has no such file");
}

async function fileAt(directory: URL, name: string): Promise<Buffer | null> {
  if (!FILE_NAME.test(name)) return null;
  try {
    return await readFile(new URL(name, directory));
  } catch (error) {
    if (["ENOENT", "EISDIR"].includes(systemErrorCode(error) ?? "")) return null;
    throw error;
  }
}

function send(
  request: IncomingMessage,
  response: ServerResponse,
  { name, bytes }: { readonly name: string; readonly bytes: Buffer },
): void {
  const etag = `"${createHash("sha256").update(bytes).digest("base64url").slice(0, 22)}"`;
  const headers = {
    ...PAGE_HEADERS,
    etag,
    "cache-control": HAS_HASH.test(name) ? "public, max-age=31536000, immutable" : "no-cache",
  };
  if (request.headers["if-none-match"]?.split(/\s*,\s*/).includes(etag)) {
    response.writeHead(304, headers).end();
    return;
  }
  const type = TYPES[extname(name)] ?? "application/octet-stream";
  response.writeHead(200, { ...headers, "content-type": type, "content-length": bytes.length });
  response.end(request.method === "HEAD" ? undefined : bytes);
}

function sendText(response: ServerResponse, status: number, message: string): void {
  response
    .writeHead(status, { ...PAGE_HEADERS, "content-type": "text/plain; charset=utf-8", "cache-control": "no-store" })
    .end(`${message}\n`);
}
