import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import type { Socket } from "node:net";
import { unescape as percentDecode } from "node:querystring";
import type { ConnectionOptions } from "node:tls";

/** An HTTP request that a {@link Transport} sends. */
export interface RegistryRequest {
  readonly method: "GET" | "POST" | "PUT" | "DELETE";
  /** The percent-encoded path and query, such as `/subjects?deleted=true`. */
  readonly path: string;
  /** JSON text. */
  readonly body?: string;
}

/** The HTTP status and the body of a response. */
export interface RegistryResponse {
  readonly status: number;
  readonly body: string;
}

/** Sends one request to a registry. Rejects only if there is no response. */
export type Transport = (request: RegistryRequest) => Promise<RegistryResponse>;

/** A user name and password for HTTP Basic authentication, or a bearer token. */
export type Credentials = { readonly username: string; readonly password: string } | { readonly token: string };

/** Options of {@link httpTransport}. */
export interface HttpOptions {
  /** An `http:` or `https:` URL, which may have a path. A user name and password in it are sent with HTTP Basic. */
  readonly url: string;
  /** Used if the URL has no user name. */
  readonly credentials?: Credentials | undefined;
  /** The CAs to trust and the client certificate, for an `https:` URL. Default: those of Node.js. */
  readonly tls?: Pick<ConnectionOptions, "ca" | "cert" | "key" | "secureContext">;
  /**
   * Called with each socket before its handshake.
   *
   * @internal
   */
  readonly onSocket?: (socket: Socket) => void;
  /** The time limit for a request and its whole response. Default: 30 seconds. */
  readonly timeoutMs?: number | undefined;
  /** Cancels all requests. */
  readonly signal?: AbortSignal | undefined;
}

/** A request failed. */
export class RegistryError extends Error {
  override readonly name = "RegistryError";
  /** The HTTP status, or null if there was no usable response. */
  readonly status: number | null;
  /** Confluent's error code, such as 40401 for an unknown subject. */
  readonly errorCode: number | null;

  constructor(message: string, details: { status?: number; errorCode?: number | undefined; cause?: unknown } = {}) {
    super(message, "cause" in details ? { cause: details.cause } : {});
    this.status = details.status ?? null;
    this.errorCode = details.errorCode ?? null;
  }
}

const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

/**
 * Returns a transport over HTTP or HTTPS. It follows no redirects, so credentials reach only the given host.
 *
 * @throws RegistryError if the URL is invalid.
 */
export function httpTransport(options: HttpOptions): Transport {
  const { url, credentials, tls, onSocket, timeoutMs = 30_000, signal } = options;
  const { base, user } = parseUrl(url);
  const prefix = base.pathname.replace(/\/+$/, "");
  const authorization = authorizationOf(user ?? credentials);
  const send = base.protocol === "https:" ? httpsRequest : httpRequest;
  return async ({ method, path, body }) => {
    const headers = {
      accept: `${CONTENT_TYPE}, application/json`,
      ...(authorization !== undefined && { authorization }),
      ...(body !== undefined && { "content-type": CONTENT_TYPE }),
    };
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise<RegistryResponse>((resolve, reject) => {
        // Without an agent, no idle connection remains that the registry could close just as it is reused.
        const request = send(base, { ...tls, method, path: prefix + path, headers, signal, agent: false });
        if (onSocket !== undefined) request.on("socket", onSocket);
        timer = setTimeout(() => {
          reject(new Error(`no response within ${timeoutMs} ms`));
          request.destroy();
        }, timeoutMs);
        request.on("response", (response) => readResponse(response).then(resolve, reject));
        request.on("error", reject).end(body);
      });
    } catch (cause) {
      // A failure to connect to several addresses has a code, but no message.
      const { message, code } = cause as NodeJS.ErrnoException;
      const reason = code === "ECONNREFUSED" ? "connection refused" : message.trim() || code;
      throw new RegistryError(`the request to the schema registry at ${base.origin} failed: ${reason}`, { cause });
    } finally {
      clearTimeout(timer);
    }
  };
}

/** The error omits the URL, which may contain a password. */
function parseUrl(url: string): { base: URL; user: Credentials | undefined } {
  const base = URL.canParse(url) ? new URL(url) : null;
  if (base === null || !/^https?:$/.test(base.protocol)) {
    throw new RegistryError("the schema registry URL is invalid; expected a URL such as http://localhost:8081");
  }
  const user =
    base.username === ""
      ? undefined
      : { username: percentDecode(base.username), password: percentDecode(base.password) };
  base.username = "";
  base.password = "";
  return { base, user };
}

function authorizationOf(credentials: Credentials | undefined): string | undefined {
  if (credentials === undefined) return undefined;
  if ("token" in credentials) return `Bearer ${credentials.token}`;
  return `Basic ${Buffer.from(`${credentials.username}:${credentials.password}`).toString("base64")}`;
}

async function readResponse(response: IncomingMessage): Promise<RegistryResponse> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_RESPONSE_BYTES) throw new Error(`the response exceeds ${MAX_RESPONSE_BYTES} bytes`);
    chunks.push(chunk);
  }
  return { status: response.statusCode!, body: Buffer.concat(chunks).toString() };
}
