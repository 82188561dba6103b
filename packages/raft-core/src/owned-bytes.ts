import { isBytes } from "./arguments.ts";
import type { Entry } from "./entry.ts";
import type { Message } from "./message.ts";

/*
 * The log's bytes are sent to followers and applied again after a restart. If the application shared them, a caller
 * that reuses its buffer, or a state machine that modifies its command, would make the replicas diverge. The message
 * loop therefore copies bytes on their way in and out, unless the application has chosen `zeroCopy`.
 */

/** Copies bytes into an array of the same class. A Buffer's own `slice` would return a view. */
export function copyOf(bytes: Uint8Array): Uint8Array {
  return Uint8Array.prototype.slice.call(bytes);
}

/** Returns the message with copies of the bytes that the node may retain. Leaves a malformed one to the node. */
export function ownMessage(message: Message): Message {
  const own = (bytes: Uint8Array) => (isBytes(bytes) ? copyOf(bytes) : bytes);
  switch (message?.kind) {
    case "appendRequest":
      if (!Array.isArray(message.entries) || message.entries.length === 0) return message;
      return { ...message, entries: message.entries.map((entry) => entry && withData(entry, own(entry.data))) };
    case "proposeRequest":
      return Array.isArray(message.data) ? { ...message, data: message.data.map(own) } : message;
    case "installSnapshotRequest":
      return { ...message, configuration: own(message.configuration), data: own(message.data) };
    default:
      return message;
  }
}

/** Copies commands between the application and the log. */
export class OwnedBytes {
  /** The caller's array for each copy in the log. Applications recognize their own commands by its identity. */
  readonly #proposed = new WeakMap<Uint8Array, Uint8Array>();
  readonly #zeroCopy: boolean;

  constructor(zeroCopy = false) {
    this.#zeroCopy = zeroCopy;
  }

  /** Returns the log's copy of a proposed command. */
  take(command: Uint8Array): Uint8Array {
    if (this.#zeroCopy) return command;
    const copy = copyOf(command);
    this.#proposed.set(copy, command);
    return copy;
  }

  /** Returns an entry for the state machine, with the proposer's array if that is unchanged, and otherwise a copy. */
  lend(entry: Entry): Entry {
    if (this.#zeroCopy) return entry;
    const { data } = entry;
    const proposed = this.#proposed.get(data);
    if (proposed === undefined) return withData(entry, copyOf(data));
    this.#proposed.delete(data);
    return withData(entry, areEqual(proposed, data) ? proposed : copyOf(data));
  }
}

function withData({ index, term, kind }: Entry, data: Uint8Array): Entry {
  return { index, term, kind, data };
}

function areEqual(one: Uint8Array, other: Uint8Array): boolean {
  if (one.length !== other.length) return false;
  for (let at = 0; at < one.length; at++) if (one[at] !== other[at]) return false;
  return true;
}
