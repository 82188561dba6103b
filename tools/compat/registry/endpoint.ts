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
  readonly rawBody?: string;
}

export type Endpoint = (request: Request) => Promise<Response>;

export function connect(url: string): Endpoint {
  return async ({ method, path, body, rawBody }) => {
    const headers = { "content-type": "application/vnd.schemaregistry.v1+json" };
    const request = httpRequest(url.replace(/\/$/, "") + path, { method, headers });
    const [response] = (await once(request.end(rawBody ?? JSON.stringify(body)), "response")) as [IncomingMessage];
    const content = await text(response);
    const status = response.statusCode!;
    const isJson = response.headers["content-type"]?.includes("json") && content !== "";
    const isSchemaText = status === 200 && /\/schema(\?|$)/.test(path);
    return { status, body: isJson && !isSchemaText ? JSON.parse(content) : content };
  };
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
