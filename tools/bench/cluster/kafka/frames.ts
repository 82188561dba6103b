import { on } from "node:events";
import type { Socket } from "node:net";
import { FrameReader } from "@chronik/common/wire";

/**
 * Passes each frame of a socket to `receive`, with its length prefix. Suitable only for small frames.
 *
 * `FrameReader` removes the prefix, which the floor's nodes forward and write with the frame. Adding it again would
 * slow down the reference that the brokers are compared with.
 */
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

/** Sends an encoded request on an idle socket, and returns its response without the length prefix. */
export async function roundTrip(socket: Socket, request: Buffer, timeoutMs: number): Promise<Uint8Array> {
  const frames = new FrameReader();
  socket.write(request);
  for await (const [chunk] of on(socket, "data", { signal: AbortSignal.timeout(timeoutMs), close: ["close"] })) {
    const [frame] = frames.push(chunk);
    if (frame !== undefined) return frame;
  }
  throw new Error("the connection was closed before the response");
}
