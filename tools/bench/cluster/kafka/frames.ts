import type { Socket } from "node:net";

/** Passes each frame of a socket to `receive`, with its length prefix. Suitable only for small frames. */
export function readFrames(socket: Socket, receive: (frame: Buffer) => void): void {
  let partial: Buffer | null = null;
  socket.setNoDelay(true).on("data", (chunk: Buffer) => {
    const bytes = partial === null ? chunk : Buffer.concat([partial, chunk]);
    let start = 0;
    while (start + 4 <= bytes.length) {
      const end = start + 4 + bytes.readUInt32BE(start);
      if (end > bytes.length) break;
      receive(bytes.subarray(start, end));
      start = end;
    }
    partial = start === bytes.length ? null : bytes.subarray(start);
  });
}
