import type { Listener, ListenerHandlers } from "@chronik/transport-tcp";
import type { ProcessGuard } from "./process-guard.ts";
import type { SimStream } from "./sim-stream.ts";

/** The process incarnation that owns a listener. */
export interface ListenerOwner {
  readonly guard: ProcessGuard;
  openStream(localPort: number): SimStream;
  /** Releases the listener's port. */
  unlisten(listener: SimListener): void;
  /** Runs a callback in the process, in a separate event. */
  soon(callback: () => void): void;
}

/** A listening port on a host. */
export class SimListener implements Listener {
  readonly port: number;
  readonly #owner: ListenerOwner;
  readonly #handlers: ListenerHandlers;
  readonly #streams = new Set<SimStream>();
  #onClosed: (() => void) | null = null;
  #isClosed = false;

  constructor(owner: ListenerOwner, port: number, handlers: ListenerHandlers) {
    this.#owner = owner;
    this.port = port;
    this.#handlers = handlers;
  }

  close(closed: () => void): void {
    if (this.#onClosed !== null) return;
    this.#onClosed = closed;
    this.#owner.unlisten(this);
    this.#closeWhenEmpty();
  }

  /** Creates the stream for an incoming connection. Pass it to {@link accept} once its pipes are attached. */
  openStream(): SimStream {
    const stream = this.#owner.openStream(this.port);
    this.#streams.add(stream);
    return stream;
  }

  /** The kernel has accepted the connection. The guard decides when the process is notified. */
  accept(stream: SimStream): void {
    this.#owner.guard.run(() => {
      if (this.#onClosed === null) this.#handlers.accepted(stream);
      else stream.destroy();
    });
  }

  left(stream: SimStream): void {
    if (this.#streams.delete(stream)) this.#closeWhenEmpty();
  }

  #closeWhenEmpty(): void {
    const onClosed = this.#onClosed;
    if (onClosed === null || this.#isClosed || this.#streams.size > 0) return;
    this.#isClosed = true;
    this.#owner.soon(onClosed);
  }
}
