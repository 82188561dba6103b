import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { readBody } from "@chronik/common";
import { ControlError, invalid } from "../control-error.ts";
import type { Testbed } from "../testbed.ts";
import { ERROR_CODE_HEADER } from "./call-route.ts";
import { controlFunctions } from "./control-functions.ts";

const PREFIX = "/test/";
const BODY_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Serves `POST /test/<function>` with named JSON arguments, for tests in any language. Responds with 200 and the
 * function's result (or null). Errors have the body `{"error": "…"}` and status 404 for an unknown function, 400 for
 * invalid arguments, or 409 if Kafka rejects the operation.
 *
 * @param base The path that precedes `/test/`.
 */
export function controlRoutes(testbed: Testbed, nodeId: number, base = ""): RequestListener {
  const functions = controlFunctions(testbed, nodeId);
  return (request, response) => {
    const path = request.url?.split("?")[0]?.slice(base.length) ?? "";
    const call = functions.get(path.slice(PREFIX.length));
    if (call === undefined) {
      const names = [...functions.keys()].map((name) => PREFIX + name).join(", ");
      respond(response, 404, { error: `unknown route ${path}; available routes: ${names}` });
    } else if (request.method !== "POST") {
      respond(response, 405, { error: `only POST is allowed at ${path}` });
    } else {
      argumentsIn(request)
        .then(call)
        .then(
          (result) => respond(response, 200, result ?? null),
          (error: Error) => {
            if (error instanceof ControlError) response.setHeader(ERROR_CODE_HEADER, error.code);
            respond(response, statusOf(error), { error: error.message });
          },
        );
    }
  };
}

/** An empty body means no arguments. */
async function argumentsIn(request: IncomingMessage): Promise<unknown> {
  const bytes = await readBody(request, BODY_BYTES_MAX);
  if (bytes === null) throw invalid(`the request body exceeds ${BODY_BYTES_MAX} bytes`);
  const body = Buffer.from(bytes).toString();
  try {
    return body.trim() === "" ? {} : JSON.parse(body);
  } catch (error) {
    throw invalid(`the body is not JSON: ${(error as Error).message}`);
  }
}

function statusOf(error: Error): number {
  if (!(error instanceof ControlError)) return 500;
  return error.code === "INVALID_ARGUMENT" ? 400 : 409;
}

function respond(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { "content-type": "application/json" }).end(`${JSON.stringify(body, withBytes)}\n`);
}

/** A JSON replacer that encodes bytes as base64. */
function withBytes(this: unknown, name: string, value: unknown): unknown {
  // `value` is already the result of `Buffer.toJSON`, so read the original from the holder.
  const original = (this as Record<string, unknown>)[name];
  if (!(original instanceof Uint8Array)) return value;
  return original.toBase64();
}
