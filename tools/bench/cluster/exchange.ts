import { once } from "node:events";
import { connect, type OnReadOpts, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";

/** Enough to keep both sides busy. */
const IN_FLIGHT = 4;
const READ_BYTES = 256 * 1024;
/** Fixed, so that all servers do the same work. */
const CIPHER = "TLS_AES_256_GCM_SHA384";

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export interface Listener extends Endpoint {
  /** The certificate of the CA that signed the certificate of a TLS listener. */
  readonly ca?: string;
}

/** An endless source of encoded requests. */
export interface Requests {
  next(): Buffer;
}

/** Resolves when the connection is open, after any TLS handshake. */
export async function openSocket(listener: Listener, onread?: OnReadOpts): Promise<Socket> {
  const options = { ...listener, ...(onread && { onread }) };
  const socket = listener.ca === undefined ? connect(options) : connectTls({ ...options, ciphers: CIPHER });
  await once(socket, listener.ca === undefined ? "connect" : "secureConnect");
  return socket.setNoDelay(true);
}

/** Keeps several requests in flight while `shouldContinue` returns true. @throws Error if the connection breaks. */
export async function exchange(
  listener: Listener,
  requests: Requests,
  shouldContinue: (requestCount: number) => boolean,
): Promise<{ sent: number; received: number }> {
  const bytes = { sent: 0, received: 0 };
  let count = 0;
  let inFlight = 0;
  const responses = new ResponseCounter();
  const receive = (length: number, chunk: Uint8Array) => {
    bytes.received += length;
    inFlight -= responses.countIn(chunk.subarray(0, length));
    send();
    return true;
  };
  // Reuse one buffer. Otherwise Node.js allocates per chunk, which costs the client more than sending costs the server.
  const onread = { buffer: Buffer.alloc(READ_BYTES), callback: receive };
  let send = () => {};
  const socket = await openSocket(listener, onread);
  const done = new Promise<typeof bytes>((resolve, reject) => {
    send = () => {
      for (; inFlight < IN_FLIGHT && shouldContinue(count); inFlight++, count++) {
        const request = requests.next();
        bytes.sent += request.length;
        socket.write(request);
      }
      if (inFlight === 0) resolve(bytes);
    };
    socket.on("error", reject);
    socket.on("close", () => reject(new Error("the server closed a connection")));
    send();
  });
  return done.finally(() => socket.destroy());
}

/** Counts responses without keeping their bytes. */
class ResponseCounter {
  /** Remaining bytes of the current response. Undefined until its length has arrived. */
  #missing: number | undefined;
  #head = Buffer.alloc(0);

  /** Returns the number of responses that end in this chunk. */
  countIn(chunk: Uint8Array): number {
    let count = 0;
    for (let at = 0; at < chunk.length;) {
      if (this.#missing === undefined) {
        const length = Buffer.concat([this.#head, chunk.subarray(at, at + 4 - this.#head.length)]);
        at += length.length - this.#head.length;
        this.#head = length;
        if (length.length < 4) break;
        this.#missing = length.readInt32BE(0);
        this.#head = Buffer.alloc(0);
      }
      const here = Math.min(this.#missing, chunk.length - at);
      at += here;
      this.#missing -= here;
      if (this.#missing > 0) break;
      this.#missing = undefined;
      count++;
    }
    return count;
  }
}
