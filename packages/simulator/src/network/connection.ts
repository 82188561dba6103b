/**
 * A TCP connection and its handshake.
 *
 * The client sends a SYN. If a listener accepts it, the client is connected; otherwise it gets ECONNREFUSED. As on
 * Linux, a lost SYN is retransmitted after 1, 3, 7, … seconds, until {@link CONNECT_TIMEOUT_MS}.
 */
import type { PeerAddress } from "@chronik/transport-tcp";
import type { NetworkEnvironment } from "./environment.ts";
import type { Host } from "./host.ts";
import type { Link } from "./link.ts";
import type { Pipe } from "./pipe.ts";
import type { SimListener } from "./sim-listener.ts";
import type { SimStream } from "./sim-stream.ts";

/** The part of the network that a connection uses. */
export interface ConnectionNetwork {
  readonly environment: NetworkEnvironment;
  link(from: string, to: string): Link;
  findHost(name: string): Host | undefined;
  pipe(writer: SimStream, link: Link, back: Link): Pipe;
}

/** Linux with six retries of the SYN (`tcp_syn_retries`). */
export const CONNECT_TIMEOUT_MS = 127_000;
const SYN_RETRY_MS = 1000;

/** The sides that are notified of a reset. The other side finds out when it next sends. */
export type ResetSides = "both" | "dialler" | "acceptor";

export class Connection {
  readonly dialler: SimStream;
  acceptor: SimStream | null = null;
  readonly #network: ConnectionNetwork;
  readonly #address: PeerAddress;
  readonly #forward: Link;
  readonly #back: Link;
  readonly #startMs: number;
  #retryMs = SYN_RETRY_MS;

  constructor(network: ConnectionNetwork, dialler: SimStream, address: PeerAddress) {
    this.#network = network;
    this.#address = address;
    this.dialler = dialler;
    this.#forward = network.link(dialler.host.name, address.host);
    this.#back = network.link(address.host, dialler.host.name);
    const outbound = network.pipe(dialler, this.#forward, this.#back);
    // The return pipe is a placeholder that carries nothing until the connection is accepted.
    dialler.joins({ inbound: network.pipe(dialler, this.#back, this.#forward), outbound });
    this.#startMs = network.environment.queue.nowMs;
    network.environment.queue.at(this.#forward.arrivalMs(0), this.#synArrives);
  }

  get isEstablished(): boolean {
    return this.acceptor !== null;
  }

  /** Whether both ends are closed. */
  get isOver(): boolean {
    return this.dialler.isClosed && (this.acceptor === null || this.acceptor.isClosed);
  }

  /** Returns whether it connects these hosts, in either direction. */
  isBetween(one: string, other: string): boolean {
    const from = this.#forward.from;
    const to = this.#forward.to;
    return (from === one && to === other) || (from === other && to === one);
  }

  /**
   * Resets the connection. Each direction delivers a random prefix of its in-flight bytes and then the reset. The two
   * sides see it up to `skewMsMax` apart.
   */
  reset(sides: ResetSides, skewMsMax: number): void {
    const { acceptor, dialler } = this;
    if (acceptor === null) return;
    const { random } = this.#network.environment;
    for (const [stream, side] of [
      [dialler, "dialler"],
      [acceptor, "acceptor"],
    ] as const) {
      stream.inbound.truncateRandomly();
      if (sides === "both" || sides === side) stream.inbound.endWith("reset", (skewMsMax * random.below(1024)) / 1024);
    }
  }

  /** Silently drops all further traffic in both directions. */
  sever(): void {
    this.dialler.inbound.sever();
    this.dialler.outbound.sever();
  }

  readonly #synArrives = (): void => {
    if (this.dialler.isClosed) return;
    const host = this.#network.findHost(this.#address.host);
    if (host === undefined) {
      this.dialler.fail("ENOTFOUND");
    } else if (!host.isOn || this.#forward.isBlocked || this.#back.isBlocked || this.#dialling === "ignored") {
      this.#retry();
    } else {
      const listener = this.#dialling === "refused" ? undefined : host.listeners.get(this.#address.port);
      if (listener === undefined) this.#reply(() => this.dialler.fail("ECONNREFUSED"));
      else this.#accept(host, listener);
    }
  };

  get #dialling(): "open" | "refused" | "ignored" {
    return this.#forward.conditions.dialling;
  }

  #accept(host: Host, listener: SimListener): void {
    const { dialler } = this;
    const acceptor = listener.openStream();
    const inbound = dialler.outbound;
    const outbound = this.#network.pipe(acceptor, this.#back, this.#forward);
    this.acceptor = acceptor;
    acceptor.joins({ inbound, outbound });
    dialler.joins({ inbound: outbound, outbound: inbound });
    acceptor.remoteHost = dialler.host.name;
    acceptor.remotePort = dialler.localPort;
    const connectedMs = this.#back.arrivalMs(0);
    inbound.leadsTo(acceptor);
    outbound.leadsTo(dialler, connectedMs);
    outbound.open();
    this.#network.environment.queue.at(connectedMs, () => {
      dialler.remoteHost = host.name;
      dialler.remotePort = listener.port;
      dialler.connected();
    });
    listener.accept(acceptor);
  }

  #reply(callback: () => void): void {
    this.#network.environment.queue.at(this.#back.arrivalMs(0), callback);
  }

  #retry(): void {
    const { queue } = this.#network.environment;
    const elapsedMs = queue.nowMs - this.#startMs;
    if (elapsedMs >= CONNECT_TIMEOUT_MS) {
      this.dialler.fail("ETIMEDOUT");
      return;
    }
    queue.after(Math.min(this.#retryMs, CONNECT_TIMEOUT_MS - elapsedMs), this.#synArrives);
    this.#retryMs *= 2;
  }
}
