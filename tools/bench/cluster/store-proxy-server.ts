/** The HTTP server of the proxy in front of an S3 server. It streams bodies, and never interprets keys. */
import { createHash } from "node:crypto";
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from "node:http";
import { Transform, type Writable } from "node:stream";
import { crc32c } from "../../../packages/crc32c/src/index.ts";

export const FAULTS = ["slowDown", "internalError", "reset", "resetInBody"] as const;
export type Fault = (typeof FAULTS)[number];

/** Longer than clients keep an idle connection, so that the only resets are injected ones. */
const KEEP_ALIVE_MS = 600_000;
const CRC_HEADER = "x-amz-checksum-crc32c";
/** The first discarded uploads are verified, because a node trusts the CRC only after a wrong one was rejected. */
const VERIFIED_DISCARDS = 64;

export interface ProxyBehavior {
  /** Delay before each request is forwarded or fails. Default: none. */
  readonly latencyMs?: number;
  /** Larger uploads are acknowledged and discarded. Default: no limit. */
  readonly storedBytesMax?: number;
  /** The rate of the bodies in each direction. Default: no limit. */
  readonly bytesPerS?: number;
  /** Called once for each request that is not discarded. */
  readonly nextFault?: () => Fault | undefined;
}

export interface ProxyCounts {
  /** All requests, including failed ones. */
  requests: number;
  /** Bytes of forwarded response bodies, including incomplete ones. */
  downloadedBytes: number;
  /** Bytes of forwarded request bodies, including incomplete ones. */
  uploadedBytes: number;
  discardedBytes: number;
}

/** Returns a server that is not listening yet, and its live counts. */
export function createProxyServer(target: string, behavior: ProxyBehavior): { server: Server; counts: ProxyCounts } {
  const { latencyMs = 0, storedBytesMax = Number.POSITIVE_INFINITY, bytesPerS, nextFault } = behavior;
  const [uplink, downlink] = [createLink(bytesPerS), createLink(bytesPerS)];
  const counts: ProxyCounts = { requests: 0, downloadedBytes: 0, uploadedBytes: 0, discardedBytes: 0 };

  const forward = (incoming: IncomingMessage, outgoing: ServerResponse, resetsInBody: boolean) => {
    const { url, method, headers } = incoming;
    const reset = () => void incoming.socket.resetAndDestroy();
    const forwarded = request(`${target}${url}`, { method, headers }, (response) => {
      response.on("error", () => outgoing.destroy());
      // The server has executed the request, but the client cannot know that.
      if (resetsInBody && (method === "HEAD" || bodyBytesOf(response) === 0)) return reset();
      outgoing.writeHead(response.statusCode!, response.headers);
      relay(
        response,
        downlink(outgoing),
        (bytes) => (counts.downloadedBytes += bytes),
        resetsInBody ? reset : undefined,
      );
    });
    forwarded.on("error", () => outgoing.destroy());
    outgoing.on("close", () => outgoing.writableFinished || forwarded.destroy());
    const resetsUpload = resetsInBody && bodyBytesOf(incoming) > 0;
    relay(incoming, uplink(forwarded), (bytes) => (counts.uploadedBytes += bytes), resetsUpload ? reset : undefined);
  };

  let discards = 0;
  const discard = (incoming: IncomingMessage, outgoing: ServerResponse) => {
    const sent = incoming.headers[CRC_HEADER] as string | undefined;
    const md5 = discards++ < VERIFIED_DISCARDS ? createHash("md5") : null;
    let crc = 0;
    incoming.on("data", (chunk: Buffer) => {
      if (md5?.update(chunk)) crc = crc32c(chunk, crc);
    });
    incoming.on("end", () => {
      if (md5 !== null && sent !== undefined && Buffer.from(sent, "base64").readUInt32BE() !== crc) {
        return void outgoing.writeHead(400).end("<Error><Code>BadDigest</Code></Error>");
      }
      counts.discardedBytes += bodyBytesOf(incoming);
      // Without these confirmations, the node would read the object back.
      if (md5 !== null) outgoing.setHeader("etag", `"${md5.digest("hex")}"`);
      outgoing.setHeader(CRC_HEADER, sent ?? "").end();
    });
  };

  const handle = (incoming: IncomingMessage, outgoing: ServerResponse) => {
    if (incoming.socket.destroyed) return;
    if (bodyBytesOf(incoming) > storedBytesMax) return discard(incoming, outgoing);
    const fault = nextFault?.();
    if (fault === "slowDown") reject(incoming, outgoing, 503, "SlowDown");
    else if (fault === "internalError") reject(incoming, outgoing, 500, "InternalError");
    else if (fault === "reset") incoming.socket.resetAndDestroy();
    else forward(incoming, outgoing, fault === "resetInBody");
  };

  const server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS, requestTimeout: 0 }, (incoming, outgoing) => {
    counts.requests++;
    if (latencyMs === 0) handle(incoming, outgoing);
    else setTimeout(handle, latencyMs, incoming, outgoing);
  });
  return { server, counts };
}

/** Returns a function that puts the link in front of a stream. The streams take turns, a chunk at a time. */
function createLink(bytesPerS: number | undefined): (to: Writable) => Writable {
  if (bytesPerS === undefined) return (to) => to;
  let freeMs = 0;
  return (to) => {
    const link = new Transform({
      transform(chunk: Buffer, _encoding, done) {
        freeMs = Math.max(freeMs, performance.now()) + (1000 * chunk.length) / bytesPerS;
        setTimeout(done, Math.max(0, freeMs - performance.now()), null, chunk);
      },
    });
    link.pipe(to);
    return link;
  };
}

/** Copies a body. With `interrupt`, copies only its first half and then calls that. */
function relay(from: IncomingMessage, to: Writable, count: (bytes: number) => void, interrupt?: () => void): void {
  if (interrupt === undefined) return void from.on("data", ({ length }: Buffer) => count(length)).pipe(to);
  let remaining = Math.floor(bodyBytesOf(from) / 2);
  from.on("data", (chunk: Buffer) => {
    const part = chunk.subarray(0, remaining);
    remaining -= part.length;
    count(part.length);
    from.pause();
    to.write(part, remaining === 0 ? interrupt : () => from.resume());
  });
}

function reject(incoming: IncomingMessage, outgoing: ServerResponse, status: number, code: string): void {
  const body = `<Error><Code>${code}</Code><Message>injected fault</Message></Error>`;
  incoming.resume().on("end", () => outgoing.writeHead(status, { "content-type": "application/xml" }).end(body));
}

/** Returns 0 for a chunked body, whose size is unknown. */
function bodyBytesOf({ headers }: IncomingMessage): number {
  return Number(headers["content-length"] ?? 0);
}
