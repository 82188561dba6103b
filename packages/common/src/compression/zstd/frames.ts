/** Properties of a Zstandard frame that are known before decompression (RFC 8878, section 3.1). */
export interface ZstdFrame {
  /** The position of the window descriptor, or null for a single-segment frame, whose window is its content size. */
  readonly windowAt: number | null;
  readonly windowBytes: number;
  /** The declared decompressed size, or null if the frame has none. */
  readonly contentBytes: number | null;
  /** An upper bound on the decompressed size, from the block headers. */
  readonly contentBytesMax: number;
}

const MAGIC = 0xfd2fb528;
const MAGIC_SKIPPABLE = 0x184d2a50;
const DICTIONARY_ID_BYTES = [0, 1, 2, 4];
const CHECKSUM_BYTES = 4;
const REPEATED_BYTE = 1;
const COMPRESSED = 2;
/** Maximum decompressed size of a block. */
export const BLOCK_BYTES_MAX = 128 * 1024;

/** Parses the frame and block headers of all frames. Throws if the input is malformed. */
export function zstdFrames(bytes: Uint8Array): readonly ZstdFrame[] {
  try {
    return readFrames(bytes);
  } catch (error) {
    if (error instanceof RangeError) throw new Error("the Zstandard frame is truncated");
    throw error;
  }
}

function readFrames(bytes: Uint8Array): readonly ZstdFrame[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const frames: ZstdFrame[] = [];
  let at = 0;
  while (at < bytes.length) {
    const magic = view.getUint32(at, true);
    if ((magic & 0xfffffff0) >>> 0 === MAGIC_SKIPPABLE) at += 8 + view.getUint32(at + 4, true);
    else if (magic === MAGIC) at = readFrame(view, at, frames);
    else throw new Error("not a Zstandard frame");
  }
  if (at > bytes.length) throw new RangeError();
  return frames;
}

/** Parses a frame whose magic number is at `start`, and returns its end position. */
function readFrame(view: DataView, start: number, frames: ZstdFrame[]): number {
  let at = start + 4;
  const descriptor = view.getUint8(at++);
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const windowAt = isSingleSegment ? null : at++;
  at += DICTIONARY_ID_BYTES[descriptor & 3]!;
  const sizeFlag = descriptor >> 6;
  const contentBytes = isSingleSegment || sizeFlag !== 0 ? contentSize(view, at, sizeFlag) : null;
  at += sizeFlag === 0 ? Number(isSingleSegment) : 1 << sizeFlag;
  let contentBytesMax = 0;
  for (let isLast = false; !isLast;) {
    const block = view.getUint16(at, true) | (view.getUint8(at + 2) << 16);
    isLast = (block & 1) !== 0;
    const type = (block >> 1) & 3;
    const sizeBytes = block >> 3;
    if (type > COMPRESSED) throw new Error("the Zstandard frame has a block of an unknown type");
    // Some decoders skip a compressed block that lacks its two section headers, and others reject it.
    if (type === COMPRESSED && sizeBytes < 2) throw new Error("the Zstandard frame has an empty compressed block");
    contentBytesMax += type === COMPRESSED ? BLOCK_BYTES_MAX : sizeBytes;
    at += 3 + (type === REPEATED_BYTE ? 1 : sizeBytes);
  }
  const windowBytes = windowAt === null ? contentBytes! : windowSize(view.getUint8(windowAt));
  frames.push({ windowAt, windowBytes, contentBytes, contentBytesMax });
  return at + ((descriptor & 0x04) === 0 ? 0 : CHECKSUM_BYTES);
}

function contentSize(view: DataView, at: number, sizeFlag: number): number {
  if (sizeFlag === 0) return view.getUint8(at);
  if (sizeFlag === 1) return view.getUint16(at, true) + 256;
  if (sizeFlag === 2) return view.getUint32(at, true);
  return Number(view.getBigUint64(at, true));
}

/** Five bits of exponent and three of fraction. */
function windowSize(descriptor: number): number {
  const base = 2 ** (10 + (descriptor >> 3));
  return base + (base / 8) * (descriptor & 7);
}

/** Returns the descriptor of the smallest window of at least this size, which must be 1 KiB or more. */
export function windowDescriptor(windowBytes: number): number {
  const exponent = 31 - Math.clz32(windowBytes);
  // A fraction of eight eighths carries into the exponent.
  return ((exponent - 10) << 3) + Math.ceil((windowBytes / 2 ** exponent - 1) * 8);
}
