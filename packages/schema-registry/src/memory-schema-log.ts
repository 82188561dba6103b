import { randomUUID } from "node:crypto";
import type { LogPage, LogPosition, LogRecord, SchemaLog, StoredRecord } from "./ports.ts";

/** A log that lives as long as the process. Several registries may share it. */
export class MemorySchemaLog implements SchemaLog {
  readonly #logId = randomUUID();
  readonly #records: StoredRecord[] = [];

  /** @param records The initial contents, such as the records of another registry's `_schemas` topic. */
  constructor(records: readonly LogRecord[] = []) {
    this.#add(records);
  }

  async read(offset: number): Promise<LogPage> {
    const endOffset = this.#records.length;
    return { logId: this.#logId, records: this.#records.slice(offset), nextOffset: endOffset, endOffset };
  }

  async append(records: readonly LogRecord[], expected: LogPosition): Promise<boolean> {
    if (expected.logId !== this.#logId || expected.offset !== this.#records.length) return false;
    this.#add(records);
    return true;
  }

  #add(records: readonly LogRecord[]): void {
    for (const { key, value } of records) this.#records.push({ offset: this.#records.length, key, value });
  }
}
