import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";
import {
  type Authorizer,
  MemorySchemaLog,
  type SchemaLog,
  SchemaRegistry,
  type SchemaRegistryOptions,
} from "../src/index.ts";

/** Sends a request such as `GET /subjects`, and resolves to the response body or to the error code. */
export type Send = (line: string, body?: object, headers?: object) => Promise<unknown>;

/** Serves a registry until the test ends. */
export function serve(
  log: SchemaLog = new MemorySchemaLog(),
  authorizer?: Authorizer,
  onError: (error: Error) => void = () => {},
): Promise<Send> {
  return serveWith({ log, authorizer, onError });
}

export async function serveWith(options: Partial<SchemaRegistryOptions>): Promise<Send> {
  const registry = new SchemaRegistry({ log: new MemorySchemaLog(), onError: () => {}, ...options });
  const server = createServer(registry.handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return async (line, body, headers) => {
    const [method, path] = line.split(" ") as [string, string];
    const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, {
      method,
      headers: { "content-type": "application/json", ...headers },
      body: body ? JSON.stringify(body) : null,
    });
    const json = await response.json();
    return response.ok ? json : (json as { error_code: number }).error_code;
  };
}

/** Returns an Avro schema that is incompatible with those of all other sizes. */
export function fixed(size: number): { schema: string } {
  return { schema: `{"type":"fixed","name":"F","size":${size}}` };
}
