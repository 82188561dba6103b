const LF = 0x0a;
const CR = 0x0d;
/** If this much input follows a CR without any LF so far, CR is the line ending. */
const LOOKAHEAD_BYTES = 1024 * 1024;

/** Converts CRLF to LF. A lone CR is a line ending only in input that has no LF; otherwise it is data. */
export async function* normalizeLineEndings(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  /** Null until the kind of line ending is known. */
  let ending: RegExp | null = null;
  let held: Buffer = Buffer.alloc(0);
  for await (const next of input) {
    const chunk = held.length === 0 ? next : Buffer.concat([held, next]);
    // Programs that write CRLF in text mode on Windows produce CR CR LF.
    if (ending === null && chunk.includes(LF)) ending = /\r\r?\n/g;
    let ready = chunk.indexOf(CR);
    if (ending === null && ready >= 0 && chunk.length - ready > LOOKAHEAD_BYTES) ending = /\r\n?/g;
    if (ready < 0) ready = chunk.length;
    else if (ending !== null) ready = chunk.length - trailingReturns(chunk);
    held = chunk.subarray(ready);
    yield replace(chunk.subarray(0, ready), ending);
  }
  yield replace(held, /\r/g);
}

/** Counts the CRs at the end of a chunk that may belong to a line ending in the next one. */
function trailingReturns(chunk: Buffer): number {
  if (chunk.at(-1) !== CR) return 0;
  return chunk.at(-2) === CR ? 2 : 1;
}

function replace(bytes: Buffer, ending: RegExp | null): Buffer {
  if (ending === null || !bytes.includes(CR)) return bytes;
  return Buffer.from(bytes.toString("latin1").replace(ending, "\n"), "latin1");
}
