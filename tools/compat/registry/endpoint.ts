/** Sends requests to a registry. */
import { once } from "node:events";
import { createServer, request as httpRequest, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { type SchemaLog, SchemaRegistry } from "../../../packages/schema-registry/src/index.ts";
import type { Response } from "./schemas/family.ts";

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: Readonly<Record<string, unknown>> | undefined;
  /** Sent instead of `body`, for a body that is not a JSON object. */
  readonly rawBody?: string | undefined;
}

export type Endpoint = (request: Request) => Promise<Response>;

export function connect(url: string): Endpoint {
  const send: Endpoint = async ({ method, path, body, rawBody }) => {
    const headers = { "content-type": "application/vnd.schemaregistry.v1+json" };
    const request = httpRequest(url.replace(/\/$/, "") + path, { method, headers });
    let response: IncomingMessage;
    try {
      [response] = await once(request.end(rawBody ?? JSON.stringify(body)), "response");
    } catch (error) {
      // The server closed the connection after its previous response.
      if (request.reusedSocket && (error as NodeJS.ErrnoException).code === "ECONNRESET") {
        return send({ method, path, body, rawBody });
      }
      throw error;
    }
    const content = await text(response);
    const status = response.statusCode!;
    const isJson = status === 200 ? !/\/schema(\?|$)/.test(path) : content.startsWith("{");
    return { status, body: isJson ? JSON.parse(content) : content };
  };
  return send;
}

/** Chronik's registry, in this process. */
export class LocalRegistry {
  readonly #server = createServer((request, response) => this.#registry!.handle(request, response));
  #registry: SchemaRegistry | undefined;

  async listen(): Promise<Endpoint> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return connect(`http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`);
  }

  /** Replaces the registry with one that uses this log. */
  restart(log: SchemaLog): void {
    this.#registry?.close();
    this.#registry = new SchemaRegistry({ log, onError: (error) => console.error(error) });
  }

  close(): void {
    this.#registry?.close();
    this.#server.close().closeAllConnections();
  }
}
