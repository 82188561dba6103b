/*
 * Runs the connections between nodes on two threads, one for each direction. The threads do the socket calls and the
 * TLS, and verify replicated batches. The peer network, with its handshakes, pings and queues, stays on the event loop,
 * so a node whose event loop is stuck still falls silent.
 */
import { Worker, type WorkerOptions } from "node:worker_threads";
import type { Logger } from "@chronik/broker";
import type { PeerCredentials, PeerSecurity } from "@chronik/security";
import type { ByteStream, Listener, ListenerHandlers, PeerAddress, Sockets } from "@chronik/transport-tcp";
import { NodeListener, RejectedStream } from "@chronik/transport-tcp/internal";
import type { PeerThreadData } from "./messages.ts";
import { PeerThread, type PeerThreadOptions } from "./peer-thread.ts";

export interface ThreadSocketsOptions extends Pick<PeerThreadOptions, "buffers" | "verified"> {
  readonly security: Pick<PeerSecurity, "follow">;
  /** Large buffers that wait for reuse on each thread. */
  readonly freeBufferBytes: number;
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: (options: WorkerOptions) => Worker;
}

/** A thread starts with its first connection, so a node without peers has none. One that fails is replaced likewise. */
export class ThreadSockets implements Sockets {
  readonly #options: ThreadSocketsOptions;
  /** The thread of each listener. The key null is for dialed connections. */
  readonly #threads = new Map<ListenerHandlers | null, PeerThread>();
  #credentials: PeerCredentials | null = null;

  constructor(options: ThreadSocketsOptions) {
    this.#options = options;
    options.security.follow((credentials) => {
      this.#credentials = credentials;
      for (const { outbox } of this.#threads.values()) outbox.send({ kind: "credentials", credentials });
    });
  }

  connect(address: PeerAddress): ByteStream {
    try {
      return this.#threadOf(null).dial(address);
    } catch (error) {
      // The network reports the failure, and dials again.
      return new RejectedStream({ remoteAddress: undefined, remotePort: undefined }, error as Error);
    }
  }

  listen(address: PeerAddress, handlers: ListenerHandlers): Listener {
    const listener = new NodeListener(address, handlers, (socket) => {
      try {
        this.#threadOf(handlers).accept(socket);
      } catch (error) {
        socket.destroy();
        handlers.failed(error as Error);
      }
    });
    return {
      close: (closed) => {
        const finished = this.#threads.get(handlers)?.finish();
        listener.close(() => void Promise.resolve(finished).then(closed));
      },
    };
  }

  /** Resolves when the dialed streams have closed, and their thread has ended. */
  async close(): Promise<void> {
    await this.#threads.get(null)?.finish();
  }

  #threadOf(handlers: ListenerHandlers | null): PeerThread {
    const { buffers, verified, freeBufferBytes, logger, start = startWorker } = this.#options;
    return this.#threads.getOrInsertComputed(handlers, () => {
      const workerData: PeerThreadData = { credentials: this.#credentials, freeBufferBytes };
      return new PeerThread(start({ workerData, name: "peers" }), {
        buffers,
        verified,
        accepted: (stream) => handlers!.accepted(stream),
        onExit: (error) => {
          this.#threads.delete(handlers);
          if (error !== null) logger.error("a peer thread failed; its connections are closed", { error });
        },
      });
    });
  }
}

function startWorker(options: WorkerOptions): Worker {
  return new Worker(new URL("./peer-worker.js", import.meta.url), options);
}
