import { type AgentOptions, Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { NodeHttpHandler } from "@smithy/node-http-handler";
import { type ProxySetting, proxyFor } from "./proxy-variables.ts";
import { failure, PROXY_REJECTED, type SdkError } from "./s3-errors.ts";

/**
 * The callers and `transfer-queue.ts` bound the number of requests. Here, small ones would wait behind large ones.
 *
 * The timeout closes idle connections, which a firewall may have dropped silently, and those to a proxy that does not
 * respond to CONNECT. It does not affect a request in flight.
 */
const POOL = {
  keepAlive: true,
  maxSockets: Number.POSITIVE_INFINITY,
  maxFreeSockets: 256,
  timeout: 15_000,
} satisfies AgentOptions;

const HTTP_PROXY_DENIALS = [401, 403, 407];

type Handle = NodeHttpHandler["handle"];
/** Has the status with which the proxy has rejected CONNECT, if it has. */
type TunnelError = SdkError & { readonly statusCode?: number };

/** Sends each request directly or through a proxy. It decides per request, because STS is on another host than S3. */
export class RoutingHandler extends NodeHttpHandler {
  readonly #proxied = new Map<string, NodeHttpHandler>();

  constructor() {
    super({ httpAgent: POOL, httpsAgent: POOL });
  }

  override async handle(...[request, options]: Parameters<Handle>): ReturnType<Handle> {
    const proxy = proxyFor(request, process.env);
    if (proxy === null) return super.handle(request, options);
    const handler = this.#proxied.getOrInsertComputed(proxy.variable, () => handlerThrough(proxy));
    try {
      return await handler.handle(request, options);
    } catch (error) {
      throw options?.abortSignal?.aborted ? error : proxyFailure(error as TunnelError, proxy, request.hostname);
    }
  }
}

function handlerThrough({ url }: ProxySetting): NodeHttpHandler {
  const options = { ...POOL, proxyEnv: { HTTP_PROXY: url, HTTPS_PROXY: url } };
  return new NodeHttpHandler({ httpAgent: new HttpAgent(options), httpsAgent: new TunnelingAgent(options) });
}

/** Closes the connection if the proxy rejects CONNECT. The base class would leave it open. */
class TunnelingAgent extends HttpsAgent {
  override createConnection(...[options, done]: Parameters<HttpsAgent["createConnection"]>) {
    return super.createConnection(options, (error, socket) => {
      if (error) socket.destroy();
      done?.(error, socket);
    });
  }
}

/** Keeps only the codes of the error, because its text may repeat a part of the proxy's URL or response. */
function proxyFailure({ code, statusCode }: TunnelError, { variable }: ProxySetting, host: string): SdkError {
  if (!statusCode) {
    // The SDK retries a refused connection, but does not know the code of a tunnel that was closed or has timed out.
    const isUnanswered = code === undefined || code === "ERR_PROXY_TUNNEL";
    const problem = `cannot reach ${host} through the proxy in ${variable}`;
    return isUnanswered
      ? failure(`${problem} (no valid response)`, "ECONNREFUSED")
      : failure(`${problem} (${code})`, code);
  }
  const problem = `the proxy in ${variable} responded with HTTP ${statusCode} to a request for ${host}`;
  return HTTP_PROXY_DENIALS.includes(statusCode)
    ? failure(`${problem}; check the proxy's credentials and rules, or add the host to NO_PROXY`, PROXY_REJECTED)
    : failure(problem, "ECONNREFUSED");
}
