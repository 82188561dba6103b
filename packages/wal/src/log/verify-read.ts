import type { BatchFraming, VerifiedRead } from "../ports.ts";

/** Verifies bytes that start with a batch, up to the first batch that is incomplete or corrupt. */
export function verifyRead(framing: BatchFraming, bytes: Uint8Array): VerifiedRead {
  let verifiedBytes = 0;
  for (let frame = framing.frame(bytes, 0); frame !== null; frame = framing.frame(bytes, verifiedBytes)) {
    const end = verifiedBytes + frame.sizeBytes;
    if (end > bytes.length || !framing.verify(bytes.subarray(verifiedBytes, end))) break;
    verifiedBytes = end;
  }
  return { bytes, verifiedBytes };
}
