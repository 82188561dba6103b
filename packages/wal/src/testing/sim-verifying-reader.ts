import { verifyRead } from "../log/verify-read.ts";
import type { BatchFraming, VerifyingReader } from "../ports.ts";

/** Returns a reader for the files of a simulated disk. */
export function simVerifyingReader(framing: BatchFraming, bytesMin: number): VerifyingReader {
  return {
    bytesMin,
    read(file, position, sizeBytes, done) {
      const bytes = new Uint8Array(sizeBytes);
      file.readLater!(bytes, position, (error, readBytes) => {
        done(error === null && readBytes === sizeBytes ? verifyRead(framing, bytes) : null);
      });
      return true;
    },
  };
}
