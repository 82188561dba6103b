/**
 * Keeps a state in step with the log, and writes to the log. A write is decided on the state at one position and is
 * appended only if the log still ends there, so no two registries can act on the same state.
 */
import { RegistryError } from "../errors.ts";
import type { LogPage, LogPosition, LogRecord, SchemaLog, StoredRecord, WriteOutcome } from "../ports.ts";
import { textOf } from "./records.ts";
import { RegistryState } from "./registry-state.ts";

/** How long a write may wait for its turn and retry after conflicts. */
const WRITE_TIMEOUT_MS = 15_000;
/** How often one append is sent while its outcome is unknown. */
const APPEND_ATTEMPTS = 3;
const RETRY_BACKOFF_MS = 20;

/** The records that a request writes, which may be none, and its response. */
export interface Decision<T> {
  readonly records: readonly LogRecord[];
  readonly result: T;
}

/** Called before records are appended. Returns the function that receives the outcome. */
export type OnAppend = (records: readonly LogRecord[]) => (outcome: WriteOutcome) => void;

/** The store as one request sees it. It has no way to write without reporting the write. */
export interface RequestStore extends Pick<Store, "state" | "catchUp" | "isFresherThan"> {
  write<T>(decide: (state: RegistryState) => Decision<T>): Promise<T>;
}

