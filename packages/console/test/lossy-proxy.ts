import { once } from "node:events";
import { createServer, request as send } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";

export interface LossyProxy {
  readonly url: string;
  /** What happens to the response to the next change, after the node has executed it. */
  fault: "disconnect" | "gatewayError" | null;
  /** Number of changes that the browser has sent, including its own repetitions. */
  changeCount: number;
  /** Closes all open connections. */
  readonly disconnect: () => void;
}

/** Starts a proxy on loopback for the current test. */
export async function startLossyProxy(target: string): Promise<LossyProxy> {
  const server = createServer((request, response) => {
    const { method, headers, url } = request;
    const isChange = method !== "GET";
    const fault = isChange ? proxy.fault : null;
    if (isChange) Object.assign(proxy, { fault: null, changeCount: proxy.changeCount + 1 });
    const upstream = send(target, { path: url, method, headers, agent: false }, (reply) => {
      if (fault === null) return void reply.pipe(response.writeHead(reply.statusCode!, reply.headers));
      reply.resume();
      if (fault === "disconnect") response.destroy();
      else response.writeHead(502).end("<h1>Bad Gateway</h1>");
    });
    response.on("close", () => upstream.destroy());
    request.pipe(upstream).on("error", () => response.destroy());
  });
  // A browser repeats a request only on a reused connection.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const proxy: LossyProxy = {
    url: `http://127.0.0.1:${port}/`,
    fault: null,
    changeCount: 0,
    disconnect: () => server.closeAllConnections(),
  };
  return proxy;
}
