import { crc32c } from "@chronik/crc32c";
import { sameBytes } from "../bytes.ts";
import type { Checkpoint } from "../checkpoint/checkpoint.ts";
import { withFile } from "../file-io.ts";
import {
  FRAME_APPEND,
  FRAME_REPLACE,
  FRAME_STORED,
  readReplacePayload,
  readStoredPayload,
  type StoredBatches,
} from "../frames.ts";
import type { JournalFrame } from "../journal/scan.ts";
import { isLogFileName, logDirectoryName, segmentFileName } from "../log/kafka-files.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { BatchFraming, Disk } from "../ports.ts";
import type { LogPlan, ReplayPlan } from "./replay-plan.ts";

/** The contents of a segment file from a position on. */
export interface SurplusPart {
  readonly name: string;
  readonly position: number;
}

/** A part that a crash may have left behind, identified by its first batch. */
interface Candidate extends SurplusPart {
  readonly baseOffset: number;
  readonly header: Uint8Array;
  /** The CRC-32C of that whole batch. */
  readonly checksum: number;
}

/**
 * Finds data in log directories that this node did not write, such as a copied segment, which recovery would otherwise
 * delete.
 *
 * Data past the checkpoint is this node's own if the journal has it too, which must be looked up after a crash. A log
 * without journal frames has no own data past the checkpoint. Two cases cannot be distinguished from a copy and are
 * preserved as well: unacknowledged first batches after a checkpoint that never reached the journal, and the remains of
 * a failed write. After a crash, data that does not start with a valid batch is treated as a torn write.
 */
export class UnknownBytes {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #framing: BatchFraming;
  /** The checkpointed segments, by log directory name. */
  readonly #known: ReadonlyMap<string, readonly SegmentState[]>;
  readonly #candidates = new Map<string, Candidate[]>();
  /** The same lists, by stream number. */
  readonly #byStream = new Map<number, Candidate[]>();

  constructor(at: { disk: Disk; directory: string; framing: BatchFraming }, { entries }: Checkpoint) {
    this.#disk = at.disk;
    this.#directory = at.directory;
    this.#framing = at.framing;
    this.#known = new Map(entries.map((entry) => [logDirectoryName(entry), entry.segments]));
  }

  /** Receives every frame of the first pass, after the plan has seen it. */
  see({ stream, kind, payload }: JournalFrame, plan: ReplayPlan): void {
    const candidates = this.#byStream.get(stream) ?? this.#begin(plan.logs.get(stream));
    if (candidates.length === 0) return;
    if (kind === FRAME_APPEND) this.#recognize(candidates, payload);
    if (kind === FRAME_STORED) recognizeStored(candidates, readStoredPayload(payload));
    if (kind !== FRAME_REPLACE) return;
    const own = new Set(readReplacePayload(payload).segments.map(({ baseOffset }) => baseOffset));
    remove(candidates, ({ name }) => own.has(Number.parseInt(name, 10)));
  }

  /** Returns a log's unknown data after the first pass. `closed` is true if the journal was closed cleanly. */
  of({ identity, touched }: LogPlan, closed: boolean): readonly SurplusPart[] {
    const name = logDirectoryName(identity);
    // If recovery is retried for lack of space, the first attempt may already have set it aside.
    if (touched) return (this.#candidates.get(name) ?? []).filter((candidate) => this.#isOnDisk(name, candidate));
    const surplus = this.#surplusIn(name);
    return closed ? surplus : surplus.filter((part) => this.#candidateOf(name, part) !== null);
  }

  #begin(log: LogPlan | undefined): Candidate[] {
    if (!log?.touched) return [];
    const name = logDirectoryName(log.identity);
    const candidates = this.#candidates.getOrInsertComputed(name, () => {
      const found = this.#surplusIn(name).map((part) => this.#candidateOf(name, part));
      return found.filter((candidate) => candidate !== null);
    });
    this.#byStream.set(log.stream, candidates);
    return candidates;
  }

  #recognize(candidates: Candidate[], payload: Uint8Array): void {
    for (let position = 0; position < payload.length && candidates.length > 0;) {
      const frame = this.#framing.frame(payload, position);
      if (frame === null) return;
      const header = payload.subarray(position, position + this.#framing.headerBytes);
      remove(candidates, (each) => each.baseOffset === frame.baseOffset && sameBytes(each.header, header));
      position += frame.sizeBytes;
    }
  }

  #surplusIn(name: string): SurplusPart[] {
    const directory = `${this.#directory}/${name}`;
    const known = new Map<string, number>();
    for (const { baseOffset, sizeBytes } of this.#known.get(name) ?? []) {
      known.set(segmentFileName(baseOffset, "log"), sizeBytes);
    }
    const active = [...known.keys()].at(-1);
    return this.#disk
      .list(directory)
      .filter((file) => isLogFileName(file) && (file === active || !known.has(file)))
      .map((file) => ({ name: file, position: known.get(file) ?? 0 }))
      .filter((part) => this.#read(`${directory}/${part.name}`, part.position, 1) !== null);
  }

  #isOnDisk(directory: string, candidate: Candidate): boolean {
    if (!this.#disk.exists(`${this.#directory}/${directory}/${candidate.name}`)) return false;
    const now = this.#candidateOf(directory, candidate);
    return now !== null && sameBytes(now.header, candidate.header);
  }

  /** Returns null unless the part starts with an intact batch. */
  #candidateOf(directory: string, part: SurplusPart): Candidate | null {
    const path = `${this.#directory}/${directory}/${part.name}`;
    const header = this.#read(path, part.position, this.#framing.headerBytes);
    const frame = header && this.#framing.frame(header, 0);
    const batch = frame && this.#read(path, part.position, frame.sizeBytes);
    if (!header || !frame || !batch || !this.#framing.verify(batch)) return null;
    return { ...part, baseOffset: frame.baseOffset, header, checksum: crc32c(batch) };
  }

  /** Returns null if the file is too short. */
  #read(path: string, position: number, sizeBytes: number): Uint8Array | null {
    return withFile(this.#disk, path, "read", (file) => {
      if (file.size() < position + sizeBytes) return null;
      const bytes = new Uint8Array(sizeBytes);
      file.read(bytes, position);
      return bytes;
    });
  }
}

function recognizeStored(candidates: Candidate[], { baseOffset, batches }: StoredBatches): void {
  let offset = baseOffset;
  for (const { checksum, lastOffset } of batches) {
    remove(candidates, (each) => each.baseOffset === offset && each.checksum === checksum);
    offset = lastOffset + 1;
  }
}

function remove<Item>(items: Item[], removed: (item: Item) => boolean): void {
  for (let at = items.length - 1; at >= 0; at--) if (removed(items[at]!)) items.splice(at, 1);
}