export class Store {
  readonly #log: SchemaLog;
  readonly #onError: (error: Error) => void;
  #state: RegistryState;
  #position: LogPosition | undefined;
  /** When the last successful catch-up began. */
  #caughtUpAt = Number.NEGATIVE_INFINITY;
  #lastCatchUp: Promise<unknown> = Promise.resolve();
  /** The catch-up that has not begun yet, which callers can therefore still share. */
  #nextCatchUp: Promise<void> | undefined;
  #lastWrite: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(log: SchemaLog, onError: (error: Error) => void) {
    this.#log = log;
    this.#onError = onError;
    this.#state = new RegistryState(onError);
  }

  get state(): RegistryState {
    return this.#state;
  }

  forRequest(onAppend: OnAppend | undefined): RequestStore {
    return new ReportingStore(this, onAppend);
  }

  /** Returns true if the state includes every write that was acknowledged more than `ms` ago. */
  isFresherThan(ms: number): boolean {
    return !this.#isClosed && performance.now() - this.#caughtUpAt < ms;
  }

  /** Resolves once the state includes every write that was acknowledged before this call. */
  catchUp(): Promise<void> {
    if (this.#nextCatchUp) return this.#nextCatchUp;
    const next = this.#lastCatchUp.then(async () => {
      this.#nextCatchUp = undefined;
      const startedAt = performance.now();
      if (!(await this.#advance())) await this.#rebuild();
      this.#caughtUpAt = startedAt;
    });
    this.#nextCatchUp = next;
    this.#lastCatchUp = Promise.allSettled([next]);
    return next;
  }

  /**
   * Runs `decide` and commits its records, one write at a time. The caller must have caught up since its request
   * arrived, because a decision without records is not checked against the log.
   *
   * @param decide Runs again after each conflict.
   */
  write<T>(decide: (state: RegistryState) => Decision<T>, onAppend?: OnAppend): Promise<T> {
    const deadline = performance.now() + WRITE_TIMEOUT_MS;
    const write = this.#lastWrite.then(() => this.#write(decide, deadline, onAppend));
    this.#lastWrite = Promise.allSettled([write]);
    return write;
  }

  close(): void {
    this.#isClosed = true;
  }

  async #write<T>(decide: (state: RegistryState) => Decision<T>, deadline: number, onAppend?: OnAppend): Promise<T> {
    while (performance.now() < deadline) {
      const position = this.#position!;
      const { records, result } = decide(this.#state);
      if (records.length === 0) return result;
      const report = onAppend?.(records);
      let outcome: WriteOutcome = "unknown";
      try {
        outcome = (await this.#append(this.#state.preserveMaxId(records), position)) ? "stored" : "notStored";
      } finally {
        report?.(outcome);
      }
      if (outcome === "stored") {
        // The write is committed even if it cannot be read back.
        await this.catchUp().catch((error: Error) => {
          this.#caughtUpAt = Number.NEGATIVE_INFINITY;
          this.#onError(error);
        });
        return result;
      }
      await this.catchUp();
      // The conflicting records are not committed yet.
      if (this.#position!.offset === position.offset) await backOff();
    }
    throw new RegistryError("timedOut", "The write timed out while waiting for other writes; retry the request");
  }

  /** Resolves to false only if the records were not written and never will be. */
  async #append(records: readonly LogRecord[], position: LogPosition): Promise<boolean> {
    let failure: ErrorOptions | undefined;
    for (let attempt = 0; attempt < APPEND_ATTEMPTS; attempt++) {
      if (failure) await backOff();
      this.#requireOpen();
      try {
        // Of several appends at one position, at most one succeeds.
        if (await this.#log.append(records, position)) return true;
        if (!failure) return false;
      } catch (cause) {
        failure = { cause };
      }
      const page = await this.#read(position.offset);
      if (page.logId !== position.logId) return false;
      const found = records.map((_, index) => page.records.find(({ offset }) => offset === position.offset + index));
      if (found.some((stored, index) => stored && !isSameRecord(stored, records[index]!))) return false;
      if (found.every((stored) => stored !== undefined)) return true;
    }
    throw logFailure("The write may or may not have been stored", failure?.cause);
  }

  /** Applies the new records in one step. Resolves to false if the state must be rebuilt instead. */
  async #advance(): Promise<boolean> {
    if (this.#position === undefined) return false;
    const { logId } = this.#position;
    const pages: LogPage[] = [];
    let { offset } = this.#position;
    do {
      const page = await this.#read(offset);
      if (page.logId !== logId || page.endOffset < offset) return false;
      // Compaction has overtaken this reader, and may have removed tombstones that it has not seen.
      if (page.records.length !== page.nextOffset - offset) return false;
      pages.push(page);
      offset = page.nextOffset;
    } while (offset < pages.at(-1)!.endOffset);
    for (const page of pages) for (const record of page.records) this.#state.apply(record);
    this.#position = { logId, offset };
    return true;
  }

  async #rebuild(): Promise<void> {
    const state = new RegistryState(this.#onError);
    let page = await this.#read(0);
    const { logId } = page;
    while (page.logId === logId) {
      for (const record of page.records) state.apply(record);
      if (page.nextOffset >= page.endOffset) {
        this.#state = state;
        this.#position = { logId, offset: page.nextOffset };
        return;
      }
      page = await this.#read(page.nextOffset);
    }
    await this.#rebuild();
  }

  async #read(offset: number): Promise<LogPage> {
    this.#requireOpen();
    try {
      const page = await this.#log.read(offset);
      if (offset < page.endOffset && page.nextOffset <= offset) throw new Error(`no progress at offset ${offset}`);
      return page;
    } catch (cause) {
      throw logFailure("The schema log is unavailable", cause);
    }
  }

  #requireOpen(): void {
    if (this.#isClosed) throw new RegistryError("storeFailed", "The schema registry is shutting down");
  }
}

class ReportingStore implements RequestStore {
  readonly #store: Store;
  readonly #onAppend: OnAppend | undefined;

  constructor(store: Store, onAppend: OnAppend | undefined) {
    this.#store = store;
    this.#onAppend = onAppend;
  }

  get state(): RegistryState {
    return this.#store.state;
  }

  catchUp(): Promise<void> {
    return this.#store.catchUp();
  }

  isFresherThan(ms: number): boolean {
    return this.#store.isFresherThan(ms);
  }

  write<T>(decide: (state: RegistryState) => Decision<T>): Promise<T> {
    return this.#store.write(decide, this.#onAppend);
  }
}

/** Includes the log's reason, which may be a misconfigured topic that no retry can fix. */
function logFailure(what: string, cause: unknown): RegistryError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new RegistryError("storeFailed", `${what}: ${reason}`, { cause });
}

function isSameRecord(stored: StoredRecord, record: LogRecord): boolean {
  return textOf(stored.key) === textOf(record.key) && textOf(stored.value) === textOf(record.value);
}

function backOff(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, RETRY_BACKOFF_MS));
}
