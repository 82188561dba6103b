/**
 * The format of a log entry: a batch of commands from one node. Numbers are big-endian.
 *
 *     1 version | 4 storage id | 6 session | 6 sequence | 6 floor | per command: request id, command
 *
 * The request id and the command are framed values (see `values.ts`). A missing request id is empty.
 */
import { type Encoded, framedEnd, readFramed, writeFramed } from "./values.ts";

const VERSION = 1;
const FLOOR_POSITION = 17;
const HEADER_BYTES = 23;

export interface BatchHeader {
  /** The storage id of the submitting node. */
  readonly storage: number;
  /** Identifies the submitting process. It increases with every start of the node. */
  readonly session: number;
  /** Numbers the batches of a session from 1. */
  readonly sequence: number;
  /** The lowest sequence for which the session still waits. Earlier batches are never sent again. */
  readonly floor: number;
}

export interface BatchCommand {
  /** Encoded, or empty. */
  readonly requestId: string;
  readonly command: Encoded;
}

/** @param bytes The framed size of all commands and request ids. */
export function encodeBatch(header: BatchHeader, commands: readonly BatchCommand[], bytes: number): Buffer {
  // Not from the pool, of which the log would keep a whole slab alive.
  const batch = Buffer.allocUnsafeSlow(HEADER_BYTES + bytes);
  batch[0] = VERSION;
  batch.writeUInt32BE(header.storage, 1);
  batch.writeUIntBE(header.session, 5, 6);
  batch.writeUIntBE(header.sequence, 11, 6);
  setFloor(batch, header.floor);
  let position = HEADER_BYTES;
  for (const { requestId, command } of commands) {
    position = writeFramed(batch, writeFramed(batch, position, requestId), command);
  }
  return batch;
}

export function setFloor(batch: Buffer, floor: number): void {
  batch.writeUIntBE(floor, FLOOR_POSITION, 6);
}

export function withoutCommands(batch: Buffer): Buffer {
  return batch.subarray(0, HEADER_BYTES);
}

export function decodeBatch(data: Uint8Array): { header: BatchHeader; commands: BatchCommand[] } {
  const batch = Buffer.from(data.buffer, data.byteOffset, data.length);
  if (batch[0] !== VERSION) throw new Error(`a log entry has format ${batch[0]}; upgrade @chronik/raft-node`);
  const header = {
    storage: batch.readUInt32BE(1),
    session: batch.readUIntBE(5, 6),
    sequence: batch.readUIntBE(11, 6),
    floor: batch.readUIntBE(FLOOR_POSITION, 6),
  };
  const commands: BatchCommand[] = [];
  for (let position = HEADER_BYTES; position < batch.length;) {
    const middle = framedEnd(batch, position);
    commands.push({ requestId: readFramed(batch, position) as string, command: readFramed(batch, middle) });
    position = framedEnd(batch, middle);
  }
  return { header, commands };
}
