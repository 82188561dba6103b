import type { Readable } from "node:stream";
import type { OnProgress } from "../ports.ts";
import { failure } from "./s3-errors.ts";

/** Maximum size of an error response, or of a page of a listing. */
export const DOCUMENT_BYTES_MAX = 8 * 1024 * 1024;

/** Reads a response body, and throws if it exceeds `bytesMax`. */
export async function collect(body: Readable, bytesMax: number, onProgress?: OnProgress): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    onProgress?.(chunk.length);
    size += chunk.length;
    if (size > bytesMax) throw failure("the response is too large");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
