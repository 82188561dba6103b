import { isIP, type Socket } from "node:net";
import type { Worker } from "node:worker_threads";
import type { ByteStream, PeerAddress } from "@chronik/transport-tcp";
import { Outbox } from "../network/outbox.ts";
import { reuseBuffer } from "../network/reuse-buffer.ts";
import { exitOf } from "../network/thread-exit.ts";
import type { PeerCommand, PeerReport } from "./messages.ts";
import { type StreamLink, ThreadStream } from "./thread-stream.ts";

export interface PeerThreadOptions extends Pick<StreamLink, "buffers" | "verified"> {
  /** See `ListenerHandlers.accepted`. */
  readonly accepted: (stream: ByteStream) => void;
  /** Called when the thread has ended, before its streams fail. The error is null if it was asked to finish. */
  readonly onExit: (error: Error | null) => void;
}

/** One peer thread, as the event loop sees it. */
export class PeerThread {
  readonly outbox: Outbox<PeerCommand>;
  readonly #options: PeerThreadOptions;
  readonly #link: StreamLink;
  readonly #streams = new Map<number, ThreadStream>();
  readonly #exited: Promise<void>;
  #nextId = 0;
  #isFinishing = false;

  constructor(worker: Worker, options: PeerThreadOptions) {
    const outbox = new Outbox<PeerCommand>(worker);
    const giveBack = (buffer: ArrayBufferLike): void => outbox.sendLazily({ kind: "buffer", buffer }, [buffer]);
    this.outbox = outbox;
    this.#options = options;
    this.#link = { outbox, buffers: options.buffers, verified: options.verified, giveBack };
    worker.on("message", (reports: readonly PeerReport[]) => {
      for (const report of reports) this.#receive(report);
    });
    this.#exited = exitOf(worker).then((error) => this.#onExit(error));
  }

  dial(address: PeerAddress): ByteStream {
    const id = this.#nextId++;
    const stream = this.#newStream(id);
    stream.isLookingUp = isIP(address.host) === 0;
    this.outbox.send({ kind: "dial", id, address });
    return stream;
  }

  /** Transfers a socket from which nothing has been read. Throws if that is not possible. */
  accept(socket: Socket): void {
    this.outbox.sendHandle({ kind: "accept", socket }, socket);
  }

  /** Accepts no more connections. Resolves when all streams have closed and the thread has ended. */
  finish(): Promise<void> {
    this.#isFinishing = true;
    this.outbox.send({ kind: "finish" });
    return this.#exited;
  }

  #newStream(id: number): ThreadStream {
    const stream = new ThreadStream(id, this.#link);
    this.#streams.set(id, stream);
    return stream;
  }

  #receive(report: PeerReport): void {
    switch (report.kind) {
      case "mark":
        return this.outbox.send({ kind: "window" });
      case "buffer":
        return reuseBuffer(this.#options.buffers, report.buffer);
      case "accepted": {
        const { id, remoteHost, remotePort } = report;
        if (this.#isFinishing) return this.outbox.send({ kind: "destroy", id });
        return this.#options.accepted(
          Object.assign(this.#newStream(id), { remoteHost, remotePort, isConnected: true }),
        );
      }
      default: {
        const stream = this.#streams.get(report.id);
        if (report.kind === "closed") this.#streams.delete(report.id);
        return stream?.receive(report);
      }
    }
  }

  /** Node.js has closed the thread's sockets. */
  #onExit(cause: Error | null): void {
    this.#options.onExit(cause ?? (this.#isFinishing ? null : new Error("it exited")));
    const error = { isTransportError: false, code: undefined, message: "its thread failed" } as const;
    for (const id of [...this.#streams.keys()]) {
      this.#receive({ kind: "failed", id, error });
      this.#receive({ kind: "closed", id });
    }
  }
}
