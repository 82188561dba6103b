import { SharedBytes } from "./shared-bytes.ts";

export type Entry = MemoryDirectory | SharedBytes;

/** The limit of most file systems. */
const NAME_BYTES_MAX = 255;

/** An in-memory directory tree. */
export class MemoryDirectory {
  readonly entries = new Map<string, Entry>();

  /** Returns an independent recursive copy. */
  copy(): MemoryDirectory {
    const copy = new MemoryDirectory();
    for (const [name, entry] of this.entries) copy.entries.set(name, entry.copy());
    return copy;
  }

  get heldBytes(): number {
    let sum = 0;
    for (const entry of this.entries.values()) sum += entry.heldBytes;
    return sum;
  }

  /** Returns undefined if the path does not exist. */
  find(path: string): Entry | undefined {
    let entry: Entry | undefined = this;
    for (const name of namesIn(path)) entry = entry instanceof MemoryDirectory ? entry.entries.get(name) : undefined;
    return entry;
  }

  /** Creates the directory and any missing parents. */
  make(path: string): void {
    let directory: MemoryDirectory = this;
    for (const name of namesIn(path)) {
      let next = directory.entries.get(name);
      if (next instanceof SharedBytes) throw systemError("ENOTDIR", "mkdir", path);
      if (next === undefined) {
        checkName(name, "mkdir", path);
        next = new MemoryDirectory();
        directory.entries.set(name, next);
      }
      directory = next;
    }
  }

  /** Returns the parent directory of a path and the entry's name in it. */
  locate(path: string, call: string): { readonly directory: MemoryDirectory; readonly name: string } {
    const names = namesIn(path);
    const name = names.pop() ?? "";
    const directory = this.find(names.join("/"));
    if (directory === undefined) throw systemError("ENOENT", call, path);
    if (directory instanceof SharedBytes) throw systemError("ENOTDIR", call, path);
    checkName(name, call, path);
    return { directory, name };
  }
}

const MESSAGES = {
  EBADF: "bad file descriptor",
  EEXIST: "file already exists",
  EISDIR: "illegal operation on a directory",
  ENAMETOOLONG: "name too long",
  ENOENT: "no such file or directory",
  ENOTDIR: "not a directory",
  ENOTEMPTY: "directory not empty",
} as const;

/** Builds an error shaped like a Node.js system error. */
export function systemError(code: keyof typeof MESSAGES, syscall: string, path?: string): Error {
  const message = `${code}: ${MESSAGES[code]}, ${syscall}${path === undefined ? "" : ` '${path}'`}`;
  return Object.assign(new Error(message), { code, syscall, ...(path !== undefined && { path }) });
}

/** On Windows, the configuration resolves the data directory to a path with backslashes. */
function namesIn(path: string): string[] {
  return path.split(/[/\\]/).filter((name) => name !== "");
}

function checkName(name: string, call: string, path: string): void {
  if (Buffer.byteLength(name) > NAME_BYTES_MAX) throw systemError("ENAMETOOLONG", call, path);
}
