import { once } from "node:events";
import { createServer, request as send } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";

const PREFIX = "/tools/kafka/";

export interface ReverseProxy {
  /** The address of the console, with a path prefix. */
  readonly url: string;
  /** The requests outside the prefix, which would reach another application. */
  readonly strays: readonly { readonly path: string; readonly cookie: string | undefined }[];
}

/** Starts a proxy on loopback for the current test. It removes the prefix and replaces `Host`, as the manual says. */
export async function startReverseProxy(target: string): Promise<ReverseProxy> {
  const strays: ReverseProxy["strays"][number][] = [];
  const server = createServer((request, response) => {
    const { method, url = "/" } = request;
    if (!url.startsWith(PREFIX)) {
      strays.push({ path: url, cookie: request.headers.cookie });
      response.writeHead(404).end("not found");
      return;
    }
    // A browser omits Sec-Fetch-Site over plain HTTP, except to loopback.
    const { "sec-fetch-site": _, host, ...others } = request.headers;
    const headers = { ...others, host: new URL(target).host, "x-forwarded-host": host! };
    const upstream = send(target, { path: url.slice(PREFIX.length - 1), method, headers, agent: false }, (reply) => {
      response.writeHead(reply.statusCode!, reply.headers).flushHeaders();
      reply.on("error", () => response.destroy()).pipe(response);
    });
    response.on("close", () => upstream.destroy());
    request.pipe(upstream).on("error", () => {
      if (response.headersSent) response.destroy();
      else response.writeHead(502).end("<h1>Bad Gateway</h1>");
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${PREFIX}`, strays };
}
