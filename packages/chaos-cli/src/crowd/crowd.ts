import { connect, type Socket } from "node:net";
import type { Address } from "../address.ts";
import { encodeProduceRequest } from "../produce.ts";
import { encodeCommittedFetch } from "../transactions/committed-fetch.ts";

/** The number of connections of each kind. */
export interface CrowdSizes {
  /** Connect and send nothing. */
  readonly idle: number;
  /** Send a request a few bytes at a time, and never finish it. */
  readonly slow: number;
  /** Fetch repeatedly without reading any response. */
  readonly deaf: number;
  /** Fetch, and read the responses slowly but steadily. */
  readonly steady: number;
}

export interface CrowdOptions extends CrowdSizes {
  readonly broker: Address;
  /** A topic with records to fetch. */
  readonly topic: string;
}

/** Concurrent connection attempts. More could overflow the listen backlog. */
const AT_ONCE = 100;
const SLOW_REQUEST_BYTES = 100_000;
const SLOW_BYTES = 16;
/** Each slow connection sends once in this many ticks. */
const SLOW_TURNS = 10;
const SLOW_TICK_MS = 50;
/** Each fetch returns up to 1 MiB. */
const DEAF_REQUESTS = 32;
/** Bytes read between pauses, for about 300 kB per second. */
const STEADY_BYTES = 32 * 1024;
const STEADY_PAUSE_MS = 100;
const STEADY_RESPONSE_BYTES = 1024 * 1024;

/** Opens misbehaving connections that consume a broker's resources until the process exits. */
export class Crowd {
  readonly #sockets: Readonly<Record<keyof CrowdSizes, Socket[]>> = { idle: [], slow: [], deaf: [], steady: [] };

  /** Resolves when all connections are open and active. @throws Error if a connection is refused. */
  async connect({ broker, topic, ...sizes }: CrowdOptions): Promise<void> {
    for (const kind of ["steady", "deaf", "slow", "idle"] as const) {
      const sockets = this.#sockets[kind];
      while (sockets.length < sizes[kind]) {
        const count = Math.min(AT_ONCE, sizes[kind] - sockets.length);
        sockets.push(...(await Promise.all(Array.from({ length: count }, () => open(broker)))));
      }
    }
    for (const socket of this.#sockets.steady) readSteadily(socket, encodeCommittedFetch(topic, 0, 0));
    const requests = Buffer.concat(Array.from({ length: DEAF_REQUESTS }, () => encodeCommittedFetch(topic, 0, 0)));
    for (const socket of this.#sockets.deaf) {
      socket.pause();
      socket.write(requests);
    }
    const request = encodeProduceRequest(topic, SLOW_REQUEST_BYTES);
    let tick = 0;
    setInterval(() => {
      const start = Math.floor(tick / SLOW_TURNS) * SLOW_BYTES;
      const turn = tick++ % SLOW_TURNS;
      const bytes = request.subarray(start, start + SLOW_BYTES);
      this.#sockets.slow.forEach((socket, index) => {
        if (index % SLOW_TURNS === turn && socket.writable) socket.write(bytes);
      });
    }, SLOW_TICK_MS);
  }

  /** Returns how many of each kind are still connected. */
  count(): CrowdSizes {
    const open = (kind: keyof CrowdSizes) => this.#sockets[kind].filter((socket) => !socket.destroyed).length;
    return { idle: open("idle"), slow: open("slow"), deaf: open("deaf"), steady: open("steady") };
  }
}

/** Sends the next fetch after reading about one response's worth of bytes. */
function readSteadily(socket: Socket, request: Buffer): void {
  let unreadBytes = STEADY_RESPONSE_BYTES;
  let budgetBytes = STEADY_BYTES;
  socket.write(request);
  socket.on("data", ({ length }: Buffer) => {
    unreadBytes -= length;
    budgetBytes -= length;
    if (unreadBytes <= 0) {
      unreadBytes += STEADY_RESPONSE_BYTES;
      socket.write(request);
    }
    if (budgetBytes > 0) return;
    budgetBytes += STEADY_BYTES;
    socket.pause();
    setTimeout(() => socket.resume(), STEADY_PAUSE_MS);
  });
}

function open(broker: Address): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(broker);
    socket.once("connect", () => resolve(socket));
    // Later errors show in the count.
    socket.on("error", reject);
  });
}
