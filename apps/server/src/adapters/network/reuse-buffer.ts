import type { Buffers } from "@chronik/wal";

/** Puts a buffer that another thread has returned into this thread's pool. */
export function reuseBuffer(buffers: Buffers, buffer: ArrayBufferLike): void {
  const owner = buffers.owner();
  owner.adopt(new Uint8Array(buffer));
  owner.release();
}
