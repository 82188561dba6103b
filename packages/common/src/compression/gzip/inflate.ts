import zlib from "node:zlib";
import { tooLarge, Workspace } from "../workspace.ts";

export interface Inflated {
  readonly output: Uint8Array;
  /** The length of the DEFLATE stream, which other bytes may follow. */
  readonly inputBytes: number;
}

/** Decompresses the DEFLATE stream at the start of `input`. Throws a RangeError if it exceeds `bytesMax`. */
export type Inflate = (input: Uint8Array, bytesMax: number) => Inflated;

/** The private members of a zlib stream that the synchronous functions of `node:zlib` use. */
export interface ZlibInternals {
  readonly _handle: {
    onerror: (message: string) => void;
    reset(): void;
    writeSync(
      flush: number,
      input: Uint8Array,
      inputAt: number,
      inputBytes: number,
      output: Uint8Array,
      outputAt: number,
      outputBytes: number,
    ): void;
  };
  /** After a write: the number of unused output bytes, and of unread input bytes. */
  readonly _writeState: Uint32Array;
}

const NO_BYTES = new Uint8Array(0);
/** A stream of the one byte 0x61, followed by another byte. */
const PROBE = Uint8Array.of(0x4b, 0x04, 0x00, 0xff);

/** Uses only the public API, which allocates a zlib context and the output for each call. */
export function inflateAllocating(input: Uint8Array, bytesMax: number): Inflated {
  const { buffer, engine } = bounded(bytesMax, (maxOutputLength) => {
    const result: unknown = zlib.inflateRawSync(input, { maxOutputLength, info: true });
    return result as { readonly buffer: Uint8Array; readonly engine: zlib.Zlib };
  });
  if (buffer.length > bytesMax) throw tooLarge(bytesMax);
  return { output: buffer, inputBytes: engine.bytesWritten };
}

/**
 * Calls a function of `node:zlib` with a valid `maxOutputLength`, which is at least 1. Replaces its error for too much
 * output, because under Jest that is the RangeError of another realm.
 */
export function bounded<Result>(bytesMax: number, decompress: (maxOutputLength: number) => Result): Result {
  try {
    return decompress(Math.min(Math.max(bytesMax, 1), 2 ** 31 - 1));
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE" ? tooLarge(bytesMax) : error;
  }
}

/**
 * Returns a function that reuses one zlib context and writes into a {@link Workspace}. That needs private members of
 * `node:zlib`, so this returns null unless they behave as expected, after an error too.
 */
export function reusingInflate(stream: unknown = zlib.createInflateRaw({ chunkSize: 64 })): Inflate | null {
  try {
    const inflate = inflateWith(stream as ZlibInternals);
    try {
      inflate(PROBE.subarray(0, 2), 8);
      return null;
    } catch {
      const { output, inputBytes } = inflate(PROBE, 8);
      return output.length === 1 && output[0] === 0x61 && inputBytes === 3 ? inflate : null;
    }
  } catch {
    return null;
  }
}

function inflateWith(stream: ZlibInternals): Inflate {
  let failure: string | null = null;
  // The stream's own listener would close the context.
  stream._handle.onerror = (message) => {
    failure = message;
  };
  return (input, bytesMax) => {
    // The context writes to the state array without keeping it alive, so this closure must hold the stream.
    const { _handle: handle, _writeState: state } = stream;
    const space = new Workspace(NO_BYTES);
    // If zlib fills the output, the stream may not have ended. One more byte distinguishes the two cases.
    const endMax = bytesMax + 1;
    let at = 0;
    let out = 0;
    failure = null;
    handle.reset();
    for (;;) {
      const limit = Math.min(space.end, endMax);
      handle.writeSync(zlib.constants.Z_FINISH, input, at, input.length - at, space.bytes, out, limit - out);
      if (failure !== null) throw new Error(failure);
      out = limit - state[0]!;
      at = input.length - state[1]!;
      if (out < limit) return { output: space.bytes.subarray(0, out), inputBytes: at };
      if (!(out < endMax)) throw tooLarge(bytesMax);
      space.grow(out, endMax);
    }
  };
}
