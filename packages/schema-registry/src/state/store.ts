/**
 * Keeps a state in step with the log, and writes to the log. A write is decided on the state at one position and is
 * appended only if the log still ends there, so no two registries can act on the same state.
 */
import { RegistryError } from "../errors.ts";
import type { LogPage, LogPosition, LogRecord, SchemaLog, WriteOutcome } from "../ports.ts";
import { findLackOfSpace, findOtherContext, findUnknownId } from "./blockers.ts";
import { RecordedIds } from "./recorded-ids.ts";
import { textOf } from "./records.ts";
import { RegistryState } from "./registry-state.ts";

/** How long a write may wait for its turn and retry after conflicts. */
const WRITE_TIMEOUT_MS = 15_000;
/** How often one append is sent while its outcome is unknown. */
const APPEND_ATTEMPTS = 3;
const TOMBSTONES_PER_WRITE = 500;
/** Other writes queue behind missing tombstones, so conflicts end an attempt early, and attempts are rare. */
const TOMBSTONES_TIMEOUT_MS = 1000;
const TOMBSTONES_BACKOFF_MS = 30_000;
const RETRY_BACKOFF_MS = 20;
/** For how long {@link Store.refresh} relies on the last catch-up, and how long it waits for the next. */
const REFRESH_MS = 1000;

/** The records that a request writes, which may be none, and its response. */
export interface Decision<T> {
  readonly records: readonly LogRecord[];
  readonly result: T;
  /** Set for the writes that lead to a permanent deletion, which frees space. */
  readonly isAllowedWhenFull?: boolean;
}

/** Called before records are appended. Returns the function that receives the outcome. */
export type OnAppend = (records: readonly LogRecord[]) => (outcome: WriteOutcome) => void;

/** The store as one request sees it. It has no way to write without reporting the write. */
export interface RequestStore extends Pick<Store, "state" | "catchUp" | "refresh"> {
  write<T>(decide: (state: RegistryState) => Decision<T>): Promise<T>;
}

export class Store {
  readonly #log: SchemaLog;
  readonly #onError: (error: Error) => void;
  readonly #ids: RecordedIds;
  readonly #storedBytesMax: number;
  readonly #otherContextsRemedy: string | undefined;
  #state: RegistryState;
  #position: LogPosition | undefined;
  /** When the last successful catch-up began. */
  #caughtUpAt = Number.NEGATIVE_INFINITY;
  #lastCatchUp: Promise<unknown> = Promise.resolve();
  /** The catch-up that has not begun yet, which callers can therefore still share. */
  #nextCatchUp: Promise<void> | undefined;
  #lastWrite: Promise<unknown> = Promise.resolve();
  #deletions: Promise<void> | undefined;
  #deletionsRetryAt = 0;
  #refresh: Promise<void> | undefined;
  /** How often the state was replaced while it had an id that was not recorded. */
  #losses = 0;
  #isReadOnly = false;
  #isClosed = false;

  constructor(log: SchemaLog, onError: (error: Error) => void, storedBytesMax: number, otherContextsRemedy?: string) {
    this.#otherContextsRemedy = otherContextsRemedy;
    this.#storedBytesMax = storedBytesMax;
    this.#log = log;
    this.#onError = onError;
    this.#ids = new RecordedIds(log);
    this.#state = new RegistryState(onError);
  }

  get state(): RegistryState {
    return this.#state;
  }

  get recordsIds(): boolean {
    return this.#ids.isSupported;
  }

  /** Why new schemas are rejected until an operator acts, as far as the log has been read. */
  get blocker(): RegistryError | null {
    return this.#otherContext() ?? findUnknownId(this.#state) ?? findLackOfSpace(this.#state, this.#storedBytesMax);
  }

  /** Returns the state, unless clients must not be served from it. */
  servedState(): RegistryState {
    const blocker = this.#otherContext();
    if (blocker !== null) throw blocker;
    return this.#state;
  }

  forRequest(onAppend: OnAppend | undefined): RequestStore {
    return new ReportingStore(this, onAppend);
  }

