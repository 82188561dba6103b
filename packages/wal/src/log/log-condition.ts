import { CorruptionError, WalError } from "../errors.ts";
import type { LogFault, LogState } from "./types.ts";

/** Tracks whether a log is usable. A fault is remembered after the log is closed, for the shutdown checkpoint. */
export class LogCondition {
  readonly #name: string;
  #health: Exclude<LogState, "closed"> = "online";
  #closed = false;
  #fault: WalError | null = null;

  /** @param fault The error found during recovery, if any. */
  constructor({ topic, partition }: { readonly topic: string; readonly partition: number }, fault: WalError | null) {
    this.#name = `${topic}-${partition}`;
    if (fault) this.fail(fault);
  }

  get state(): LogState {
    return this.#closed ? "closed" : this.#health;
  }

  /** Whether memory and disk may disagree, so that neither can be trusted. */
  get offline(): boolean {
    return this.#health === "offline";
  }

  get fault(): WalError | null {
    return this.#fault;
  }

  /** The known corruption and its location, or null. */
  get corruption(): LogFault | null {
    const fault = this.#fault;
    if (!(fault instanceof CorruptionError)) return null;
    const { file, position, reason } = fault;
    return { place: { file, position }, reason };
  }

  requireOnline(): void {
    if (this.state === "online") return;
    throw this.#fault ?? this.#closedError();
  }

  requireNotClosed(): void {
    if (this.#closed) throw this.#closedError();
  }

  /** Clears the fault, for a log that starts over. */
  reset(): void {
    this.#health = "online";
    this.#fault = null;
  }

  close(): void {
    this.#closed = true;
  }

  /** Records an error. Returns false if an equal or worse fault is already recorded. */
  fail(error: WalError): boolean {
    const known = this.#health === "quarantined" && error instanceof CorruptionError;
    if (known || this.offline) return false;
    this.#fault = error;
    this.#health = error instanceof CorruptionError ? "quarantined" : "offline";
    return true;
  }

  #closedError(): WalError {
    return new WalError("closed", `the log of ${this.#name} is closed`);
  }
}
