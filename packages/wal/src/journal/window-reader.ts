import type { DiskFile } from "../ports.ts";

/** Reads a file sequentially through a buffer, so that many small accesses need few reads. */
export class WindowReader {
  readonly sizeBytes: number;
  readonly #file: DiskFile;
  #window: Uint8Array;
  #from = 0;
  #to = 0;

  constructor(file: DiskFile, windowBytes: number) {
    this.#file = file;
    this.sizeBytes = file.size();
    this.#window = new Uint8Array(Math.min(windowBytes, this.sizeBytes));
  }

  /** Returns `sizeBytes` bytes at `position`, valid until the next call, or null if the file is too short. */
  peek(position: number, sizeBytes: number): Uint8Array | null {
    if (position + sizeBytes > this.sizeBytes) return null;
    if (position < this.#from || position + sizeBytes > this.#to) this.#fill(position, sizeBytes);
    if (position + sizeBytes > this.#to) return null;
    return this.#window.subarray(position - this.#from, position - this.#from + sizeBytes);
  }

  /** Returns one byte, or −1 past the end of the file. */
  byteAt(position: number): number {
    if (position >= this.sizeBytes) return -1;
    if (position < this.#from || position >= this.#to) this.#fill(position, 1);
    return position < this.#to ? this.#window[position - this.#from]! : -1;
  }

  #fill(position: number, sizeBytes: number): void {
    if (this.#window.length < sizeBytes) this.#window = new Uint8Array(sizeBytes);
    const wanted = Math.min(this.#window.length, this.sizeBytes - position);
    this.#from = position;
    this.#to = position + this.#file.read(this.#window.subarray(0, wanted), position);
  }
}
