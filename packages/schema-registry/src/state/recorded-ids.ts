import type { LogPage, SchemaLog } from "../ports.ts";

/** The highest id that the log has recorded outside its records, where it survives their loss. */
export class RecordedIds {
  readonly #log: SchemaLog;
  /** Undefined if the log records no ids. */
  #highest: number | undefined;
  #pending: { readonly id: number; readonly logId: string; readonly done: Promise<boolean> } | undefined;

  constructor(log: SchemaLog) {
    this.#log = log;
  }

  get isSupported(): boolean {
    return this.#highest !== undefined;
  }

  /** Takes note of a page of the log that the state follows. */
  observe({ highestId }: LogPage): void {
    if (highestId !== undefined) this.#highest = Math.max(this.#highest ?? 0, highestId);
  }

  lacks(id: number): boolean {
    return id > (this.#highest ?? id);
  }

  /** Resolves to true once `id` is recorded, and to false if the log that holds it has been replaced. */
  async record(id: number, logId: string): Promise<boolean> {
    if (!this.lacks(id)) return true;
    if (this.#pending?.id !== id || this.#pending.logId !== logId) {
      this.#pending = { id, logId, done: this.#log.recordHighestId!(id, logId) };
    }
    const pending = this.#pending;
    try {
      const isRecorded = await pending.done;
      if (isRecorded) this.#highest = Math.max(this.#highest!, id);
      return isRecorded;
    } finally {
      if (this.#pending === pending) this.#pending = undefined;
    }
  }
}