  /** Catches up unless that was just done. Keeps the current state if the log is unavailable or slow. */
  refresh(): Promise<void> | undefined {
    this.#requireOpen();
    if (performance.now() - this.#caughtUpAt < REFRESH_MS) return;
    this.#refresh ??= new Promise((resolve) => {
      const timer = setTimeout(resolve, REFRESH_MS);
      void this.catchUp()
        .catch(this.#onError)
        .finally(() => {
          clearTimeout(timer);
          this.#refresh = undefined;
          resolve();
        });
    });
    return this.#refresh;
  }

  /** Holds back a response until no loss of the log can make the registry issue one of its ids again. */
  async withIdsRecorded<T>(respond: () => Promise<T>): Promise<T> {
    const losses = this.#losses;
    const response = await respond();
    if ((await this.#recordIds()) && this.#losses === losses) return response;
    throw new RegistryError("storeFailed", "The schema log lost records during the request; retry the request");
  }

  /** Resolves once the state includes every write that was acknowledged before this call. */
  catchUp(): Promise<void> {
    if (this.#nextCatchUp) return this.#nextCatchUp;
    const next = this.#lastCatchUp.then(async () => {
      this.#nextCatchUp = undefined;
      const startedAt = performance.now();
      if (!(await this.#advance())) await this.#rebuild();
      this.#caughtUpAt = startedAt;
      this.#recordIds().catch(this.#onError);
      void this.completeDeletions();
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
  write<T>(
    decide: (state: RegistryState) => Decision<T>,
    onAppend?: OnAppend,
    timeoutMs: number = WRITE_TIMEOUT_MS,
  ): Promise<T> {
    const deadline = performance.now() + timeoutMs;
    const write = this.#lastWrite.then(() => this.#write(decide, deadline, onAppend));
    // Queued decisions without records would otherwise all run in one event loop turn, and delay lookups.
    this.#lastWrite = Promise.allSettled([write]).then(() => new Promise((resolve) => setImmediate(resolve)));
    return write;
  }

  /** Writes the tombstones that another registry's deletions lack, if there are any. Reports a failure to `onError`. */
  completeDeletions(): Promise<void> | undefined {
    if (this.#isReadOnly) return;
    if (performance.now() < this.#deletionsRetryAt || this.#state.missingTombstones(1).length === 0) return;
    this.#deletions ??= this.#writeTombstones()
      .catch((cause: unknown) => {
        this.#deletionsRetryAt = performance.now() + TOMBSTONES_BACKOFF_MS;
        this.#onError(logFailure("Cannot write the tombstones that another registry's deletions lack", cause));
      })
      .finally(() => {
        this.#deletions = undefined;
      });
    return this.#deletions;
  }

  close(): void {
    this.#isClosed = true;
  }

  async #write<T>(decide: (state: RegistryState) => Decision<T>, deadline: number, onAppend?: OnAppend): Promise<T> {
    while (performance.now() < deadline) {
      const position = this.#position!;
      const { records, result, isAllowedWhenFull } = decide(this.#state);
      if (records.length === 0) return result;
      if (!isAllowedWhenFull && records.some(({ value }) => value !== null)) this.#requireSpace();
      const written = this.#state.preserveMaxId(records);
      const report = onAppend?.(records);
      let outcome: WriteOutcome = "unknown";
      try {
        outcome = (await this.#append(written, position)) ? "stored" : "notStored";
      } catch (error) {
        if (hasCode((error as Error).cause, "readOnly")) outcome = "notStored";
        throw error;
      } finally {
        report?.(outcome);
      }
      if (outcome === "stored" && (await this.#readBack(written, position))) return result;
      await this.catchUp();
      // The conflicting records are not committed yet.
      if (this.#position!.offset === position.offset) await backOff();
    }
    throw new RegistryError("timedOut", "The write timed out while waiting for other writes; retry the request");
  }

  async #writeTombstones(): Promise<void> {
    const decide = (state: RegistryState): Decision<number> => {
      const records = state.missingTombstones(TOMBSTONES_PER_WRITE);
      return { records, result: records.length };
    };
    for (;;) {
      const count = await this.write(decide, undefined, TOMBSTONES_TIMEOUT_MS);
      if (count === 0) return;
      this.#onError(new Error(`wrote ${count} tombstones that another registry's deletions lacked`));
    }
  }

  #otherContext(): RegistryError | null {
    return this.#otherContextsRemedy === undefined ? null : findOtherContext(this.#state, this.#otherContextsRemedy);
  }

  #requireSpace(): void {
    const blocker = findLackOfSpace(this.#state, this.#storedBytesMax);
    if (blocker !== null) throw blocker;
  }

  /** Applies committed records. Resolves to false if the log has lost them since. */
  async #readBack(records: readonly LogRecord[], position: LogPosition): Promise<boolean> {
    try {
      await this.catchUp();
      if (this.#position!.logId === position.logId) return true;
      return storedAt(await this.#read(position.offset), position, records).every(Boolean);
    } catch (error) {
      this.#caughtUpAt = Number.NEGATIVE_INFINITY;
      // The write is committed, but an id that has not been read cannot be recorded.
      if (this.#ids.isSupported) throw logFailure("The write may or may not have been stored", error);
      this.#onError(error as Error);
      return true;
    }
  }

  #recordIds(): Promise<boolean> {
    return this.#ids.record(this.#state.maxId, this.#position!.logId).catch((cause: unknown) => {
      throw logFailure("The schema log is unavailable", cause);
    });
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
        // Serializers retry after status 500, but not after that of the read-only mode.
        if (!failure && hasCode(cause, "readOnly")) {
          throw new RegistryError("notPermitted", `The write was rejected: ${cause.message}`, { cause });
        }
        failure = { cause };
      }
      const page = await this.#read(position.offset);
      if (page.logId !== position.logId) return false;
      const found = storedAt(page, position, records);
      if (found.includes(false)) return false;
      if (found.every(Boolean)) return true;
      // A later rejection says nothing about the first attempt.
      if (attempt === 0 && hasCode(failure.cause, "invalidTopic", "tooLarge"))
        throw logFailure("The write was rejected", failure.cause);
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
    this.#follow(pages.at(-1)!);
    return true;
  }

  async #rebuild(): Promise<void> {
    const state = new RegistryState(this.#onError);
    let page = await this.#read(0);
    const { logId } = page;
    while (page.logId === logId) {
      for (const record of page.records) state.apply(record);
      if (page.nextOffset >= page.endOffset) {
        if (logId !== this.#position?.logId && this.#ids.lacks(this.#state.maxId)) this.#losses++;
        // If the log records no ids, this is all that remains of those that it has lost.
        state.maxId = Math.max(state.maxId, this.#state.maxId);
        this.#state = state;
        return this.#follow(page);
      }
      page = await this.#read(page.nextOffset);
    }
    await this.#rebuild();
  }

  /** @param page The last page that the state includes. */
  #follow(page: LogPage): void {
    this.#position = { logId: page.logId, offset: page.nextOffset };
    this.#state.maxId = Math.max(this.#state.maxId, page.highestId ?? 0);
    this.#isReadOnly = page.isReadOnly === true;
    this.#ids.observe(page);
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
    return this.#store.servedState();
  }

  catchUp(): Promise<void> {
    return this.#store.catchUp();
  }

  refresh(): Promise<void> | undefined {
    return this.#store.refresh();
  }

  write<T>(decide: (state: RegistryState) => Decision<T>): Promise<T> {
    return this.#store.write(() => decide(this.state), this.#onAppend);
  }
}

function hasCode(error: unknown, ...codes: readonly unknown[]): error is Error {
  return error instanceof Error && "code" in error && codes.includes(error.code);
}

/** Includes the log's reason, which may be a misconfigured topic that no retry can fix. */
function logFailure(what: string, cause: unknown): RegistryError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new RegistryError("storeFailed", `${what}: ${reason}`, { cause });
}

/** Returns for each record whether the page has it at its offset, or undefined if the page lacks that offset. */
function storedAt(page: LogPage, position: LogPosition, records: readonly LogRecord[]): (boolean | undefined)[] {
  const byOffset = new Map(page.records.map((stored) => [stored.offset, stored]));
  return records.map(({ key, value }, index) => {
    const stored = byOffset.get(position.offset + index);
    return stored && textOf(stored.key) === textOf(key) && textOf(stored.value) === textOf(value);
  });
}

function backOff(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, RETRY_BACKOFF_MS));
}
