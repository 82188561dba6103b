/**
 * Sends the HTTP requests of simulated processes over the simulated network.
 *
 * Agents and the dispatcher behind `fetch` outlive a process and a seed, and so would their pooled sockets and timers.
 * Both are bypassed: every request gets a connection of its own.
 */
import http, { type ClientRequest, type IncomingMessage } from "node:http";
import http2 from "node:http2";
import net from "node:net";
import { buffer } from "node:stream/consumers";
import { intercept, replace } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import { ADVICE, adviceFor } from "./socket-advice.ts";
import { connectSocket } from "./sockets.ts";
import { currentProcess, outside, type VirtualProcess } from "./virtual-process.ts";

export function installHttp(): void {
  intercept(http.Agent.prototype, "addRequest", ({ process, self, args }) => {
    const [request, options] = args as [ClientRequest & { timeout?: number }, http.RequestOptions];
    const call = `called ${request.protocol.slice(0, -1)}.request() for ${request.method}`;
    const socket = options.socketPath
      ? connectSocket(process, new net.Socket(), options.socketPath, `${call} on the socket ${options.socketPath}`)
      : connectTo(process, urlOf(request, options), call);
    socket.setTimeout(request.timeout ?? self.options.timeout ?? 0).once("free", () => socket.destroy());
    request.shouldKeepAlive = false;
    request.onSocket(socket);
  });
  intercept(http2, "connect", ({ process, args: [authority] }) => {
    throw process.escape(`called http2.connect() for ${originOf(authority)}`, ADVICE.other);
  });
  for (const global of GLOBALS) {
    intercept(global, "fetch", ({ process, args: [input, init], original }) => {
      // The first use loads Node.js's HTTP client, which compiles WebAssembly in the background.
      outside(() => global.Request);
      return /^(data|blob):/.test(String(input)) ? original() : fetchIn(process, input, init);
    });
    for (const name of ["WebSocket", "EventSource"]) {
      replace(global, name, {
        construct(target, args, newTarget) {
          const process = currentProcess();
          if (process === undefined) return Reflect.construct(target, args, newTarget);
          throw process.escape(`called new ${name}() for ${originOf(args[0])}`, ADVICE.other);
        },
      });
    }
  }
}

/** A client that obeys `HTTP_PROXY` puts the whole URL into the path. The proxy is bypassed. */
function urlOf({ protocol, host, path }: ClientRequest, { port }: http.RequestOptions): URL {
  if (/^https?:\/\//.test(path)) return new URL(path);
  return new URL(`${protocol}//${net.isIPv6(host) ? `[${host}]` : host}:${port}${path.startsWith("/") ? path : "/"}`);
}

/** Messages omit credentials and the query, which may contain secrets. */
function originOf(url: unknown): string {
  return URL.canParse(String(url)) ? new URL(String(url)).origin : "an invalid URL";
}

function connectTo(process: VirtualProcess, url: URL, call: string): net.Socket {
  const isTls = url.protocol !== "http:";
  const address = { host: url.hostname, port: Number(url.port || (isTls ? 443 : 80)) };
  const what = `${call} ${url.origin}${url.pathname}`;
  if (isTls && !process.isDead) throw process.escape(what, adviceFor(address, { isTls }));
  return connectSocket(process, new net.Socket(), address, what);
}

/** As much of `fetch` as the schema registry needs: it neither redirects nor compresses. */
async function fetchIn(process: VirtualProcess, input: string | URL | Request, init?: RequestInit): Promise<Response> {
  const request = new Request(input, init);
  const { method, signal } = request;
  signal.throwIfAborted();
  const url = new URL(request.url);
  const socket = connectTo(process, url, `called fetch() for ${method}`);
  const headers = { accept: "*/*", host: url.host, ...Object.fromEntries(request.headers) };
  try {
    const body = request.body === null ? undefined : Buffer.from(await request.arrayBuffer());
    const message = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = { method, path: url.pathname + url.search, headers, signal, createConnection: () => socket };
      new http.ClientRequest(options, resolve).on("error", reject).end(body);
    });
    const bytes = await buffer(message);
    const response = new Response(bytes.length === 0 ? null : bytes, {
      status: message.statusCode!,
      statusText: message.statusMessage!,
      headers: message.headers as Record<string, string>,
    });
    return Object.defineProperty(response, "url", { value: request.url });
  } catch (cause) {
    // Reading `request` here keeps it from being collected, after which its signal would not follow the caller's.
    throw request.signal.aborted ? signal.reason : new TypeError("fetch failed", { cause });
  } finally {
    socket.destroy();
  }
}
