import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";

/** Restore points and their other small objects are read back, so they must be stored. */
const STORED_BYTES_MAX = 1024 * 1024;

export interface StoreProxy {
  readonly endpoint: string;
  readonly counts: { requests: number; discardedBytes: number };
}

/**
 * Forwards requests to an S3 server and counts them. It acknowledges large uploads itself and discards them, so that
 * the server's CPU time is not part of a measurement. It does not keep the process alive.
 */
export async function startStoreProxy(endpoint: string): Promise<StoreProxy> {
  const counts = { requests: 0, discardedBytes: 0 };
  const server = createServer((incoming, outgoing) => {
    const { url, method, headers } = incoming;
    const sizeBytes = Number(headers["content-length"] ?? 0);
    counts.requests++;
    if (sizeBytes > STORED_BYTES_MAX) {
      counts.discardedBytes += sizeBytes;
      return void incoming.resume().on("end", () => outgoing.end());
    }
    const forwarded = request(`${endpoint}${url}`, { method, headers }, (response) => {
      response.pipe(outgoing.writeHead(response.statusCode!, response.headers));
    });
    incoming.pipe(forwarded).on("error", () => outgoing.destroy());
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return { endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, counts };
}
