/*
 * A scan is a task that verifies stored data. Each read is paced, with its size in bytes as the cost, so that the
 * caller decides when it happens (ADR 47). The node keeps running in between, so every read checks that its file is
 * still the one that the scan started with.
 */
import { type CorruptionLocation, isDataLoss } from "../errors.ts";
import { sizeOf } from "../file-io.ts";
import type { Disk, DiskFile } from "../ports.ts";
import { paced, type Task } from "../tasks/index.ts";

/** Corruption that two consecutive scans of a file have found. */
export interface Corruption extends CorruptionLocation {
  readonly reason: string;
}

/** The result of a scan of one file. `changed` means that the file was deleted, replaced or truncated meanwhile. */
export type FileVerdict = "intact" | "changed" | Corruption;

export interface ScannedFile {
  readonly disk: Pick<Disk, "open" | "exists">;
  readonly path: string;
  /** Maximum size of one read. */
  readonly stepBytes: number;
  /** Whether the bytes that the file had when the scan started must still be there. */
  isCurrent(): boolean;
  /** Returns the writer's handle if the file has unsynced writes, which may be in memory only. */
  unsynced?(): DiskFile | null;
}

/** Ends the scan of a file early. */
class VerdictError extends Error {
  readonly verdict: FileVerdict;

  constructor(verdict: FileVerdict) {
    super("the scan has ended");
    this.verdict = verdict;
  }
}

/** Runs a scan that uses {@link ScanReader}s. Rethrows errors that are no sign of corruption, such as `EMFILE`. */
export function* verdictOf(scan: Task): Task<FileVerdict> {
  try {
    yield* scan;
    return "intact";
  } catch (error) {
    if (error instanceof VerdictError) return error.verdict;
    throw error;
  }
}

/** Like {@link verdictOf}, but repeats a scan that finds corruption, because a read can go wrong once. */
export function* confirmedVerdictOf(scan: () => Task): Task<FileVerdict> {
  const verdict = yield* verdictOf(scan());
  return typeof verdict === "string" ? verdict : yield* verdictOf(scan());
}

/** Reads a file sequentially, in steps. It holds no descriptor between steps, so a scan can simply be abandoned. */
export class ScanReader {
  readonly #file: ScannedFile;
  readonly #sizeBytes: number;
  #window = new Uint8Array(0);
  #start = 0;

  /** @param sizeBytes Length of the part that must exist. Defaults to the current size of the file. */
  constructor(file: ScannedFile, sizeBytes?: number) {
    this.#file = file;
    this.#sizeBytes = sizeBytes ?? this.#currentSize();
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Returns the bytes of a range. Ends the scan if they are missing or unreadable, or if the file has changed. */
  *read(position: number, length: number): Task<Uint8Array> {
    if (position + length > this.#sizeBytes) this.corrupt(position, "the data extends past the end of the file");
    if (position < this.#start || position + length > this.#start + this.#window.length) {
      yield* this.#load(position, length);
    }
    return this.#window.subarray(position - this.#start, position - this.#start + length);
  }

  /** Ends the scan with a finding. */
  corrupt(position: number, reason: string): never {
    throw new VerdictError(this.#file.isCurrent() ? { file: this.#file.path, position, reason } : "changed");
  }

  *#load(position: number, length: number): Task {
    const { stepBytes } = this.#file;
    const kept = this.#window.subarray(position < this.#start ? this.#window.length : position - this.#start);
    const window = new Uint8Array(Math.min(Math.max(length, kept.length + stepBytes), this.#sizeBytes - position));
    window.set(kept);
    for (let at = kept.length; at < window.length; at += stepBytes) {
      yield* this.#step(window.subarray(at, at + stepBytes), position + at);
    }
    this.#window = window;
    this.#start = position;
  }

  *#step(target: Uint8Array, position: number): Task {
    let outcome = 0 as Error | number;
    yield* paced(target.length, (done) => {
      if (!this.#file.isCurrent()) return done();
      readOnce(this.#file, { target, position }, (error, count) => {
        outcome = error ?? count;
        done();
      });
    });
    if (!this.#file.isCurrent()) {
      SIMULATION: globalThis.chronikSometimes?.("a file changes while it is scrubbed");
      throw new VerdictError("changed");
    }
    if (typeof outcome !== "number") this.#failed(position, outcome);
    if (outcome < target.length) this.corrupt(position + outcome, "the file ends here");
  }

  #currentSize(): number {
    try {
      return sizeOf(this.#file.disk, this.#file.path);
    } catch (error) {
      return this.#failed(0, error as Error);
    }
  }

  #failed(position: number, error: Error): never {
    if (!isDataLoss(error)) throw error;
    return this.corrupt(position, `the file cannot be read: ${error.message}`);
  }
}

/** Reads synced data through a descriptor of its own and past the page cache, as the next startup would find it. */
function readOnce(
  file: ScannedFile,
  { target, position }: { readonly target: Uint8Array; readonly position: number },
  done: (error: Error | null, sizeBytes: number) => void,
): void {
  let own: DiskFile | null = null;
  const end: typeof done = (error, count) => {
    own?.close();
    done(error, count);
  };
  let count: number;
  try {
    let handle = file.unsynced?.() ?? null;
    if (handle === null) handle = own = file.disk.open(file.path, "read");
    if (own?.readUncached !== undefined) return own.readUncached(target, position, end);
    if (handle.readLater !== undefined) return handle.readLater(target, position, end);
    count = handle.read(target, position);
  } catch (error) {
    return end(error as Error, 0);
  }
  end(null, count);
}
