import {
  type Entry,
  type LogWrite,
  MemoryLog,
  type MessageLoop,
  type NodeId,
  type RaftError,
  type RaftLog,
  type Snapshot,
  type Status,
} from "../../src/index.ts";
import { Registers } from "./registers.ts";
import { SimStore } from "./sim-store.ts";
import { Violation } from "./violation.ts";

/** A server with its disk. The disk outlives the server's crashes. */
export class Host {
  readonly id: NodeId;
  log = new MemoryLog();
  readonly store: SimStore;
  loop: MessageLoop | undefined;
  application: { requireIdle(use: string): void } | undefined;
  /** Incremented on every start. Events of an earlier incarnation are not delivered. */
  incarnation = 0;
  /** Suspended (SIGSTOP). Events are parked until the process resumes. */
  paused = false;
  parked: (() => void)[] = [];
  /** Incarnations whose last messages never left the host. */
  readonly silenced = new Set<number>();
  failure: RaftError | undefined;
  registers = new Registers();
  /** Commands proposed in this incarnation whose clients are still waiting. */
  readonly waiting = new Set<number>();
  /** As of its last step; undefined while it is down. */
  status: Status | undefined;
  /** Maximum latency of this disk, or undefined to use the current network and disk conditions. */
  diskMsMax: number | undefined;
  /** Delay of its ticks. Its clock is not affected. */
  tickLateMs = 0;

  constructor(id: NodeId) {
    this.id = id;
    this.store = new SimStore(id);
  }

  /** @throws {Violation} if the loop has failed */
  assertAlive(): void {
    if (this.failure === undefined) return;
    const { cause } = this.failure;
    if (cause instanceof Violation) throw cause;
    throw new Violation(`node ${this.id} failed: ${this.failure.message}`, { cause: cause ?? this.failure });
  }
}

/** Wraps the host's log to pass every write to `onAppend` first. */
export class WatchedLog implements RaftLog {
  readonly #log: MemoryLog;
  readonly #onAppend: (write: LogWrite) => void;

  constructor(log: MemoryLog, onAppend: (write: LogWrite) => void) {
    this.#log = log;
    this.#onAppend = onAppend;
  }

  hardState(): ReturnType<RaftLog["hardState"]> {
    return this.#log.hardState();
  }

  snapshot(): Snapshot | undefined {
    return this.#log.snapshot();
  }

  firstIndex(): number {
    return this.#log.firstIndex();
  }

  lastIndex(): number {
    return this.#log.lastIndex();
  }

  term(index: number): number | undefined {
    return this.#log.term(index);
  }

  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[] {
    return this.#log.entries(range);
  }

  append(write: LogWrite, done: (error: Error | null) => void): void {
    this.#onAppend(write);
    this.#log.append(write, done);
  }
}
