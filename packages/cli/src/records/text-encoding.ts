import { UsageError } from "@chronik/common";

/** Text converted to UTF-8. Input that is invalid in its encoding becomes invalid UTF-8, so that its line is found. */
export interface Utf8Text {
  /** Name of the input's encoding. */
  readonly encoding: string;
  readonly chunks: AsyncIterable<Buffer>;
}

/** Converts the next chunk to UTF-8. Null marks the end of the input. */
type Transcoder = (chunk: Buffer | null) => Buffer;

const BYTE_ORDER_MARKS = [
  { encoding: "utf-8", mark: Buffer.of(0xef, 0xbb, 0xbf) },
  { encoding: "utf-16le", mark: Buffer.of(0xff, 0xfe) },
  { encoding: "utf-16be", mark: Buffer.of(0xfe, 0xff) },
];
const NOTHING = Buffer.alloc(0);
/** A byte that never occurs in UTF-8. */
const INVALID = Buffer.of(0xff);

/**
 * Returns the standard name of an encoding.
 *
 * @throws UsageError
 */
export function encodingNamed(label: string): string {
  try {
    return new TextDecoder(label.replace(/^utf16/i, "utf-16")).encoding;
  } catch {
    throw new UsageError(`unknown --encoding ${label}; use a name like utf-8, utf-16le or windows-1252, or binary`);
  }
}

/** Decodes a stream by its byte order mark, which is removed, or as `fallback` if it has none. */
export async function toUtf8(input: AsyncIterable<Buffer>, fallback: string): Promise<Utf8Text> {
  const source = input[Symbol.asyncIterator]();
  let head: Buffer = NOTHING;
  while (BYTE_ORDER_MARKS.some(({ mark }) => mark.length > head.length && startsWith(mark, head))) {
    const next = await source.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  const marked = BYTE_ORDER_MARKS.find(({ mark }) => startsWith(head, mark));
  const encoding = marked?.encoding ?? fallback;
  const transcode = transcoderFor(encoding);
  async function* chunks(): AsyncGenerator<Buffer> {
    yield transcode(head.subarray(marked?.mark.length));
    for await (const chunk of { [Symbol.asyncIterator]: () => source }) yield transcode(chunk);
    yield transcode(null);
  }
  return { encoding, chunks: chunks() };
}

function startsWith(bytes: Buffer, prefix: Buffer): boolean {
  return bytes.subarray(0, prefix.length).equals(prefix);
}

function transcoderFor(encoding: string): Transcoder {
  if (encoding === "utf-8") return (chunk) => chunk ?? NOTHING;
  if (encoding.startsWith("utf-16")) return utf16Transcoder(encoding === "utf-16be");
  const decoder = new TextDecoder(encoding);
  // Without `stream`, some versions of Node.js decode Windows-1252 as Latin-1.
  return (chunk) => encodeUtf8(decoder.decode(chunk ?? NOTHING, { stream: chunk !== null }), /\ufffd/);
}

/** `TextDecoder` would make a lone surrogate indistinguishable from a genuine U+FFFD. */
function utf16Transcoder(isBigEndian: boolean): Transcoder {
  let held: Buffer = NOTHING;
  return (chunk) => {
    if (chunk === null) return held.length > 0 ? INVALID : NOTHING;
    const bytes = Buffer.concat([held, chunk]);
    const units = bytes.subarray(0, bytes.length & ~1);
    const text = (isBigEndian ? Buffer.from(units).swap16() : units)
      .toString("utf16le")
      .replace(/[\ud800-\udbff]$/, "");
    held = bytes.subarray(2 * text.length);
    return encodeUtf8(text, /\p{Cs}/u);
  };
}

function encodeUtf8(text: string, invalid: RegExp): Buffer {
  if (!invalid.test(text)) return Buffer.from(text);
  return Buffer.concat(text.split(invalid).flatMap((part) => [INVALID, Buffer.from(part)])).subarray(INVALID.length);
}
