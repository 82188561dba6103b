import type { LogMirror } from "@chronik/raft-core";
import { concatenate } from "../bytes.ts";
import type { JournalFrame } from "../journal/scan.ts";
import { type Checkpoint, decodeCheckpoint, decodeWrite, FRAME, type Write } from "./log-codec.ts";
import { RaftLogError } from "./raft-log-error.ts";

/**
 * Rebuilds the Raft log from its journal frames. The journal may start anywhere before the last checkpoint, so writes
 * are buffered and discarded when a checkpoint follows.
 */
export class LogRecovery {
  readonly #mirror: LogMirror;
  #checkpoint: Checkpoint | null = null;
  #writes: Write[] = [];
  /** Pieces of the current write. Null until the first frame of a write has been seen. */
  #pieces: Uint8Array[] | null = null;

  /** @param mirror An empty mirror, which {@link finish} fills. */
  constructor(mirror: LogMirror) {
    this.#mirror = mirror;
  }

  take({ stream, kind, payload, sequence }: JournalFrame): void {
    // Drops writes whose first frames precede the journal or whose last frames were lost.
    if (stream === 0) this.#pieces = [];
    if (this.#pieces === null) return;
    if (stream !== this.#pieces.length) throw new RaftLogError(`frame ${sequence} of the Raft log is out of order`);
    this.#pieces.push(payload);
    if (kind === FRAME.piece) {
      this.#pieces[stream] = payload.slice();
      return;
    }
    const bytes = stream === 0 ? payload : concatenate(this.#pieces);
    this.#pieces = [];
    if (kind === FRAME.write) this.#add(decodeWrite(bytes));
    else if (kind === FRAME.checkpoint) {
      this.#checkpoint = decodeCheckpoint(bytes);
      this.#writes = [];
    } else throw new RaftLogError(`frame ${sequence} of the Raft log is of unknown kind ${kind}`);
  }

  #add(write: Write): void {
    // Such a write replaces all earlier ones, some of which may be gone (`DurableRaftLog.rewrite`).
    if (write.hardState !== undefined && write.entries[0]?.index === 1) this.#writes = [];
    this.#writes.push(write);
  }

  finish(): LogMirror {
    try {
      if (this.#checkpoint !== null) restore(this.#mirror, this.#checkpoint);
      for (const write of this.#writes) this.#mirror.write(write);
      return this.#mirror;
    } catch (cause) {
      if (!(cause instanceof Error && cause.name === "RaftError")) throw cause;
      throw new RaftLogError(`the Raft log is inconsistent: ${cause.message}`, { cause });
    }
  }
}

function restore(mirror: LogMirror, { hardState, snapshot, base, entries }: Checkpoint): void {
  if (base.index === snapshot.index) {
    mirror.write({ compaction: { snapshot }, entries, hardState });
    return;
  }
  // Entries from before the snapshot were kept. Start the mirror at their base, using a placeholder snapshot.
  const nothing = new Uint8Array();
  if (base.index > 0) {
    mirror.write({ compaction: { snapshot: { ...base, configuration: nothing, data: nothing } }, entries: [] });
  }
  mirror.write({ entries });
  mirror.write({ compaction: { snapshot, keepFrom: base.index + 1 }, entries: [], hardState });
}
