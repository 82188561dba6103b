import type { ByteStream, StreamHandlers } from "@chronik/transport-tcp";
import type { Scope } from "@chronik/wal/internal";
import type { ClientTime, Dialer, Endpoint } from "./ports.ts";
import { simulatedScope } from "./simulated-scope.ts";

/**
 * One incarnation of a client process. All callbacks into the client pass through this class.
 *
 * Invariants:
 * - After {@link end}, no callback runs, all tasks are canceled, and all connections are destroyed.
 * - While it is paused, callbacks are deferred and then run in order on resume. Time keeps advancing.
 */
export class ClientLifecycle implements ClientTime {
  readonly tasks: Scope = simulatedScope(this);
  readonly #time: ClientTime;
  readonly #sockets: Dialer;
  readonly #streams = new Set<ByteStream>();
  #state: "running" | "paused" | "ended" = "running";
  #parked: (() => void)[] = [];

  constructor(time: ClientTime, sockets: Dialer) {
    this.#time = time;
    this.#sockets = sockets;
  }

  get nowMs(): number {
    return this.#time.nowMs;
  }

  get ended(): boolean {
    return this.#state === "ended";
  }

  after(delayMs: number, callback: () => void): { cancel(): void } {
    let cancelled = false;
    const guarded = () => {
      if (!cancelled) callback();
    };
    const event = this.#time.after(delayMs, () => this.#run(guarded));
    return {
      cancel: () => {
        cancelled = true;
        event.cancel();
      },
    };
  }

  /** Returns a function that schedules the callback, unless it is already scheduled. */
  coalesced(callback: () => void): (delayMs: number) => void {
    let isScheduled = false;
    return (delayMs) => {
      if (isScheduled) return;
      isScheduled = true;
      this.after(delayMs, () => {
        isScheduled = false;
        callback();
      });
    };
  }

  /** Opens a connection and attaches the handlers. */
  connect(address: Endpoint, handlers: StreamHandlers): ByteStream {
    const stream = this.#sockets.connect(address);
    this.#streams.add(stream);
    stream.attach({
      connected: () => this.#run(() => handlers.connected()),
      data: (bytes) => this.#run(() => handlers.data(bytes)),
      ended: () => this.#run(() => handlers.ended()),
      failed: (error) => this.#run(() => handlers.failed(error)),
      closed: () => {
        this.#streams.delete(stream);
        this.#run(() => handlers.closed());
      },
    });
    return stream;
  }

  /** SIGSTOP. */
  pause(): void {
    if (this.#state === "running") this.#state = "paused";
  }

  /** SIGCONT. Deferred callbacks run before this returns. */
  resume(): void {
    if (this.#state !== "paused") return;
    this.#state = "running";
    const parked = this.#parked;
    this.#parked = [];
    for (const callback of parked) this.#run(callback);
  }

  /** SIGKILL. */
  end(): void {
    this.#state = "ended";
    this.tasks.close();
    this.#parked = [];
    for (const stream of this.#streams) stream.destroy();
    this.#streams.clear();
  }

  #run(callback: () => void): void {
    if (this.#state === "running") callback();
    else if (this.#state === "paused") this.#parked.push(callback);
  }
}
