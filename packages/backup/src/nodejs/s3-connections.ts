import type { AgentOptions } from "node:http";
import { NodeHttpHandler } from "@smithy/node-http-handler";
import { HttpProxyAgent } from "http-proxy-agent";
import { HttpsProxyAgent } from "https-proxy-agent";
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

const HTTP_OK = 200;
const HTTP_PROXY_DENIALS = [401, 403, 407];

type Handle = NodeHttpHandler["handle"];

/** Sends each request directly or through a proxy. It decides per request, because STS is on another host than S3. */
export class RoutingHandler extends NodeHttpHandler {
  readonly #proxied = new Map<string, NodeHttpHandler>();

  constructor() {
    super({ httpAgent: POOL, httpsAgent: POOL });
  }

  override async handle(...[request, options]: Parameters<Handle>): ReturnType<Handle> {
    const proxy = proxyFor(request, process.env);
    if (proxy === null) return super.handle(request, options);
    const handler = this.#proxied.getOrInsertComputed(
      proxy.variable,
      () => new NodeHttpHandler({ httpAgent: new ForwardingAgent(proxy), httpsAgent: new TunnelingAgent(proxy) }),
    );
    return handler.handle(request, options);
  }
}

class ForwardingAgent extends HttpProxyAgent<string> {
  readonly #variable: string;

  constructor({ url, variable }: ProxySetting) {
    super(url, POOL);
    this.#variable = variable;
  }

  override connect(...args: Parameters<HttpProxyAgent<string>["connect"]>) {
    return super.connect(...args).catch((error: SdkError) => Promise.reject(unreachable(this.#variable, error)));
  }
}

class TunnelingAgent extends HttpsProxyAgent<string> {
  readonly #variable: string;

  constructor({ url, variable }: ProxySetting) {
    super(url, POOL);
    this.#variable = variable;
  }

  /** The base class guesses this from the call stack, and would return each tunnel to the pool of plain connections. */
  override isSecureEndpoint(): boolean {
    return true;
  }

  /** Throws if the proxy rejects the tunnel. The base class would pass that response off as the server's. */
  override async connect(...[request, options]: Parameters<HttpsProxyAgent<string>["connect"]>) {
    let status = HTTP_OK;
    request.once("proxyConnect", ({ statusCode }: { statusCode: number }) => {
      status = statusCode;
    });
    const socket = await super
      .connect(request, options)
      .catch((error: SdkError) => Promise.reject(unreachable(this.#variable, error)));
    if (status === HTTP_OK) return socket;
    socket.destroy();
    const problem = `the proxy in ${this.#variable} responded with HTTP ${status} to a request for ${options.host}`;
    throw HTTP_PROXY_DENIALS.includes(status)
      ? failure(`${problem}; check the proxy's credentials and rules, or add the host to NO_PROXY`, PROXY_REJECTED)
      : failure(problem, "ECONNREFUSED");
  }
}

/** Keeps only the code of the error, because its text may repeat a part of the proxy's URL or response. */
function unreachable(variable: string, { code }: SdkError): SdkError {
  return failure(`cannot connect to the proxy in ${variable} (${code ?? "no valid response"})`, code ?? "ECONNREFUSED");
}
