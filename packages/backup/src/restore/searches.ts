import type { Timers } from "@chronik/broker";
import type { TimerHandle } from "@chronik/wal";
import { type Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import { BackupError } from "../error.ts";
import { backupScope } from "../task-errors.ts";

/** A search decodes many restore points. */
const SEARCHES_MAX = 2;
/** How long a request waits for the result. It must be shorter than the client's request timeout. */
const WAIT_MS = 1000;
/** A search ends if its request has not been repeated for this long. */
const ABANDONED_MS = 10_000;

interface Search<Value> {
  readonly scope: Scope;
  outcome: { readonly result: Value | Error } | null;
  readonly waiters: Set<() => void>;
  expiry: TimerHandle | null;
}

/** Runs searches of the store that can outlast a request. The client repeats its request until there is a result. */
export class Searches<Value> {
  readonly #timers: Timers;
  readonly #searches = new Map<string, Search<Value>>();
  readonly #onBug: ((error: Error) => void) | undefined;

  constructor(timers: Timers, onBug?: (error: Error) => void) {
    this.#onBug = onBug;
    this.#timers = timers;
  }

  /**
   * Returns the result of the search with this key, and then forgets it. Runs `task` only if there is no such search.
   *
   * @throws BackupError with the code `IN_PROGRESS` if there is no result yet.
   */
  *result(key: string, task: Task<Value>): Task<Value> {
    if (!this.#searches.has(key) && this.#searches.size >= SEARCHES_MAX) {
      yield* sleep(WAIT_MS);
      throw new BackupError("IN_PROGRESS", "waiting for other restores to read their restore points");
    }
    const search = this.#searches.get(key) ?? this.#begin(key, task);
    search.expiry?.cancel();
    search.expiry = this.#timers.set(ABANDONED_MS, () => this.#end(key, search));
    if (search.outcome === null) yield* briefly(search.waiters);
    if (search.outcome === null) throw new BackupError("IN_PROGRESS", "reading the restore points");
    this.#end(key, search);
    const { result } = search.outcome;
    if (result instanceof Error) throw result;
    return result;
  }

  stop(): void {
    for (const [key, search] of this.#searches) this.#end(key, search);
  }

  #begin(key: string, task: Task<Value>): Search<Value> {
    const search: Search<Value> = {
      scope: backupScope(this.#timers, this.#onBug),
      outcome: null,
      waiters: new Set(),
      expiry: null,
    };
    this.#searches.set(key, search);
    search.scope.runCatching(task, (result) => {
      search.outcome = { result };
      for (const wake of search.waiters) wake();
    });
    return search;
  }

  #end(key: string, search: Search<Value>): void {
    search.scope.close();
    search.expiry?.cancel();
    if (this.#searches.get(key) === search) this.#searches.delete(key);
  }
}

/** Waits until it is woken, or for {@link WAIT_MS}. */
function briefly(waiters: Set<() => void>): Task {
  return wait((done, { timers }) => {
    const cancel = () => {
      timer.cancel();
      waiters.delete(wake);
    };
    const wake = () => {
      cancel();
      done();
    };
    const timer = timers.set(WAIT_MS, wake);
    waiters.add(wake);
    return cancel;
  });
}
