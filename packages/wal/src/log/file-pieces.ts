import type { BufferOwner } from "../ports.ts";
import type { WriteBehind } from "./write-behind.ts";

/** Holds the file's bytes from `start` up to the start of the next piece. */
interface Piece {
  readonly start: number;
  /** The position in the file that corresponds to the first of the bytes. */
  readonly origin: number;
  readonly bytes: Uint8Array;
  /** Null for a page. */
  readonly borrower: BufferOwner | null;
}

/**
 * The bytes `[start, end)` of a file, in memory. Small appends are copied into pages, whose boundaries are multiples of
 * the page size in the file. Large appends stay in the buffers in which they arrived.
 */
export class FilePieces {
  readonly #budget: WriteBehind;
  readonly #pieces: Piece[] = [];
  #start = 0;
  #end = 0;

  constructor(budget: WriteBehind) {
    this.#budget = budget;
  }

  get start(): number {
    return this.#start;
  }

  get end(): number {
    return this.#end;
  }

  get isEmpty(): boolean {
    return this.#start === this.#end;
  }

  /** Whether bytes at this position can be added. */
  continuesAt(position: number): boolean {
    if (this.isEmpty) {
      this.#start = position;
      this.#end = position;
    }
    return position === this.#end;
  }

  /** Adds copies of the buffers. Returns false, and adds nothing, if there are not enough pages. */
  copy(buffers: readonly Uint8Array[], sizeBytes: number): boolean {
    const { pageBytes } = this.#budget;
    const last = this.#pieces.at(-1);
    const spaceEnd = last?.borrower === null ? last.origin + pageBytes : this.#end - (this.#end % pageBytes);
    const missing = Math.ceil((this.#end + sizeBytes - spaceEnd) / pageBytes);
    const pages = missing <= 0 ? [] : this.#budget.takePages(missing, this.#pieces.length);
    if (pages === null) return false;
    let page = last?.borrower === null ? last : undefined;
    for (const bytes of buffers) {
      for (let from = 0; from < bytes.length;) {
        const at = this.#end % pageBytes;
        if (page?.origin !== this.#end - at) {
          page = { start: this.#end, origin: this.#end - at, bytes: pages.pop()!, borrower: null };
          this.#pieces.push(page);
        }
        const count = Math.min(bytes.length - from, pageBytes - at);
        page.bytes.set(count === bytes.length ? bytes : bytes.subarray(from, from + count), at);
        from += count;
        this.#end += count;
      }
    }
    return true;
  }

  /** Adds the buffers themselves. Returns false, and adds nothing, if they cannot be borrowed. */
  borrow(buffers: readonly Uint8Array[]): boolean {
    if (!this.#budget.mayBorrow(buffers)) return false;
    for (const bytes of buffers) {
      this.#pieces.push({ start: this.#end, origin: this.#end, bytes, borrower: this.#budget.borrow(bytes) });
      this.#end += bytes.length;
    }
    return true;
  }

  /** Shrinks the range, and frees the memory outside of it. */
  keep(start: number, end: number): void {
    const pieces = this.#pieces;
    const kept = start === end ? 0 : pieces.findLastIndex((piece) => piece.start < end) + 1;
    const freed = pieces.splice(kept);
    freed.push(
      ...pieces.splice(
        0,
        pieces.findLastIndex((piece) => piece.start <= start),
      ),
    );
    this.#start = start;
    this.#end = end;
    for (const { bytes, borrower } of freed) {
      if (borrower === null) this.#budget.returnPage(bytes);
      else this.#budget.giveBack(bytes, borrower);
    }
  }

  /** Returns views of a part of the range. */
  slices(start: number, end: number): Uint8Array[] {
    const slices: Uint8Array[] = [];
    for (const [index, piece] of this.#pieces.entries()) {
      const from = Math.max(start, piece.start);
      const to = Math.min(end, this.#pieces[index + 1]?.start ?? end);
      if (from < to) slices.push(piece.bytes.subarray(from - piece.origin, to - piece.origin));
    }
    return slices;
  }
}
