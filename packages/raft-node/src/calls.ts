import { checkKeys, positive } from "./checks.ts";
import { type Outcome, RaftNodeError, type RaftNodeErrorCode } from "./errors.ts";

/** Limits how long a call waits. A call that gives up may still take effect; see `RaftNodeError.outcome`. */
export interface CallOptions {
  /** Ends the call when it is aborted. With a signal, the node's default timeout does not apply. */
  readonly signal?: AbortSignal | undefined;
  /** How long the call waits, or `Infinity`. Default: the node's `timeoutMs`. */
  readonly timeoutMs?: number | undefined;
}

/** A pending call of the application. It settles once, and ignores later results. */
export class Call<Result = unknown> {
  readonly #result = Promise.withResolvers<Result>();
  readonly promise: Promise<Result> = this.#result.promise;
  isSettled = false;
  /** What to report if the call gives up now. */
  outcome: Outcome;
  /** What to report if the call turns out to have had no effect. An earlier attempt may have had one. */
  readonly initialOutcome: Outcome;
  /** What the call is waiting for, if it knows better than the node. */
  waitingFor: string | null = null;
  /** What the caller has to do if the call times out or is aborted. */
  advice: string | null = null;
  deadlineMs = Number.POSITIVE_INFINITY;
  signal: AbortSignal | undefined;
  readonly #onSettled: (call: Call<never>) => void;

  constructor(onSettled: (call: Call<never>) => void, outcome: Outcome = "notApplied") {
    this.outcome = outcome;
    this.initialOutcome = outcome;
    this.#onSettled = onSettled;
  }

  resolve(result: Result): void {
    if (this.#settle()) this.#result.resolve(result);
  }

  reject(error: unknown): void {
    if (this.#settle()) this.#result.reject(error);
  }

  /** Rejects with the current outcome. */
  fail(code: RaftNodeErrorCode, message: string, cause?: unknown): void {
    const suffix = this.outcome === "unknown" ? "; it may still take effect" : "";
    const advice = this.advice !== null && (code === "timeout" || code === "aborted") ? `. ${this.advice}` : "";
    this.reject(new RaftNodeError(code, message + suffix + advice, { outcome: this.outcome, cause }));
  }

  #settle(): boolean {
    if (this.isSettled) return false;
    this.isSettled = true;
    this.#onSettled(this as unknown as Call<never>);
    return true;
  }
}

/** Maximum number of pending calls on one node. */
const CALLS_MAX = 250_000;

/** The pending calls of a node. They share one timer, and one listener per signal. */
export class Calls {
  readonly timeoutMs: number;
  #divergence: string | null = null;
  readonly #pending = new Set<Call<never>>();
  readonly #bySignal = new Map<AbortSignal, { readonly calls: Set<Call<never>>; readonly listener: () => void }>();
  readonly #onSettled = (call: Call<never>): void => this.#remove(call);
  #closedBy: { readonly message: string; readonly cause: unknown } | null = null;

  constructor(timeoutMs: number) {
    this.timeoutMs = timeoutMs;
  }

  get size(): number {
    return this.#pending.size;
  }

  /**
   * Starts a call. It is already settled if the node is closed or overloaded, or the signal is aborted.
   *
   * @param method The method's option besides those of {@link CallOptions}, and the call's initial outcome.
   * @throws TypeError or RangeError if the options are invalid.
   */
  begin<Result>(options: CallOptions | undefined, method?: { ownKey: string; outcome?: Outcome }): Call<Result> {
    if (options !== undefined) checkCallOptions(options, method === undefined ? [] : [method.ownKey]);
    const signal = options?.signal;
    const call = new Call<Result>(this.#onSettled, method?.outcome);
    if (this.#closedBy !== null) call.fail("closed", this.#closedBy.message, this.#closedBy.cause);
    else if (this.#divergence !== null) call.fail("diverged", this.#divergence);
    else if (signal?.aborted) abort(call, signal);
    else if (this.#pending.size >= CALLS_MAX) call.fail("overloaded", `${CALLS_MAX} calls are pending; retry later`);
    if (call.isSettled) return call;
    const timeoutMs = options?.timeoutMs ?? (signal === undefined ? this.timeoutMs : Number.POSITIVE_INFINITY);
    call.deadlineMs = performance.now() + timeoutMs;
    this.#pending.add(call as unknown as Call<never>);
    if (signal !== undefined) this.#listen(call as unknown as Call<never>, signal);
    return call;
  }

  /** Starts a step of another call. It has no timeout of its own, and resolves to `ifAbandoned` when that call ends. */
  beginStep<Result>(parent: Pick<Call, "promise">, ifAbandoned: Result): Call<Result> {
    const step = this.begin<Result>({ timeoutMs: Number.POSITIVE_INFINITY });
    const abandon = (): void => step.resolve(ifAbandoned);
    parent.promise.then(abandon, abandon);
    return step;
  }

  /** Fails the calls whose time is up. */
  expire(explain: () => string): void {
    const nowMs = performance.now();
    let reason: string | undefined;
    for (const call of this.#pending) {
      if (call.deadlineMs > nowMs) continue;
      reason ??= explain();
      call.fail("timeout", `timed out: ${call.waitingFor ?? reason}`);
    }
  }

  /** Rejects pending and new calls with `diverged` and this message. Null accepts new calls again. */
  setDivergence(problem: string | null): void {
    this.#divergence = problem;
    if (problem !== null) for (const call of this.#pending) call.fail("diverged", problem);
  }

  /** Rejects later calls. */
  close(message: string, cause?: unknown): void {
    this.#closedBy ??= { message, cause };
  }

  /** Fails the pending calls, after {@link close}. */
  failAll(): void {
    for (const call of this.#pending) call.fail("closed", this.#closedBy!.message, this.#closedBy!.cause);
  }

  #listen(call: Call<never>, signal: AbortSignal): void {
    call.signal = signal;
    const known = this.#bySignal.get(signal);
    if (known !== undefined) return void known.calls.add(call);
    const calls = new Set([call]);
    const listener = (): void => {
      for (const each of calls) abort(each, signal);
    };
    this.#bySignal.set(signal, { calls, listener });
    signal.addEventListener("abort", listener);
  }

  #remove(call: Call<never>): void {
    this.#pending.delete(call);
    if (call.signal === undefined) return;
    const { calls, listener } = this.#bySignal.get(call.signal)!;
    calls.delete(call);
    if (calls.size > 0) return;
    call.signal.removeEventListener("abort", listener);
    this.#bySignal.delete(call.signal);
  }
}

function abort(call: Pick<Call, "fail">, signal: AbortSignal): void {
  call.fail("aborted", "the call was aborted", signal.reason);
}

/** @throws TypeError or RangeError */
export function checkCallOptions(options: CallOptions, ownKeys: readonly string[]): void {
  if (isSignal(options)) throw new TypeError("pass the signal as an option: { signal }");
  checkKeys(options, "the options", ["signal", "timeoutMs", ...ownKeys]);
  if (options.signal !== undefined && !isSignal(options.signal)) throw new TypeError("signal must be an AbortSignal");
  if (options.timeoutMs !== undefined) positive(options.timeoutMs, "timeoutMs");
}

function isSignal(value: unknown): boolean {
  return typeof (value as AbortSignal | null)?.addEventListener === "function";
}
