/** The replicated state machine: integer registers, and padding that makes a snapshot transfer last. */
import { createHash } from "node:crypto";
import { createPadding } from "../../raft-node/padding.ts";
import type { Input } from "./history.ts";

const PADDING_RECORD_BYTES = 50_000;

export type Command = Input | { readonly kind: "pad"; readonly bytes: number };
type SnapshotRecord = Uint8Array | { readonly values: [string, number][]; readonly commands: number };

export class Machine {
  #values = new Map<string, number>();
  #padding: Uint8Array[] = [];
  /** Reveals a command that one node skipped or repeated, even if a later one overwrote its value. */
  #commands = 0;

  get(key: string): number {
    return this.#values.get(key) ?? 0;
  }

  apply(command: Command): number {
    this.#commands++;
    if (command.kind === "pad") {
      const pad = createPadding(0);
      this.#padding = Array.from({ length: command.bytes / PADDING_RECORD_BYTES }, () => pad(PADDING_RECORD_BYTES));
      return 0;
    }
    const before = this.get(command.key);
    if (command.kind === "increment") this.#values.set(command.key, before + 1);
    else if (command.kind === "put" || (command.kind === "compareAndSet" && command.expected === before)) {
      this.#values.set(command.key, command.value);
    }
    return before;
  }

  snapshot(): () => SnapshotRecord[] {
    const records = [...this.#padding, { values: [...this.#values], commands: this.#commands }];
    return () => records;
  }

  async restore(records: AsyncIterable<SnapshotRecord>): Promise<void> {
    this.#values = new Map();
    this.#padding = [];
    this.#commands = 0;
    for await (const record of records) {
      if (record instanceof Uint8Array) this.#padding.push(Buffer.from(record));
      else {
        this.#values = new Map(record.values);
        this.#commands = record.commands;
      }
    }
  }

  /** Returns a text that is equal on two nodes if their states are. */
  digest(): string {
    const hash = createHash("sha256").update(JSON.stringify([...this.#values]));
    for (const record of this.#padding) hash.update(record);
    return `${this.#commands} commands, SHA-256 ${hash.digest("hex").slice(0, 16)}`;
  }
}
