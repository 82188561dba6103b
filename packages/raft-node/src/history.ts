import { decodeBatch } from "./batch.ts";
import { RaftNodeError } from "./errors.ts";
import { decodeValue } from "./values.ts";

const MIB = 1024 * 1024;
/** Memory of the applied commands that are always kept. */
const BYTES_MIN = 16 * MIB;
/** Memory of the applied commands that are kept for an iteration that still needs them. */
const BYTES_MAX = 128 * MIB;
/** Approximate memory of an entry without its data. */
const OVERHEAD_BYTES = 300;

/** A command that `follow` yields. */
// biome-ignore lint/suspicious/noExplicitAny: an untyped state machine takes any command
export interface AppliedCommand<Command = any> {
  /** The `index` that `apply` received. */
  readonly index: number;
  readonly command: Command;
}

/** A log entry whose commands have been applied. */
export interface AppliedEntry {
  readonly data: Uint8Array;
  /** The index of the last command before this entry, and of the last one after it. */
  readonly before: number;
  readonly last: number;
  /** The commands without an effect, by position. A rejected one has an index, and a repeated one has none. */
  readonly omitted: ReadonlyMap<number, "rejected" | "repeated"> | null;
}

interface Link {
  readonly entry: AppliedEntry;
  next: Link | null;
}

/** The commands that this process has recently applied, and the iterations over them. */
export class History {
  /** Every command after this index is kept. */
  #floor = 0;
  #first: Link | null = null;
  #last: Link | null = null;
  #bytes = 0;
  readonly #cursors = new Set<{ index: number }>();
  readonly #waiting = new Set<() => void>();
  /** Null ends the iterations without an error. */
  #end: RaftNodeError | null | undefined;

  add(entry: AppliedEntry): void {
    const link = { entry, next: null };
    if (this.#last === null) this.#first = link;
    else this.#last.next = link;
    this.#last = link;
    this.#bytes += entry.data.length + OVERHEAD_BYTES;
    while (this.#bytes > BYTES_MAX || (this.#bytes > BYTES_MIN && !this.#isNeeded(this.#first!))) this.#dropFirst();
    this.#wake();
  }

  /** Forgets everything, because the state has reached an index without applying the commands up to it. */
  skipTo(index: number): void {
    while (this.#first !== null) this.#dropFirst();
    this.#floor = index;
    this.#wake();
  }

  /** Ends all iterations with an error or without one. With undefined, new ones are possible again. */
  setEnd(end: RaftNodeError | null | undefined): void {
    this.#end = end;
    this.#wake();
  }

  async *follow(after: number, signal: AbortSignal | undefined): AsyncGenerator<AppliedCommand, void> {
    const cursor = { index: after };
    const wake = (): void => this.#wake();
    this.#cursors.add(cursor);
    signal?.addEventListener("abort", wake);
    try {
      for (let link: Link | null = null; this.#mayContinue(cursor.index, signal);) {
        const next = this.#linkAfter(cursor.index, link);
        if (next === null) {
          link = this.#last;
          await new Promise<void>((resolve) => this.#waiting.add(resolve));
          continue;
        }
        link = next;
        for (const applied of commandsOf(link.entry, cursor.index)) {
          if (!this.#mayContinue(cursor.index, signal)) return;
          cursor.index = applied.index;
          yield applied;
        }
        cursor.index = link.entry.last;
      }
    } finally {
      this.#cursors.delete(cursor);
      signal?.removeEventListener("abort", wake);
    }
  }

  /** Returns the first entry with a command after an index. It follows `passed`, which may have been dropped. */
  #linkAfter(index: number, passed: Link | null): Link | null {
    let link = passed?.next ?? (passed === this.#last ? null : this.#first);
    while (link !== null && link.entry.last <= index) link = link.next;
    return link;
  }

  #mayContinue(index: number, signal: AbortSignal | undefined): boolean {
    if (signal?.aborted) throw new RaftNodeError("aborted", "the call was aborted", { cause: signal.reason });
    if (this.#end === null) return false;
    if (this.#end !== undefined) throw this.#end;
    if (index >= this.#floor) return true;
    const problem = `this node has only the commands after index ${this.#floor}, not those after ${index}`;
    throw new RaftNodeError("compacted", `${problem}; read the state with its index, and follow from there`);
  }

  #isNeeded({ entry }: Link): boolean {
    for (const { index } of this.#cursors) if (index >= this.#floor && index < entry.last) return true;
    return false;
  }

  #dropFirst(): void {
    const link = this.#first!;
    this.#first = link.next;
    // A stalled iteration must not keep the later entries alive.
    link.next = null;
    if (this.#first === null) this.#last = null;
    this.#bytes -= link.entry.data.length + OVERHEAD_BYTES;
    this.#floor = Math.max(this.#floor, link.entry.last);
  }

  #wake(): void {
    if (this.#waiting.size === 0) return;
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}

function* commandsOf({ data, before, omitted }: AppliedEntry, after: number): Generator<AppliedCommand> {
  let index = before;
  for (const [position, { command }] of decodeBatch(data).commands.entries()) {
    const omission = omitted?.get(position);
    if (omission !== "repeated") index++;
    if (omission === undefined && index > after) yield { index, command: decodeValue(command) };
  }
}
