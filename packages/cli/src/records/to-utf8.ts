import { markedEncoding } from "@chronik/common";

export interface Utf8Text {
  /** Name of the input's encoding. */
  readonly encoding: string;
  /** Throws if the input is invalid in its encoding, except for UTF-8, which is passed on unchecked. */
  readonly chunks: AsyncIterable<Buffer>;
}

/** Length of the longest byte order mark, that of UTF-8. */
const MARK_BYTES = 3;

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
  for await (const chunk of chunks) yield Buffer.from(decoder.decode(chunk, { stream: true }));
  yield Buffer.from(decoder.decode());
}
