import type { Disk, DiskFile } from "@chronik/wal";
import { MemoryDirectory, systemError } from "./memory-directory.ts";
import { SharedBytes } from "./shared-bytes.ts";

/** An in-memory disk. There is nothing to flush, so every sync completes on the next event loop turn. */
export class MemoryDisk implements Disk {
  readonly #root: MemoryDirectory;

  constructor(root = new MemoryDirectory()) {
    this.#root = root;
  }

  /** Returns an independent copy-on-write snapshot. */
  copy(): MemoryDisk {
    return new MemoryDisk(this.#root.copy());
  }

  /** Frees the memory of all files. Copies are unaffected. */
  clear(): void {
    this.#root.entries.clear();
  }

  /** Memory used by its files, including shared chunks. */
  get heldBytes(): number {
    return this.#root.heldBytes;
  }

  open(path: string, mode: "create" | "open" | "read"): DiskFile {
    const { directory, name } = this.#root.locate(path, "open");
    const found = directory.entries.get(name);
    if (mode === "create") {
      if (found !== undefined) throw systemError("EEXIST", "open", path);
      const bytes = new SharedBytes();
      directory.entries.set(name, bytes);
      return new MemoryFile(bytes, { writable: true });
    }
    if (found === undefined) throw systemError("ENOENT", "open", path);
    if (found instanceof MemoryDirectory) throw systemError("EISDIR", "open", path);
    return new MemoryFile(found, { writable: mode === "open" });
  }

  exists(path: string): boolean {
    return this.#root.find(path) !== undefined;
  }

  list(path: string): string[] {
    const directory = this.#root.find(path);
    if (directory instanceof SharedBytes) throw systemError("ENOTDIR", "scandir", path);
    return directory === undefined ? [] : [...directory.entries.keys()].sort();
  }

  makeFolder(path: string): void {
    this.#root.make(path);
  }

  rename(from: string, to: string): void {
    const source = this.#root.locate(from, "rename");
    const target = this.#root.locate(to, "rename");
    const entry = source.directory.entries.get(source.name);
    if (entry === undefined) throw systemError("ENOENT", "rename", from);
    const replaced = target.directory.entries.get(target.name);
    if (replaced === entry) return;
    if (replaced instanceof MemoryDirectory) {
      if (entry instanceof SharedBytes) throw systemError("EISDIR", "rename", to);
      if (replaced.entries.size > 0) throw systemError("ENOTEMPTY", "rename", to);
    } else if (replaced !== undefined && entry instanceof MemoryDirectory) throw systemError("ENOTDIR", "rename", to);
    source.directory.entries.delete(source.name);
    target.directory.entries.set(target.name, entry);
  }

  remove(path: string): void {
    if (!this.exists(path)) return;
    const { directory, name } = this.#root.locate(path, "rm");
    directory.entries.delete(name);
  }

  syncFolder(path: string, done: (error: Error | null) => void): void {
    const error = this.exists(path) ? null : systemError("ENOENT", "open", path);
    setImmediate(done, error);
  }

  syncFolderNow(path: string): void {
    if (!this.exists(path)) throw systemError("ENOENT", "open", path);
  }
}

/** An open file. Stays usable after it is unlinked. */
class MemoryFile implements DiskFile {
  /** Null once it is closed. */
  #bytes: SharedBytes | null;
  readonly #writable: boolean;

  constructor(bytes: SharedBytes, { writable }: { readonly writable: boolean }) {
    this.#bytes = bytes;
    this.#writable = writable;
  }

  read(target: Uint8Array, position: number): number {
    return this.#open("read").read(target, position);
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    const bytes = this.#forWriting("write");
    let at = position;
    for (const buffer of buffers) {
      bytes.write(buffer, at);
      at += buffer.length;
    }
  }

  datasync(done: (error: Error | null) => void): void {
    setImmediate(done, this.#bytes === null ? systemError("EBADF", "fdatasync") : null);
  }

  datasyncNow(): void {
    this.#open("fdatasync");
  }

  truncate(sizeBytes: number): void {
    this.#forWriting("ftruncate").resize(sizeBytes);
  }

  size(): number {
    return this.#open("fstat").sizeBytes;
  }

  close(): void {
    this.#bytes = null;
  }

  #open(call: string): SharedBytes {
    if (this.#bytes === null) throw systemError("EBADF", call);
    return this.#bytes;
  }

  #forWriting(call: string): SharedBytes {
    if (!this.#writable) throw systemError("EBADF", call);
    return this.#open(call);
  }
}
