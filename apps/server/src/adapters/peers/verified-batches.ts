/**
 * Lets the log skip the checksums that a peer thread has verified. The knowledge lasts only while the frame is being
 * delivered, so it cannot outlive the contents of a reused buffer.
 */
export class VerifiedBatches {
  #current: Uint8Array | null = null;

  during(batches: Uint8Array, deliver: () => void): void {
    this.#current = batches;
    try {
      deliver();
    } finally {
      this.#current = null;
    }
  }

  /** Whether the view covers exactly the verified batches. */
  has({ buffer, byteOffset, length }: Uint8Array): boolean {
    const current = this.#current;
    return current?.buffer === buffer && current.byteOffset === byteOffset && current.length === length;
  }
}
