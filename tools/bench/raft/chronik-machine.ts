/** The key-value state machine of the benchmark. `hashicorp/machine.go` is the same in Go. */
import { createPadding } from "../../raft-node/padding.ts";
import type { Application } from "./chronik-application.ts";
import { KEY_BYTES, RECORD_BYTES, type RecordRange } from "./protocol.ts";

/** A write is a key followed by its value, and so is a record of a snapshot. */
type Command = Uint8Array | RecordRange;

export function openMap(): Application {
  const machine = new Machine();
  return {
    machine,
    writeCommand: (record) => record,
    fillCommand: (range) => range,
    get: (key) => machine.records.get(key),
    counts: () => ({ records: machine.records.size, restores: machine.restores }),
    close() {},
  };
}

class Machine {
  readonly records = new Map<string, Uint8Array>();
  restores = 0;

  apply(command: Command): void {
    if (command instanceof Uint8Array) return this.#put(Buffer.from(command));
    const pad = createPadding(command.first);
    for (let number = command.first; number < command.first + command.count; number++) {
      const record = pad(RECORD_BYTES);
      const key = `f${number.toString(16).padStart(KEY_BYTES - 1, "0")}`;
      record.write(key, "latin1");
      this.records.set(key, record);
    }
  }

  /** Allocates nothing per record, like the Go machine, so that the growth of memory is the library's. */
  snapshot(): () => Uint8Array[] {
    const captured = [...this.records.values()];
    return () => captured;
  }

  /** Keeps the buffers that it is given, as the Go machine keeps those into which it reads. */
  async restore(records: AsyncIterable<Buffer>): Promise<void> {
    this.records.clear();
    for await (const record of records) this.#put(record);
    this.restores++;
  }

  #put(record: Buffer): void {
    this.records.set(record.toString("latin1", 0, KEY_BYTES), record);
  }
}
