import { types } from "node:util";
import type { SnapshotChunk, SnapshotStore, StoredSnapshot } from "@chronik/raft-core";
import { messageOf, RaftNodeError } from "../errors.ts";
import { lacksSpace } from "../failures.ts";
import type { Files } from "../ports.ts";
import type { Capture, Replica } from "../replica.ts";
import { encodeValue } from "../values.ts";
import { readContent, SnapshotWriter } from "./snapshot-file.ts";
import { readRecords } from "./snapshot-records.ts";

export interface FileSnapshotStoreOptions {
  readonly files: Files;
  /** Describes the storage in messages. */
  readonly location: string;
  readonly replica: Replica;
  /** Makes the file names unique. */
  readonly session: number;
  /** Returns the term of the latest leader. */
  readonly term: () => number;
  /** Whether a digest is reading the state machine. */
  readonly isDigesting: () => boolean;
  /** Called when a snapshot is written. */
  readonly onTaken: (times: SnapshotTimes) => void;
}

export interface SnapshotTimes {
  readonly durationMs: number;
  /** How long the snapshot held back commands. */
  readonly pauseMs: number;
  /** Whether the state machine returned a function, so that only its capture held them back. */
  readonly isCaptured: boolean;
}

/** Streams the replica's snapshots to and from files. */
export class FileSnapshotStore implements SnapshotStore {
  bytesReceived = 0;
  /** Counts the records restored and the bytes received, except those that the same leader has sent before. */
  progress = 0;
  /** When a snapshot was last begun, or a record written or restored. */
  lastProgressMs = 0;
  #busyCount = 0;
  readonly #options: FileSnapshotStoreOptions;
  readonly #work = new Set<Promise<unknown>>();
  /** The snapshots that backups are reading, by name. */
  readonly #pinned = new Map<string, { count: number; isRemoved: boolean }>();
  #taking: Promise<unknown> | null = null;
  #receiving: SnapshotWriter | null = null;
  #furthestOffset = 0;
  /** The term in which the last transfer began. */
  #transferTerm = 0;
  /** Set if the last transfer did not fit on the disk. */
  #shortage: { readonly message: string; readonly atCommands: number } | null = null;
  #fileCount = 0;
  #isStopped = false;

  constructor(options: FileSnapshotStoreOptions) {
    this.#options = options;
  }

  /** Whether a snapshot is being taken or restored. */
  get isBusy(): boolean {
    return this.#busyCount > 0;
  }

  /** Describes a snapshot that did not fit, unless the node has continued without it. */
  get spaceProblem(): string | null {
    return this.#shortage?.atCommands === this.#options.replica.state.commands ? this.#shortage.message : null;
  }

  take(): Promise<StoredSnapshot> {
    const { replica, isDigesting, onTaken } = this.#options;
    if (isDigesting()) throw new Error("a digest of the state is in progress");
    const startMs = performance.now();
    const capture = replica.capture();
    const state = Promise.resolve(capture.state);
    const written = this.#track(this.#whileBusy(state.then((records) => this.#write(capture, records))));
    // Unless the state machine has returned a function, its records may be those of the live state.
    const released = state.then((records) => (typeof records === "function" ? undefined : written));
    const releasedMs = released.then(now, now);
    if (typeof capture.state !== "function") replica.hold("a snapshot", released);
    this.#taking = written;
    return written.then(async (snapshot) => {
      const isCaptured = typeof (await state) === "function";
      onTaken({ durationMs: now() - startMs, pauseMs: (await releasedMs) - startMs, isCaptured });
      return snapshot;
    });
  }

  async restore(snapshot: StoredSnapshot): Promise<void> {
    // What the state machine has captured, such as a database transaction, may not survive a restore.
    await Promise.allSettled([this.#taking]);
    const records = readRecords(snapshot.sizeBytes, (offset, sizeBytes) => this.read(snapshot, offset, sizeBytes));
    const next = (): Promise<IteratorResult<unknown>> => {
      this.progress++;
      this.lastProgressMs = now();
      return records.next();
    };
    await this.#whileBusy(this.#options.replica.restore({ next }));
  }

  async read(snapshot: StoredSnapshot, offset: number, sizeBytes: number): Promise<Buffer> {
    this.#checkRunning();
    return this.#track(readContent(this.#options.files, snapshot, offset, sizeBytes)).catch((cause: unknown) => {
      if (cause instanceof RaftNodeError) throw cause;
      throw new RaftNodeError("storageFailed", `cannot read a snapshot: ${messageOf(cause)}`, { cause });
    });
  }

  receive(chunk: SnapshotChunk): Promise<StoredSnapshot | undefined> {
    return this.#track(this.#receive(chunk));
  }

  remove({ name }: StoredSnapshot): Promise<void> {
    const pin = this.#pinned.get(name);
    if (pin === undefined) return this.#track(this.#options.files.remove(name));
    pin.isRemoved = true;
    return Promise.resolve();
  }

