/** The schema registry and its HTTP listener, as they run on the registry's thread. */

import { createServer, request as httpRequest, type IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { duplexPair } from "node:stream";
import { text } from "node:stream/consumers";
import type { SecureContextOptions, TLSSocket } from "node:tls";
import type { LogFields } from "@chronik/broker";
import { type Permissions, SchemaRegistry } from "@chronik/schema-registry";
import type { RegistryRequest, RegistryResponse } from "@chronik/schema-registry/serde";
import { findHostProblem } from "../admin/cross-site.ts";
import { HttpServer } from "../admin/http-server.ts";
import type { Caller, ClientCredentials, NodeCalls, RegistryCalls, RegistrySettings } from "./calls.ts";
import { Channel, type Port } from "./channel.ts";

/** Time limit for receiving a whole request, which may contain a large schema. */
const REQUEST_TIMEOUT_MS = 30_000;
/** Longer than the idle timeout of common HTTP clients, so that they close first and never use a closing connection. */
const KEEP_ALIVE_MS = 120_000;
const LOGGED_PATH_LENGTH_MAX = 300;
const FORBIDDEN = 403;
const ALL_PERMISSIONS: Permissions = { filter: async (_operation, subjects) => subjects };

interface Exchange {
  readonly caller: Caller;
  /** Set once the caller is authenticated. */
  principal?: string;
}

type NodeChannel = Channel<NodeCalls, RegistryCalls>;

/** Serves {@link RegistryCalls} on the port. Returns a function that releases everything. */
export function serveRegistry(port: Port): () => void {
  let server: RegistryServer | undefined;
  const node: NodeChannel = new Channel(port, {
    open(settings) {
      server = new RegistryServer(settings, node);
    },
    listen: (listenPort) => server!.listen(listenPort),
    changeTls: (tls) => server!.changeTls(tls),
    subjectsOf: (schema) => server!.registry.subjectsOf(schema),
    request: (request, caller) => server!.request(request, caller),
    counts: () => server!.counts(),
    drain: () => server!.drain(),
  } satisfies RegistryCalls);
  return () => server?.close();
}

class RegistryServer {
  readonly registry: SchemaRegistry;
  readonly #settings: RegistrySettings;
  readonly #node: NodeChannel;
  /** Serves requests from inside the process. It never listens on a port. */
  readonly #localServer = createServer((request, response) => this.#handle(request, response));
  readonly #localCallers = new WeakMap<object, Caller>();
  /** The requests in flight, by id, if access is controlled. */
  readonly #exchanges = new Map<string | undefined, Exchange>();
  readonly #responses = new Map<number, number>();
  #nextRequestId = 0;
  #tls: SecureContextOptions | null;
  #listener: HttpServer | undefined;

  constructor(settings: RegistrySettings, node: NodeChannel) {
    this.#settings = settings;
    this.#node = node;
    this.#tls = settings.tls;
    const { challenge, controlsAccess } = settings;
    this.registry = new SchemaRegistry({
      log: {
        read: (offset) => node.call("read", offset),
        append: (records, expected) => node.call("append", records, expected),
      },
      ...(controlsAccess && {
        authorizer: { challenge, authenticate: ({ authorization }) => this.#authenticate(authorization) },
      }),
      onError: (error) => this.#log("warn", "schema registry error", { error: error.message }),
    });
  }

  async listen(port: number): Promise<number> {
    const { address, clientAuth, connectionsMax } = this.#settings;
    this.#listener = await HttpServer.open(
      { host: address.host, port },
      {
        listener: (request, response) => this.#handle(request, response),
        tls: this.#tls === null ? undefined : () => this.#tls!,
        clientAuth,
        connectionsMax,
        requestTimeoutMs: REQUEST_TIMEOUT_MS,
        keepAliveMs: KEEP_ALIVE_MS,
        onEvicted: (host) =>
          this.#log("warn", `schema registry connection closed: more than ${connectionsMax} are open`, { host }),
      },
    );
    return this.#listener.port;
  }

  changeTls(tls: SecureContextOptions): void {
    this.#tls = tls;
  }

  async request({ method, path, body }: RegistryRequest, caller: Caller): Promise<RegistryResponse> {
    const [near, far] = duplexPair();
    this.#localCallers.set(far, caller);
    this.#localServer.emit("connection", far);
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const length = Buffer.byteLength(body ?? "");
        const headers = { "content-type": "application/json", "content-length": length };
        httpRequest({ method, path, headers, createConnection: () => near as Socket }, resolve)
          .on("error", reject)
          .end(body);
      });
      return { status: response.statusCode!, body: await text(response) };
    } finally {
      near.destroy();
      far.destroy();
    }
  }

  counts(): ReturnType<RegistryCalls["counts"]> {
    return { connections: this.#listener?.connectionCount ?? 0, responses: [...this.#responses] };
  }

  async drain(): Promise<void> {
    await this.#listener?.drain();
  }

  close(): void {
    this.#listener?.close();
    this.registry.close();
  }

  #handle(request: IncomingMessage, response: ServerResponse): void {
    const { headers, socket } = request;
    const exchange: Exchange = { caller: this.#localCallers.get(socket) ?? credentialsOf(request) };
    response.once("close", () => this.#record(request, response, exchange));
    if (this.#settings.controlsAccess) {
      // The authorizer receives only this header, but also needs the certificate or the local caller.
      const id = String(this.#nextRequestId++);
      headers.authorization = id;
      this.#exchanges.set(id, exchange);
      response.once("close", () => this.#exchanges.delete(id));
    }
    const problem = this.#settings.checksHost ? findHostProblem(headers.host ?? "") : null;
    if (problem === null) return this.registry.handle(request, response);
    response.writeHead(FORBIDDEN, { "content-type": "application/json", connection: "close" });
    response.end(JSON.stringify({ error_code: FORBIDDEN, message: problem }));
  }

  async #authenticate(requestId: string | undefined): Promise<Permissions | null> {
    const exchange = this.#exchanges.get(requestId);
    if (exchange === undefined) return null;
    const { caller } = exchange;
    if (caller === "node") return ALL_PERMISSIONS;
    const principal = "principal" in caller ? caller.principal : await this.#node.call("authenticate", caller);
    if (principal === null) return null;
    exchange.principal = principal;
    const client = { principal, host: caller.host };
    return { filter: (operation, subjects) => this.#node.call("filter", client, operation, subjects) };
  }

  /** Counts a response, and logs it if the request was denied or changed the registry. */
  #record({ method, url = "" }: IncomingMessage, response: ServerResponse, exchange: Exchange): void {
    if (!response.headersSent) return;
    const { statusCode } = response;
    this.#responses.set(statusCode, (this.#responses.get(statusCode) ?? 0) + 1);
    const isRegistration = method === "POST" && /^\/subjects\/[^/]+\/versions\/?(\?|$)/.test(url);
    const isChange = statusCode < 300 && (isRegistration || method === "PUT" || method === "DELETE");
    if (!isChange && statusCode !== FORBIDDEN) return;
    const { caller, principal = "User:ANONYMOUS" } = exchange;
    const host = caller === "node" ? "" : caller.host;
    const fields = { principal, host, request: `schema registry ${method} ${url.slice(0, LOGGED_PATH_LENGTH_MAX)}` };
    this.#log("info", isChange ? "admin change" : "permission denied", fields, !isChange);
  }

  #log(level: "info" | "warn", message: string, fields: LogFields, isLimited = true): void {
    void this.#node.call("log", level, message, fields, isLimited);
  }
}

function credentialsOf({ headers: { authorization }, socket }: IncomingMessage): ClientCredentials {
  const secured = socket as TLSSocket;
  const certificate = secured.authorized ? secured.getPeerX509Certificate()?.raw : undefined;
  return { authorization, certificate, host: (socket.remoteAddress ?? "").replace(/^::ffff:(?=\d+\.)/, "") };
}
