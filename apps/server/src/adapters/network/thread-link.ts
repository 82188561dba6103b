import type { Worker } from "node:worker_threads";
import type { BufferOwner, Buffers } from "@chronik/wal";
import { concatenate } from "@chronik/wal/internal";
import type { Command } from "./messages.ts";
import { Outbox } from "./outbox.ts";

/** Moves messages and buffers from the event loop to one network thread. */
export class ThreadLink {
  readonly outbox: Outbox<Command>;
  /** The free space of the request pool after this thread's last input. */
  requestBytesFree = 0;
  readonly #buffers: Buffers;
  readonly #giveBack = (buffer: ArrayBufferLike): void => {
    this.outbox.sendLazily({ kind: "buffer", buffer }, [buffer]);
  };

  constructor(worker: Worker, buffers: Buffers) {
    this.outbox = new Outbox(worker);
    this.#buffers = buffers;
  }

  /** Returns the owner of a request from the thread. Its buffer returns there when it has been released. */
  adopt(frame: Uint8Array): BufferOwner | null {
    // A small frame is a copy. The buffer of a large one starts with the frame's length.
    if (frame.byteOffset === 0) return null;
    const owner = this.#buffers.owner();
    owner.adopt(frame, this.#giveBack);
    return owner;
  }

  /** Sends a write. The chunks are not referenced afterward: each is transferred if it may be, and otherwise copied. */
  write(command: Command & { kind: "write" }, mayTransfer?: (chunk: Uint8Array) => boolean): void {
    const { id, isAwaited } = command;
    const isMoved = command.chunks.map((chunk) => mayTransfer?.(chunk) === true);
    const copied = command.chunks.filter((_, at) => !isMoved[at]);
    const isLarge = copied.reduce((sum, { length }) => sum + length, 0) >= this.#buffers.bytesMin;
    const copy = concatenate(copied, (size) => (isLarge ? this.#buffers.owner().allocate(size) : new Uint8Array(size)));
    const transferred = isLarge ? [copy.buffer] : [];
    const chunks: Uint8Array[] = [];
    let start = 0;
    let end = 0;
    for (const [at, { buffer, byteOffset, length }] of command.chunks.entries()) {
      if (!isMoved[at]) {
        end += length;
        continue;
      }
      if (end > start) chunks.push(copy.subarray(start, end));
      start = end;
      // The caller releases the buffer before the message is posted, and the pool must not reuse it then.
      const moved = (buffer as ArrayBuffer).transfer();
      chunks.push(new Uint8Array(moved, byteOffset, length));
      transferred.push(moved);
    }
    if (end > start) chunks.push(copy.subarray(start, end));
    this.outbox.send({ kind: "write", id, chunks, isAwaited }, transferred);
  }
}
