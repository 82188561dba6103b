import { PortCalls, StreamProbe } from "@chronik/transport-tcp/testing";
import { EventQueue } from "../../world/event-queue.ts";
import { RandomStreams } from "../../world/random-streams.ts";
import { SimNetwork, type SimNetworkOptions } from "../sim-network.ts";
import { TestProcess } from "./test-process.ts";

export interface Pair {
  readonly here: StreamProbe;
  readonly there: StreamProbe;
}

export const PORT = 9000;

/** A network with one client and one server. */
export class NetworkRig {
  readonly queue = new EventQueue();
  readonly calls = new PortCalls();
  readonly network: SimNetwork;
  readonly client: TestProcess;
  server: TestProcess;
  readonly accepted: StreamProbe[] = [];

  constructor(seed: number, options: Partial<SimNetworkOptions> = {}) {
    this.network = new SimNetwork({ queue: this.queue, streams: new RandomStreams(seed), ...options });
    this.client = new TestProcess(this.network, "client");
    this.server = new TestProcess(this.network, "server");
    this.listen();
  }

  listen(): void {
    this.server.sockets.listen(
      { host: "server", port: PORT },
      {
        listening: () => {},
        accepted: (stream) => this.accepted.push(new StreamProbe(stream, { calls: this.calls, isDialled: false })),
        failed: (error) => {
          throw error;
        },
      },
    );
  }

  /** Starts a new incarnation of the server, which listens if `listens` is true. */
  restartServer(listens = true): void {
    this.server = new TestProcess(this.network, "server");
    if (listens) this.listen();
  }

  dial(host = "server", port = PORT): StreamProbe {
    const stream = this.client.sockets.connect({ host, port });
    return new StreamProbe(stream, { calls: this.calls, isDialled: true });
  }

  pair(): Pair {
    const count = this.accepted.length;
    const here = this.dial();
    this.until(() => here.isConnected && this.accepted.length > count);
    return { here, there: this.accepted.at(-1)! };
  }

  until(condition: () => boolean, limitMs = 60_000): void {
    if (!this.queue.runUntil(condition, limitMs)) throw new Error(`not within ${limitMs} ms: ${condition}`);
  }

  runFor(durationMs: number): void {
    this.queue.runFor(durationMs);
  }
}

/** Returns a byte sequence in which nearby bytes differ. */
export function sequence(byteCount: number, start = 0): Uint8Array {
  return Uint8Array.from({ length: byteCount }, (_, at) => ((start + at) * 31 + ((start + at) >> 8) * 7) & 0xff);
}

export function isPrefix(part: Uint8Array, whole: Uint8Array): boolean {
  return part.byteLength <= whole.byteLength && Buffer.compare(part, whole.subarray(0, part.byteLength)) === 0;
}
