/** The sockets of one process incarnation on one host. They all close when the process exits. */
import type { ByteStream, Listener, ListenerHandlers, PeerAddress, Sockets } from "@chronik/transport-tcp";
import { type NetworkEnvironment, systemError } from "./environment.ts";
import type { Host } from "./host.ts";
import type { ProcessGuard } from "./process-guard.ts";
import { SimListener } from "./sim-listener.ts";
import { SimStream } from "./sim-stream.ts";

/** The part of the network that sockets use. */
export interface SocketsNetwork {
  readonly environment: NetworkEnvironment;
  dial(stream: SimStream, address: PeerAddress): void;
}

export class SimSockets implements Sockets {
  readonly host: Host;
  readonly guard: ProcessGuard;
  readonly #network: SocketsNetwork;
  readonly #streams = new Set<SimStream>();
  readonly #listeners = new Set<SimListener>();
  #isAlive = true;

  /** @internal Use `SimNetwork.sockets`. */
  constructor(network: SocketsNetwork, host: Host, guard: ProcessGuard) {
    this.#network = network;
    this.host = host;
    this.guard = guard;
  }

  /** Number of open streams, including accepted and still connecting ones. */
  get openCount(): number {
    return this.#streams.size;
  }

  connect(address: PeerAddress): ByteStream {
    this.guard.effect();
    const stream = this.openStream(this.host.freePort());
    this.#network.dial(stream, address);
    return stream;
  }

  /** Ignores the host part of the address, because a host has only one address. */
  listen(address: PeerAddress, handlers: ListenerHandlers): Listener {
    const port = address.port === 0 ? this.host.freePort() : address.port;
    const listener = new SimListener(this, port, handlers);
    if (this.host.listeners.has(port)) {
      this.soon(() => handlers.failed(systemError("EADDRINUSE", "listen")));
      return listener;
    }
    if (this.#isAlive) {
      this.host.listeners.set(port, listener);
      this.#listeners.add(listener);
    }
    this.soon(() => handlers.listening(port));
    return listener;
  }

  /**
   * SIGKILL: the kernel closes the process's sockets. Peers read all or some of the in-flight bytes, and then a FIN or
   * reset.
   */
  kill(): void {
    this.#end((stream) => {
      if (this.#network.environment.random.chance(0.5)) {
        stream.outbound.endWith("end");
      } else {
        stream.outbound.truncateRandomly();
        stream.outbound.endWith("reset");
      }
    });
  }

  /** Closes every stream after sending all that was written to it. */
  flushAndClose(): void {
    for (const stream of this.#streams) {
      stream.outbound.flush();
      stream.destroy();
    }
  }

  /**
   * Cuts the host's power without notifying peers. The next call of `SimNetwork.sockets` powers it on, after which it
   * resets this incarnation's connections.
   */
  cutPower(): void {
    this.host.switchOff();
    this.#end((stream) => stream.outbound.truncateRandomly());
  }

  /** @internal */
  openStream(localPort: number): SimStream {
    const stream = new SimStream(this, localPort);
    if (this.#isAlive) this.#streams.add(stream);
    return stream;
  }

  /** @internal The process is notified in a later event. */
  left(stream: SimStream, notify: () => void): void {
    this.#streams.delete(stream);
    this.soon(() => {
      notify();
      for (const listener of this.#listeners) listener.left(stream);
    });
  }

  /** @internal */
  unlisten(listener: SimListener): void {
    if (this.host.listeners.get(listener.port) === listener) this.host.listeners.delete(listener.port);
  }

  /** @internal Runs a callback in the process, in a separate event. */
  soon(callback: () => void): void {
    this.#network.environment.queue.after(0, () => this.guard.run(callback));
  }

  #end(leave: (stream: SimStream) => void): void {
    if (!this.#isAlive) return;
    this.#isAlive = false;
    for (const listener of this.#listeners) this.unlisten(listener);
    for (const stream of this.#streams) {
      stream.die();
      leave(stream);
    }
    this.#streams.clear();
    this.#listeners.clear();
  }
}
