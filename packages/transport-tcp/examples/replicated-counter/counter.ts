import { EventEmitter } from "node:events";
import type { Entry, StateMachine } from "@chronik/raft-core";

/** The command in a log entry. Each client numbers its increments 1, 2, 3 and sends one at a time. */
export interface Increment {
  readonly client: string;
  readonly sequence: number;
}

/** The replicated state. Emits `change` whenever it may have changed. */
export class Counter extends EventEmitter implements StateMachine {
  value = 0;
  /** The last increment of each client, and the value that it produced. */
  latest = new Map<string, { sequence: number; value: number }>();

  apply({ data }: Entry): void {
    const { client, sequence }: Increment = JSON.parse(new TextDecoder().decode(data));
    // A retry puts the same increment into the log again. Only the first copy counts.
    if (sequence <= this.sequenceOf(client)) return;
    this.latest.set(client, { sequence, value: ++this.value });
    this.emit("change");
  }

  snapshot(): Uint8Array {
    console.log(`took a snapshot at value ${this.value}`);
    return new TextEncoder().encode(JSON.stringify({ value: this.value, latest: [...this.latest] }));
  }

  restore(data: Uint8Array): void {
    const { value, latest } = JSON.parse(new TextDecoder().decode(data));
    this.value = value;
    this.latest = new Map(latest);
    console.log(`restored a snapshot at value ${this.value}`);
    this.emit("change");
  }

  sequenceOf(client: string): number {
    return this.latest.get(client)?.sequence ?? 0;
  }
}
