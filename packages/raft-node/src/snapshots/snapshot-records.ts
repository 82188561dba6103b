/** Cuts the content of a snapshot file (see `snapshot-file.ts`) into its records. */
import { RaftNodeError } from "../errors.ts";
import { decodeValue, type Encoded, framedEnd, PREFIX_BYTES, readFramed } from "../values.ts";
import { awaitedLater } from "./awaited-later.ts";
import { recycleReadBuffer } from "./read-buffers.ts";
import { BLOCK_BYTES, RUN_BLOCKS } from "./snapshot-file.ts";

const NO_BYTES: Buffer = Buffer.alloc(0);

type ReadRange = (offset: number, sizeBytes: number) => Promise<Buffer>;

/** Decodes the records of a snapshot, whose content `read` returns. It takes ownership of those buffers. */
export function readRecords(totalBytes: number, read: ReadRange): AsyncIterableIterator<unknown> {
  const groups = readGroups(totalBytes, read);
  let group = NO_BYTES;
  let position = 0;
  let loading: Promise<boolean> | null = null;
  const load = async (): Promise<boolean> => {
    // Requesting the next group can recycle this one, which changes its length.
    [group, position] = [NO_BYTES, 0];
    const { done, value } = await groups.next();
    if (done) return false;
    [group, loading] = [value, null];
    return true;
  };
  // Not a generator, which costs several promises per record.
  const next = (): Promise<IteratorResult<unknown>> => {
    if (position === group.length) {
      loading ??= load();
      return loading.then((hasMore) => (hasMore ? next() : { done: true, value: undefined }));
    }
    const encoded = readFramed(group, position);
    position = framedEnd(group, position);
    return decodeRecord(encoded);
  };
  return {
    next,
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

async function decodeRecord(encoded: Encoded): Promise<IteratorResult<unknown>> {
  return { done: false, value: decodeValue(encoded) };
}

/**
 * Yields the content as groups of whole records. Each is valid until the next is requested. The event loop gets a turn
 * after about a block, because the state machine may consume the records without any I/O.
 */
async function* readGroups(totalBytes: number, read: ReadRange): AsyncGenerator<Buffer> {
  /** The beginning of a record that continues in the next run. */
  let parts: Buffer[] = [];
  let partBytes = 0;
  for await (const run of readRuns(totalBytes, read)) {
    let position = 0;
    while (position < run.length) {
      const end = partBytes === 0 ? endOfGroup(run, position) : position;
      if (end > position) {
        yield run.subarray(position, end);
        position = end;
        await new Promise((resolve) => setImmediate(resolve));
        continue;
      }
      const part = Buffer.from(run.subarray(position, position + sizeOfRecord(parts, partBytes) - partBytes));
      parts.push(part);
      partBytes += part.length;
      position += part.length;
      if (partBytes < sizeOfRecord(parts, partBytes)) continue;
      yield Buffer.concat(parts);
      [parts, partBytes] = [[], 0];
    }
  }
  if (partBytes > 0) throw new RaftNodeError("storageFailed", "a snapshot ends in the middle of a record");
}

/** Returns the end of the whole records that begin within a block's length from `start`. */
function endOfGroup(run: Buffer, start: number): number {
  let end = start;
  while (end < start + BLOCK_BYTES && end + PREFIX_BYTES <= run.length && framedEnd(run, end) <= run.length) {
    end = framedEnd(run, end);
  }
  return end;
}

/** Returns the framed size of the record that begins with `parts`, or that of its prefix while that is incomplete. */
function sizeOfRecord(parts: readonly Buffer[], partBytes: number): number {
  return partBytes < PREFIX_BYTES ? PREFIX_BYTES : framedEnd(Buffer.concat(parts, PREFIX_BYTES), 0);
}

/** Yields the content, and reads one run ahead. Each is valid until the next is requested. */
async function* readRuns(totalBytes: number, read: ReadRange): AsyncGenerator<Buffer> {
  const runBytes = RUN_BLOCKS * BLOCK_BYTES;
  const readAt = (offset: number): Promise<Buffer> | null =>
    offset < totalBytes ? awaitedLater(read(offset, Math.min(runBytes, totalBytes - offset))) : null;
  for (let offset = runBytes, reading = readAt(0); reading !== null; offset += runBytes) {
    const run = await reading;
    reading = readAt(offset);
    yield run;
    recycleReadBuffer(run);
  }
}
