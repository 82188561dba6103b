import { ClientError } from "@chronik/client";

export interface Line {
  /** The raw bytes without the line ending. */
  readonly bytes: Uint8Array;
  /** Starts at 1. */
  readonly number: number;
}

const NEWLINE = 0x0a;
const RETURN = 0x0d;
const BYTE_ORDER_MARK = Uint8Array.of(0xef, 0xbb, 0xbf);
/** No topic accepts a record this large, so the input is probably not line-oriented. */
const LINE_BYTES_MAX = 1024 * 1024 * 1024;

/**
 * Yields the lines of a stream as soon as they are complete, so interactive input is not delayed. Accepts CRLF and an
 * unterminated last line.
 *
 * @throws ClientError if a line is larger than any possible record.
 */
export async function* readLines(input: AsyncIterable<Uint8Array>): AsyncGenerator<Line[], void, undefined> {
  let number = 0;
  let partial: Uint8Array[] = [];
  let partialBytes = 0;
  const line = (): Line => {
    const bytes = partial.length === 1 ? partial[0]! : Buffer.concat(partial);
    partial = [];
    partialBytes = 0;
    const start = ++number === 1 && BYTE_ORDER_MARK.every((byte, index) => bytes[index] === byte) ? 3 : 0;
    return { bytes: bytes.subarray(start, bytes.at(-1) === RETURN ? -1 : undefined), number };
  };
  for await (const chunk of input) {
    const lines: Line[] = [];
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      partial.push(chunk.subarray(start, end));
      lines.push(line());
      start = end + 1;
    }
    if (start < chunk.length) partial.push(chunk.subarray(start));
    partialBytes += chunk.length - start;
    if (partialBytes > LINE_BYTES_MAX) throw new ClientError("REFUSED", `line ${number + 1} is larger than 1 GiB`);
    if (lines.length > 0) yield lines;
  }
  if (partialBytes > 0) yield [line()];
}
