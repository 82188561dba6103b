import type { Entry, HardState } from "@chronik/raft-core";
import { concatenate } from "../bytes.ts";
import { decodeCheckpoint, decodeWrite, FRAME } from "./log-codec.ts";
import { RaftLogError } from "./raft-log-error.ts";

/** Summary of Raft entries that were written together. */
export interface RaftEntries {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly firstTerm: number;
  readonly lastTerm: number;
  readonly dataBytes: number;
}

/**
 * A decoded frame of the Raft log's journal:
 * - `piece`: part `number` of a write that a later frame completes.
 * - `rest`: part of a write that started before the first supplied frame.
 * - `write`: hard state, entries, or both.
 * - `checkpoint`: the whole log, which supersedes earlier frames.
 * - `unreadable`: written by another version, or not a Raft log frame.
 */
export type RaftFrame =
  | { readonly kind: "piece"; readonly number: number }
  | { readonly kind: "write"; readonly hardState: HardState | null; readonly entries: RaftEntries | null }
  | {
      readonly kind: "checkpoint";
      readonly hardState: HardState;
      readonly snapshot: { readonly index: number; readonly term: number; readonly dataBytes: number };
      readonly entries: RaftEntries | null;
    }
  | { readonly kind: "rest" | "unreadable" };

/** Decodes the frames of a Raft log's journal. Supply them in order, because a write can span several frames. */
export class RaftFrameReader {
  /** Pieces of the current write. Null until the first frame of a write has been seen. */
  #pieces: Uint8Array[] | null = null;

  /** Decodes the next frame. */
  read(frame: { readonly stream: number; readonly kind: number; readonly payload: Uint8Array }): RaftFrame {
    const { stream, kind, payload } = frame;
    if (stream === 0) this.#pieces = [];
    const pieces = this.#pieces;
    if (pieces === null) return { kind: "rest" };
    if (stream !== pieces.length) return { kind: "unreadable" };
    if (kind === FRAME.piece) {
      pieces.push(payload.slice());
      return { kind: "piece", number: stream };
    }
    this.#pieces = [];
    try {
      return decodeFrame(kind, pieces.length === 0 ? payload : concatenate([...pieces, payload]));
    } catch (error) {
      if (error instanceof RaftLogError) return { kind: "unreadable" };
      throw error;
    }
  }
}

function decodeFrame(kind: number, bytes: Uint8Array): RaftFrame {
  if (kind === FRAME.write) {
    const { hardState, entries } = decodeWrite(bytes);
    return { kind: "write", hardState: hardState ?? null, entries: summaryOf(entries) };
  }
  if (kind !== FRAME.checkpoint) return { kind: "unreadable" };
  const { hardState, snapshot, entries } = decodeCheckpoint(bytes);
  const { index, term, data } = snapshot;
  return {
    kind: "checkpoint",
    hardState,
    snapshot: { index, term, dataBytes: data.length },
    entries: summaryOf(entries),
  };
}

function summaryOf(entries: readonly Entry[]): RaftEntries | null {
  const first = entries[0];
  const last = entries.at(-1);
  if (!first || !last) return null;
  const dataBytes = entries.reduce((sum, { data }) => sum + data.length, 0);
  return { firstIndex: first.index, lastIndex: last.index, firstTerm: first.term, lastTerm: last.term, dataBytes };
}
