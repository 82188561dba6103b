import { createCipheriv } from "node:crypto";

/** Returns a function that generates incompressible bytes. The same seed gives the same bytes on every node. */
export function createPadding(seed: number): (length: number) => Buffer {
  const key = Buffer.alloc(16);
  key.writeUInt32BE(seed);
  const cipher = createCipheriv("aes-128-ctr", key, Buffer.alloc(16));
  return (length) => cipher.update(Buffer.alloc(length));
}
