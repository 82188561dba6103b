import {
  decodeStoredSnapshot,
  type LogReader,
  type NodeId,
  type SnapshotChunk,
  type SnapshotStore,
  type StoredSnapshot,
} from "../../src/index.ts";
import { Violation } from "./violation.ts";

/** What a store needs from its server's current incarnation. */
export interface StoreHost {
  /** Serializes the state machine. */
  capture(): Uint8Array;
  /** Restores the state asynchronously. Calls `load` only when the restore runs. */
  restore(load: () => Uint8Array): PromiseLike<void>;
  /** Runs `finish` after a disk delay. It is told whether the operation fails. A crash cancels it. */
  later<Result>(finish: (fails: boolean) => Result): PromiseLike<Result>;
  durableLog(): LogReader;
}

/** An error that the simulation causes on purpose. Any other error of a snapshot is a violation. */
export class InjectedFailure extends Error {}

/** The snapshot files of one server. They outlive its crashes. Every use of them is checked. */
export class SimStore {
  readonly #id: NodeId;
  readonly #files = new Map<string, Uint8Array>();
  #serial = 0;
  /** The names that the log was given in this incarnation, oldest first. */
  #logged: string[] = [];
  /** For each file whose removal failed, the durable snapshot at that time. The next one has to repeat the removal. */
  readonly #unremoved = new Map<string, string | undefined>();

  constructor(id: NodeId) {
    this.#id = id;
  }

  bytesOf(name: string): Uint8Array | undefined {
    return this.#files.get(name);
  }

  /** Called when the log is given a reference. */
  logged({ name }: StoredSnapshot): void {
    this.#require(name, "logged");
    this.#logged.push(name);
  }

  /** Returns the files that an idle server should have removed. */
  leaked(log: LogReader): string[] {
    const current = nameIn(log);
    const isExcused = (name: string) => this.#unremoved.has(name) && this.#unremoved.get(name) === current;
    return [...this.#files.keys()].filter((name) => name !== current && !isExcused(name));
  }

  /** Removes the leftovers of the previous incarnation, as an application must, and returns the port for the next. */
  open(host: StoreHost): SnapshotStore {
    const initial = nameIn(host.durableLog());
    for (const name of this.#files.keys()) if (name !== initial) this.#files.delete(name);
    this.#logged = initial === undefined ? [] : [initial];
    const running = new Set<string>();
    let received: number[] = [];
    /** Runs an operation that must not overlap another of its kind. */
    const alone = <Result>(what: string, finish: () => Result): PromiseLike<Result> => {
      if (running.has(what)) throw new Violation(`node ${this.#id} started a second ${what}`);
      running.add(what);
      return host.later((fails) => {
        running.delete(what);
        if (fails) throw new InjectedFailure(what);
        return finish();
      });
    };
    const receive = ({ offset, data, totalBytes }: SnapshotChunk): StoredSnapshot | undefined => {
      if (offset === 0) received = [];
      if (offset !== received.length) throw new Violation(`node ${this.#id} stored a chunk out of order`);
      received.push(...data);
      return received.length < totalBytes ? undefined : this.#add(Uint8Array.from(received));
    };
    return {
      take: () => {
        const bytes = host.capture();
        return alone("take", () => this.#add(bytes));
      },
      receive: (chunk) => alone("receive", () => receive(chunk)),
      restore: ({ name }) => host.restore(() => this.#require(name, "restored")),
      read: ({ name }, offset, sizeBytes) => {
        const bytes = this.#files.get(name);
        return host.later((fails) => {
          // Thrown here, because the loop ignores the failed read of a snapshot that it has removed.
          if (bytes === undefined) throw new Violation(`node ${this.#id} sent the snapshot ${name} after its removal`);
          if (fails || !this.#files.has(name)) throw new InjectedFailure("read");
          return bytes.subarray(offset, offset + sizeBytes);
        });
      },
      remove: ({ name }) => this.#remove(host, name),
    };
  }

  #remove(host: StoreHost, name: string): PromiseLike<void> {
    const bytes = this.#require(name, "removed");
    const durable = nameIn(host.durableLog());
    if (this.#logged.slice(durable === undefined ? 0 : this.#logged.indexOf(durable)).includes(name)) {
      throw new Violation(`node ${this.#id} removed the snapshot ${name}, which its log may refer to after a crash`);
    }
    this.#files.delete(name);
    this.#unremoved.delete(name);
    return host.later((fails) => {
      if (!fails) return;
      this.#files.set(name, bytes);
      this.#unremoved.set(name, nameIn(host.durableLog()));
      throw new InjectedFailure("remove");
    });
  }

  #add(bytes: Uint8Array): StoredSnapshot {
    const name = `${this.#id}-${++this.#serial}`;
    this.#files.set(name, bytes);
    return { name, sizeBytes: bytes.length };
  }

  #require(name: string, use: string): Uint8Array {
    const bytes = this.#files.get(name);
    if (bytes === undefined) throw new Violation(`node ${this.#id} ${use} the snapshot ${name} after its removal`);
    return bytes;
  }
}

function nameIn(log: LogReader): string | undefined {
  const snapshot = log.snapshot();
  return snapshot && decodeStoredSnapshot(snapshot).name;
}
