import { verifyRead } from "../log/verify-read.ts";
import type { BatchFraming, VerifyingReader } from "../ports.ts";

/** Returns a reader for the files of a simulated disk. It declines every fourth read, as a busy thread would. */
export function simVerifyingReader(framing: BatchFraming, bytesMin: number): VerifyingReader {
  let count = 0;
  return {
    bytesMin,
    read(file, position, sizeBytes, done, owner) {
      if (++count % 4 === 0) return false;
      const bytes = owner?.allocate(sizeBytes) ?? new Uint8Array(sizeBytes);
      file.readLater!(bytes, position, (error, readBytes) => {
        done(error === null && readBytes === sizeBytes ? verifyRead(framing, bytes) : null);
      });
      return true;
    },
    hasVerified: (batches) =>
      batches.length >= bytesMin && verifyRead(framing, batches).verifiedBytes === batches.length,
  };
}
