/**
 * The file `ages`, which stores a node's running time and the arrival times of its records, as JSON values by key.
 *
 * Each save appends the changed entries with a checksum, and the file is rewritten when it has doubled. Losing any save
 * only makes data look younger, so nothing waits for the disk, and the node also works if the file cannot be written.
 */
import type { Disk, DiskFile } from "@chronik/wal";
import {
  asciiBytes,
  asciiText,
  readFile,
  type Task,
  wait,
  withChecksum,
  withFile,
  withoutChecksum,
} from "@chronik/wal/internal";
import type { Logger } from "../../ports.ts";

const FILE = "ages";
/** The file may grow by this much in addition to doubling. */
const SLACK_BYTES = 64 * 1024;
/** A save begins with a line break, which ends a torn one before it. */
const SAVE = /\n\d+\n\{.*/g;

export class AgeFile {
  /** Whether the data directory had no such file. */
  readonly isNew: boolean;
  readonly #disk: Disk;
  readonly #logger: Logger;
  readonly #dataDir: string;
  readonly #path: string;
  readonly #entries = new Map<string, unknown>();
  readonly #changed = new Set<string>();
  #sizeBytes = 0;
  /** The size at which the file is rewritten. */
  #sizeBytesMax = SLACK_BYTES;
  #isSyncing = false;
  #isRewriting = false;
  #hasFailed = false;

  constructor({ disk, logger }: { readonly disk: Disk; readonly logger: Logger }, dataDir: string) {
    this.#disk = disk;
    this.#logger = logger;
    this.#dataDir = dataDir;
    this.#path = `${dataDir}/${FILE}`;
    this.isNew = !disk.exists(this.#path);
    if (!this.isNew) this.#attempt(() => this.#load());
  }

  get entries(): ReadonlyMap<string, unknown> {
    return this.#entries;
  }

  /** Null deletes the entry. The value must not be modified afterward. */
  set(key: string, value: unknown): void {
    this.#apply(key, value);
    this.#changed.add(key);
  }

  get hasChanges(): boolean {
    return this.#changed.size > 0;
  }

  /** Appends the changes, all or none. After a failure, the next call tries again. */
  save({ syncs }: { readonly syncs: boolean }): void {
    if (this.#isRewriting) return;
    this.#attempt(() => {
      const isMissing = !this.#disk.exists(this.#path);
      const bytes = this.#encode(isMissing ? this.#entries.keys() : this.#changed);
      withFile(this.#disk, this.#path, isMissing ? "create" : "open", (file) => {
        const position = file.size();
        file.write([bytes], position);
        this.#sizeBytes = position + bytes.length;
      });
      this.#changed.clear();
      this.#hasFailed = false;
      if (isMissing && syncs) this.#disk.syncFolder(this.#dataDir, (error) => this.#report(error));
      // On a stalled disk, syncs would pile up and take all threads.
      if (!syncs || this.#isSyncing) return;
      this.#sync(this.#disk.open(this.#path, "open"), (error) => this.#report(error));
    });
  }

  /** Replaces the file with its current entries, if most of it is outdated. */
  *compact(): Task {
    // Windows cannot replace a file that is open.
    if (this.#sizeBytes <= this.#sizeBytesMax || this.#isSyncing) return;
    const next = `${this.#path}.next`;
    const bytes = this.#encode(this.#entries.keys());
    this.#isRewriting = true;
    try {
      this.#disk.remove(next);
      withFile(this.#disk, next, "create", (file) => file.write([bytes], 0));
      yield* wait((done) => this.#sync(this.#disk.open(next, "open"), (error) => done(error ?? undefined)));
      this.#disk.rename(next, this.#path);
      this.#disk.syncFolder(this.#dataDir, (cause) => this.#report(cause));
      this.#sizeBytes = bytes.length;
      this.#sizeBytesMax = 2 * bytes.length + SLACK_BYTES;
    } catch (error) {
      this.#report(error as Error);
    } finally {
      this.#isRewriting = false;
    }
  }

  #load(): void {
    const text = asciiText(readFile(this.#disk, this.#path));
    let intactBytes = 0;
    for (const [save] of text.matchAll(SAVE)) {
      const json = withoutChecksum(save.slice(1));
      if (json === null) continue;
      intactBytes += save.length;
      for (const [key, value] of Object.entries(JSON.parse(json))) this.#apply(key, value);
    }
    this.#sizeBytes = text.length;
    if (intactBytes === text.length) return;
    this.#sizeBytesMax = 0;
    this.#logger.info("some stored ages are incomplete or corrupt, so data may expire later", { file: FILE });
  }

  #apply(key: string, value: unknown): void {
    if (value === null) this.#entries.delete(key);
    else this.#entries.set(key, value);
  }

  #encode(keys: Iterable<string>): Uint8Array {
    const entries = Array.from(keys, (key) => [key, this.#entries.get(key) ?? null]);
    return asciiBytes(`\n${withChecksum(JSON.stringify(Object.fromEntries(entries)))}`);
  }

  /** Syncs and closes the file. */
  #sync(file: DiskFile, done: (error: Error | null) => void): void {
    this.#isSyncing = true;
    file.datasync((error) => {
      this.#isSyncing = false;
      this.#attempt(() => file.close());
      done(error);
    });
  }

  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#report(error as Error);
    }
  }

  /** Logs the first of consecutive failures. */
  #report(error: Error | null): void {
    if (error === null || this.#hasFailed) return;
    this.#hasFailed = true;
    const message = "cannot read or write the stored ages, so data may expire later after a restart";
    this.#logger.warn(message, { file: FILE, reason: error.message });
  }
}
