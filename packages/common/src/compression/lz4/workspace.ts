/** The memory that the decoder keeps for the input and output of a batch. Pages become resident when first written. */
export const RETAINED_BYTES: number = 4 * 1024 * 1024;

/** Unused bytes after the output, because the decoder copies whole words. */
const SLACK_BYTES = 16;

let retained: DataView | undefined;

/**
 * The memory in which a batch is decompressed: a copy of the input, followed by the output. It starts as the thread's
 * retained buffer, which holds bytes of earlier batches. A batch that outgrows it moves to a buffer that is not kept.
 */
export class Workspace {
  view: DataView;
  bytes: Uint8Array;
  /** The position at which the input ends and the output starts. */
  readonly start: number;

  constructor(input: Uint8Array) {
    this.view = input.length + SLACK_BYTES <= RETAINED_BYTES ? retainedView() : allocate(input.length * 2);
    this.bytes = new Uint8Array(this.view.buffer);
    this.bytes.set(input);
    this.start = input.length;
  }

  /** The position that the output must not pass. */
  get end(): number {
    return this.bytes.length - SLACK_BYTES;
  }

  /** Moves the first `used` bytes to a larger buffer, whose `end` is at most `endMax`. */
  grow(used: number, endMax: number): void {
    const kept = this.bytes.subarray(0, used);
    this.view = allocate(Math.min(endMax, this.end * 4) + SLACK_BYTES);
    this.bytes = new Uint8Array(this.view.buffer);
    this.bytes.set(kept);
  }
}

function retainedView(): DataView {
  retained ??= allocate(RETAINED_BYTES);
  return retained;
}

function allocate(sizeBytes: number): DataView {
  try {
    return new DataView(new ArrayBuffer(sizeBytes));
  } catch (cause) {
    // The cause is a RangeError, which callers would take for a batch above their limit.
    throw new Error(`cannot allocate ${sizeBytes} bytes to decompress the batch`, { cause });
  }
}
