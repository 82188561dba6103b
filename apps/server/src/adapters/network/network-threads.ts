/*
 * The threads that own the client connections. They do TLS and framing, validate produced batches, and read, verify and
 * send the records of fetches. The event loop accepts connections, enforces their limits and runs their sessions.
 */
import type { Socket } from "node:net";
import { Worker, type WorkerOptions } from "node:worker_threads";
import type { Logger } from "@chronik/broker";
import type { PortableRules } from "@chronik/security";
import type { BufferOwner, Buffers, DiskFile, VerifiedRead, VerifyingReader } from "@chronik/wal";
import { nodeAllocate } from "@chronik/wal/internal/node";
import { VerifiedBatches } from "../peers/verified-batches.ts";
import { type ClientSocket, LocalSocket, type SocketContext } from "./client-socket.ts";
import type { ThreadLimits } from "./messages.ts";
import { NetworkThread } from "./network-thread.ts";
import { ThreadSocket } from "./thread-socket.ts";

/** Below this size, the two messages cost the event loop about as much as the read. */
const READ_BYTES_MIN = 128 * 1024;
/** The event loop does further reads itself. */
const READS_PER_THREAD_MAX = 8;
/**
 * The response pool is charged only when a fetch has all its records, which can be 8 MiB. With one read in flight per
 * this much of the pool, the records that are not charged yet stay within half of it.
 */
const POOL_BYTES_PER_READ = 16 * 1024 * 1024;
/** On a smaller host, all cores are busy before the event loop is, and the peer threads would only add latency. */
const THREADS_MIN_FOR_PEERS = 4;

export interface NetworkThreadsOptions {
  /** With 0, the event loop serves all connections. */
  readonly threadsMax: number;
  /** The limits of all threads together. */
  readonly limits: ThreadLimits;
  /** `queued.max.response.bytes`. */
  readonly responseBytesMax: number;
  readonly buffers: Buffers;
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: (options: WorkerOptions) => Worker;
}

/** Starts one thread at once, and the others when connections arrive. A thread that fails is replaced in that way. */
export class NetworkThreads implements VerifyingReader {
  readonly bytesMin: number = READ_BYTES_MIN;
  readonly verified: VerifiedBatches = new VerifiedBatches();
  readonly #options: NetworkThreadsOptions;
  readonly #threads = new Set<NetworkThread>();
  /** The TLS rules in effect, by listener. */
  readonly #rules = new Map<string, PortableRules>();
  readonly #first: NetworkThread | null;
  #threadsMax: number;
  #isClosed = false;

  constructor(options: NetworkThreadsOptions) {
    this.#options = options;
    this.#threadsMax = options.threadsMax;
    this.#first = this.#start();
  }

  get isEnabled(): boolean {
    return this.#threadsMax > 0;
  }

  /** Whether the connections between nodes should have threads too. */
  get servesPeers(): boolean {
    return this.#threadsMax >= THREADS_MIN_FOR_PEERS;
  }

  /** Resolves when the first thread is ready, or is known to be unable to start. */
  async started(): Promise<void> {
    await this.#first?.started;
  }

  /** Applies to the handshakes of all later connections. See `ClientHandshakes.change` for the open ones. */
  useRules(listener: string, rules: PortableRules): void {
    this.#rules.set(listener, rules);
    for (const { link } of this.#threads) link.outbox.send({ kind: "rules", listener, rules });
  }

  /** Takes over a socket from which nothing has been read. */
  adopt(socket: Socket, context: SocketContext): ClientSocket {
    if (!this.isEnabled) return new LocalSocket(socket, context);
    return new ThreadSocket(socket, context, (_, receive) => {
      let thread = least(this.#threads, ({ socketCount }) => socketCount);
      if (thread === undefined || thread.socketCount > 0) thread = this.#start() ?? thread;
      if (thread === undefined) throw new Error("no network thread is running");
      return thread.place(socket, context.listener, receive);
    });
  }

  read(
    file: DiskFile,
    position: number,
    sizeBytes: number,
    done: (result: VerifiedRead | null) => void,
    owner?: BufferOwner,
  ): boolean {
    const thread = least(this.#threads, ({ isReady, readCount }) => (isReady ? readCount : Number.POSITIVE_INFINITY));
    if (thread?.isReady !== true || thread.readCount >= READS_PER_THREAD_MAX) return false;
    let readCount = 0;
    for (const each of this.#threads) readCount += each.readCount;
    if (readCount * POOL_BYTES_PER_READ >= this.#options.responseBytesMax) return false;
    const loan = file.lend?.(position, sizeBytes);
    if (!loan) return false;
    thread.read({ loan, owner, done }, position, owner?.allocate(sizeBytes) ?? nodeAllocate(sizeBytes));
    return true;
  }

  hasVerified(batches: Uint8Array): boolean {
    return this.verified.has(batches);
  }

  /** Ends the threads and closes their connections. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(Array.from(this.#threads, (thread) => thread.stop()));
  }

  /** Returns null if the node has all its threads, or cannot start another. */
  #start(): NetworkThread | null {
    if (this.#isClosed || this.#threads.size >= this.#threadsMax) return null;
    const { threadsMax, limits, buffers, logger, start = startWorker } = this.#options;
    const workerData: ThreadLimits = {
      freeBufferBytes: limits.freeBufferBytes / threadsMax,
      reservedBytesMax: limits.reservedBytesMax / threadsMax,
    };
    try {
      const onExit = (error: Error): void => this.#onExit(thread, error);
      const thread = new NetworkThread(start({ workerData, name: "network" }), { buffers, logger, threadsMax, onExit });
      for (const [listener, rules] of this.#rules) thread.link.outbox.send({ kind: "rules", listener, rules });
      this.#threads.add(thread);
      return thread;
    } catch (error) {
      // For example under Node.js's permission model.
      this.#onStartFailure(error as Error);
      return null;
    }
  }

  #onExit(thread: NetworkThread, error: Error): void {
    this.#threads.delete(thread);
    if (this.#isClosed) return;
    if (!thread.isReady) return this.#onStartFailure(error);
    const fields = { error, connections: thread.socketCount };
    this.#options.logger.error("a network thread failed; its connections are closed", fields);
  }

  /** A new thread would probably fail in the same way, so the node keeps those that it has. */
  #onStartFailure({ message: error }: Error): void {
    this.#threadsMax = this.#threads.size;
    const message = "cannot start a network thread; the other threads or the event loop serve the connections";
    this.#options.logger.warn(message, { error, threads: this.#threadsMax });
  }
}

function startWorker(options: WorkerOptions): Worker {
  return new Worker(new URL("./network-worker.js", import.meta.url), options);
}

/** Returns the first thread with the lowest load. */
function least(threads: Iterable<NetworkThread>, loadOf: (thread: NetworkThread) => number): NetworkThread | undefined {
  let found: NetworkThread | undefined;
  for (const thread of threads) if (found === undefined || loadOf(thread) < loadOf(found)) found = thread;
  return found;
}
