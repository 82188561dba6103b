import type { Socket } from "node:net";
import type { Worker } from "node:worker_threads";
import type { Logger } from "@chronik/broker";
import type { BufferOwner, Buffers, DescriptorLoan, VerifiedRead } from "@chronik/wal";
import type { Report, SocketReport } from "./messages.ts";
import { WINDOW_BYTES_MAX } from "./read-window.ts";
import { reuseBuffer } from "./reuse-buffer.ts";
import { exitOf } from "./thread-exit.ts";
import { ThreadLink } from "./thread-link.ts";
import type { Placement } from "./thread-socket.ts";

export interface PendingRead {
  readonly loan: DescriptorLoan;
  readonly owner: BufferOwner | undefined;
  readonly done: (result: VerifiedRead | null) => void;
}

export interface NetworkThreadOptions {
  readonly buffers: Buffers;
  readonly logger: Logger;
  /** The number of threads that share the request pool. */
  readonly threadsMax: number;
  /** Called when the thread has ended, before its connections close. */
  readonly onExit: (error: Error) => void;
}

/** One network thread, as the event loop sees it: its sockets and its reads. */
export class NetworkThread {
  readonly link: ThreadLink;
  /** Resolves when the thread has loaded its code or has ended. */
  readonly started: Promise<void>;
  isReady = false;
  readonly #options: NetworkThreadOptions;
  readonly #sockets = new Map<number, (report: SocketReport) => void>();
  /** In the order of the responses. */
  readonly #reads: PendingRead[] = [];
  readonly #onStarted: () => void;
  readonly #exited: Promise<void>;
  #nextId = 0;

  constructor(worker: Worker, options: NetworkThreadOptions) {
    this.#options = options;
    this.link = new ThreadLink(worker, options.buffers);
    ({ promise: this.started, resolve: this.#onStarted } = Promise.withResolvers<void>());
    worker.on("message", (reports: readonly Report[]) => {
      for (const report of reports) this.#receive(report);
    });
    this.#exited = exitOf(worker).then((error) => this.#onExit(error ?? new Error("it exited")));
  }

  get socketCount(): number {
    return this.#sockets.size;
  }

  get readCount(): number {
    return this.#reads.length;
  }

  /** See `PlaceSocket`. */
  place(socket: Socket, listener: string, receive: (report: SocketReport) => void): Placement {
    const id = this.#nextId++;
    this.link.outbox.sendHandle({ kind: "socket", id, listener, socket }, socket);
    this.#sockets.set(id, receive);
    return { link: this.link, id };
  }

  /** Fills `bytes` from the lent descriptor, and verifies them. */
  read(read: PendingRead, position: number, bytes: Uint8Array): void {
    this.#reads.push(read);
    this.link.outbox.send({ kind: "read", descriptor: read.loan.descriptor, position, bytes }, [bytes.buffer]);
  }

  /** Ends the thread after the commands that it has been sent. */
  stop(): Promise<void> {
    this.link.outbox.send({ kind: "stop" });
    return this.#exited;
  }

  #receive(report: Report): void {
    switch (report.kind) {
      case "ready":
        this.isReady = true;
        return this.#onStarted();
      case "mark": {
        const sizeBytes = Math.min(WINDOW_BYTES_MAX, this.link.requestBytesFree / this.#options.threadsMax);
        return this.link.outbox.send({ kind: "window", sizeBytes });
      }
      case "read":
        return this.#completeRead(report.result);
      case "buffer":
        return reuseBuffer(this.#options.buffers, report.buffer);
      case "log":
        return this.#options.logger[report.level](...report.args);
      default: {
        const receive = this.#sockets.get(report.id);
        if (report.kind === "closed") this.#sockets.delete(report.id);
        return receive?.(report);
      }
    }
  }

  #completeRead(result: VerifiedRead | null): void {
    const { loan, owner, done } = this.#reads.shift()!;
    loan.end();
    if (result !== null) owner?.adopt(result.bytes);
    done(result);
  }

  /** Node.js has closed the thread's sockets. */
  #onExit(error: Error): void {
    this.#options.onExit(error);
    this.#onStarted();
    for (const id of [...this.#sockets.keys()]) this.#receive({ kind: "closed", id });
    while (this.#reads.length > 0) this.#completeRead(null);
  }
}
