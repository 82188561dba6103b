import type { IncomingMessage } from "node:http";

/** Reads the body of an HTTP request. Returns null, and discards the body, if it exceeds `bytesMax`. */
export async function readBody(request: IncomingMessage, bytesMax: number): Promise<Uint8Array | null> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  // Keep the connection open, so that the caller can send an error for an oversized body.
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bytesMax) break;
    chunks.push(chunk);
  }
  // Copy into a buffer that can be transferred to a thread.
  if (bytes <= bytesMax) return new Uint8Array(Buffer.concat(chunks));
  // An unread body would block the next request on the connection.
  request.resume();
  return null;
}