  /** Keeps a snapshot's file until the result is disposed. After a stop, the next start removes it. */
  pin(snapshot: StoredSnapshot): AsyncDisposable {
    const pin = this.#pinned.getOrInsert(snapshot.name, { count: 0, isRemoved: false });
    pin.count++;
    const release = async (): Promise<void> => {
      if (--pin.count > 0) return;
      this.#pinned.delete(snapshot.name);
      if (pin.isRemoved && !this.#isStopped) await this.remove(snapshot);
    };
    return { [Symbol.asyncDispose]: release };
  }

  /** Abandons unfinished snapshots. Resolves once no file is in use. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.allSettled(this.#work);
    await this.#discardReceived();
  }

  #track<Result>(work: Promise<Result>): Promise<Result> {
    const forget = (): void => void this.#work.delete(work);
    this.#work.add(work);
    work.then(forget, forget);
    return work;
  }

  #whileBusy<Result>(work: Promise<Result>): Promise<Result> {
    this.#busyCount++;
    this.lastProgressMs = now();
    return work.finally(() => this.#busyCount--);
  }

  #checkRunning(): void {
    if (this.#isStopped) throw new RaftNodeError("closed", "the node is closing");
  }

  #create(): Promise<SnapshotWriter> {
    this.#checkRunning();
    return SnapshotWriter.create(this.#options.files, `${this.#options.session}-${++this.#fileCount}.snapshot`);
  }

  async #write({ header, records: own }: Capture, state: unknown): Promise<StoredSnapshot> {
    // Start the records first. A stream or a generator releases its resources only if its iteration has begun.
    const records = iterableOf(typeof state === "function" ? await state() : state);
    let writer: SnapshotWriter | undefined;
    const begin = async (): Promise<SnapshotWriter> => {
      writer = await this.#create();
      await writer.addRecord(header);
      for (const record of own) await writer.addRecord(encodeValue(record, "a request"));
      return writer;
    };
    const add = (record: unknown): Promise<void> | undefined => {
      this.#checkRunning();
      this.lastProgressMs = now();
      const encoded = encodeValue(record, "a record of the snapshot");
      return writer === undefined ? begin().then((begun) => begun.addRecord(encoded)) : writer.addRecord(encoded);
    };
    try {
      if (Symbol.asyncIterator in records) for await (const record of records) await add(record);
      else {
        for (const record of records) {
          const flushing = add(record);
          if (flushing !== undefined) await flushing;
        }
      }
      return await (writer ?? (await begin())).finish();
    } catch (error) {
      await writer?.discard();
      throw error;
    }
  }

  async #receive({ offset, data, totalBytes }: SnapshotChunk): Promise<StoredSnapshot | undefined> {
    try {
      if (offset === 0) {
        const term = this.#options.term();
        if (term !== this.#transferTerm) this.#furthestOffset = 0;
        this.#transferTerm = term;
        await this.#discardReceived();
        if (this.#shortage !== null) await this.#requireSpace(totalBytes);
        this.#receiving = await this.#create();
      }
      await this.#receiving!.addChunk(data);
      this.bytesReceived += data.length;
      if (offset >= this.#furthestOffset) this.progress += data.length;
      this.#furthestOffset = Math.max(this.#furthestOffset, offset + data.length);
      if (offset + data.length < totalBytes) return undefined;
      const snapshot = await this.#receiving!.finish();
      this.#receiving = null;
      this.#furthestOffset = 0;
      return snapshot;
    } catch (error) {
      await this.#discardReceived();
      if (!lacksSpace(error)) throw error;
      const { location, replica } = this.#options;
      const space = `${Math.ceil(totalBytes / 2 ** 20)} MiB of free space`;
      const message = `the disk of ${location} is too full for the leader's snapshot, which needs ${space}`;
      this.#shortage = { message, atCommands: replica.state.commands };
      throw new Error(message, { cause: error });
    }
  }

  /**
   * Fails a transfer at its first chunk, which the leader repeats only once per election timeout. The first attempt is
   * not checked, because a file system that compresses can hold more than it reports.
   */
  async #requireSpace(totalBytes: number): Promise<void> {
    if ((await this.#options.files.freeBytes()) < totalBytes) {
      // Once there is space, the whole transfer counts as progress.
      this.#furthestOffset = 0;
      throw Object.assign(new Error("not enough free space"), { code: "ENOSPC" });
    }
    this.#shortage = null;
  }

  async #discardReceived(): Promise<void> {
    const writer = this.#receiving;
    this.#receiving = null;
    await writer?.discard();
  }
}

export function iterableOf(records: unknown): Iterable<unknown> | AsyncIterable<unknown> {
  if (records === undefined) throw new TypeError("snapshot returned undefined; return the state's records, or []");
  if (typeof records !== "object" || records === null || types.isUint8Array(records)) return [records];
  return Symbol.iterator in records || Symbol.asyncIterator in records ? (records as Iterable<unknown>) : [records];
}

function now(): number {
  return performance.now();
}
