import { endsInAppendedLine, markedEncoding } from "@chronik/common/text";

export interface Utf8Text {
  /** Name of the input's encoding. */
  readonly encoding: string;
  /** Throws if the input is invalid in its encoding, except for UTF-8, which is passed on unchecked. */
  readonly chunks: AsyncIterable<Buffer>;
}

/** Length of the longest byte order mark, that of UTF-8. */
const MARK_BYTES = 3;
/** More than `endsInAppendedLine` examines. */
const END_BYTES = 16;
/** The code of the errors of `TextDecoder`. */
export const INVALID_DATA = "ERR_ENCODING_INVALID_ENCODED_DATA";

/** Converts a stream from the encoding of its byte order mark, which is removed, or from `unmarked` if it has none. */
export async function toUtf8(input: AsyncIterable<Buffer>, unmarked: string): Promise<Utf8Text> {
  const source = input[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  // No mark starts with an ASCII character, so a short line that is typed at a terminal does not wait for more input.
  while (head.length < MARK_BYTES && head.every((byte) => byte >= 0x80)) {
    const next = await source.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  const marked = markedEncoding(head);
  const encoding = marked ?? unmarked;
  async function* bytes(): AsyncGenerator<Buffer> {
    yield marked === "utf-8" ? head.subarray(MARK_BYTES) : head;
    yield* { [Symbol.asyncIterator]: () => source };
  }
  return { encoding, chunks: encoding === "utf-8" ? bytes() : transcode(bytes(), encoding) };
}

async function* transcode(chunks: AsyncIterable<Buffer>, encoding: string): AsyncGenerator<Buffer> {
  const decoder = new TextDecoder(encoding, { fatal: true });
  let end = Buffer.alloc(0);
  for await (const chunk of chunks) {
    end = Buffer.concat([end.subarray(-END_BYTES), chunk.subarray(-END_BYTES)]);
    yield Buffer.from(decoder.decode(chunk, { stream: true }));
  }
  // The appended text has no line break in UTF-16, so no part of it has been produced yet.
  if (endsInAppendedLine(encoding, end)) throw Object.assign(new TypeError("mixed encodings"), { code: INVALID_DATA });
  yield Buffer.from(decoder.decode());
}
