/**
 * The file system of one start of a process, as in a container: it reads the real files, and its changes stay in memory
 * until it ends. A file is copied to memory when it is changed or opened, so no descriptor is a real one.
 */
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { loadLibrary } from "./libraries.ts";
import { mainGlobal } from "./realms.ts";
import { outside } from "./virtual-process.ts";

type Volume = InstanceType<typeof import("memfs").Volume>;

/** Operations that only read the path in their first argument. */
const READS = ["access", "exists", "lstat", "readFile", "readdir", "readlink", "realpath", "stat"];
/** Operations that need the file in memory, and how many of their first arguments are paths. */
const CHANGES: Readonly<Record<string, number>> = {
  ...{ appendFile: 1, chmod: 1, chown: 1, mkdir: 1, mkdtemp: 1, open: 1, rm: 1, rmdir: 1, truncate: 1 },
  ...{ unlink: 1, utimes: 1, writeFile: 1, copyFile: 2, link: 2, rename: 2 },
};
const ON_DESCRIPTORS = [
  ...["close", "fchmod", "fchown", "fdatasync", "fstat", "fsync", "ftruncate", "futimes"],
  ...["read", "readv", "write", "writev"],
];
/** These also act on what a directory contains. */
const RECURSIVE = ["rename", "rm", "rmdir"];
/** Their contents differ from run to run, so they appear to be missing. */
const VOLATILE = /^\/(proc|sys|dev)(\/|$)/;

/** The names of the simulated operations, without the suffix `Sync`. */
export const FILE_OPERATIONS: ReadonlySet<string> = new Set([...READS, ...Object.keys(CHANGES), ...ON_DESCRIPTORS]);

const real = mainGlobal.process.getBuiltinModule("node:fs");

export class ProcessFiles {
  #volume: Volume | null = null;
  /** The paths for which the volume is the truth, even if it does not have them. */
  readonly #copied = new Set<string>();

  /** Performs an operation synchronously. It must be called in the process, whose directory and clock it uses. */
  run(operation: string, args: readonly unknown[]): unknown {
    const [first, ...others] = args;
    if (typeof first === "number") return this.#inMemory(operation, args);
    if (!READS.includes(operation)) return this.#inMemory(operation, this.#copyPaths(operation, args));
    const path = pathOf(first);
    if (path === null || (!this.#isInMemory(path) && !VOLATILE.test(path))) {
      return outside(() => Reflect.get(real, `${operation}Sync`)(path ?? first, ...others));
    }
    if (operation === "readdir") this.#copyEntries(path, Object(others[0]).recursive === true);
    return this.#inMemory(operation, [path, ...others]);
  }

  /** `fs.promises.open` */
  openHandle(args: readonly unknown[]): Promise<unknown> {
    const { promises } = this.#open();
    return Reflect.apply(promises.open, promises, this.#copyPaths("open", args));
  }

  /** A renamed directory brings files that were never copied under their new paths. */
  #isInMemory(path: string): boolean {
    return this.#copied.has(path) || this.#volume?.existsSync(path) === true;
  }

  #inMemory(operation: string, args: readonly unknown[]): unknown {
    const volume = this.#open();
    return Reflect.apply(Reflect.get(volume, `${operation}Sync`), volume, args);
  }

  #open(): Volume {
    this.#volume ??= new (loadLibrary<typeof import("memfs")>("memfs").Volume)();
    return this.#volume;
  }

  /** Returns the arguments with absolute paths. */
  #copyPaths(operation: string, args: readonly unknown[]): unknown[] {
    return args.map((argument, index) => {
      const path = index < (CHANGES[operation] ?? 0) ? pathOf(argument) : null;
      if (path === null) return argument;
      this.#copy(path);
      if (RECURSIVE.includes(operation)) this.#copyEntries(path, true);
      return path;
    });
  }

  #copy(path: string): void {
    if (this.#copied.has(path)) return;
    const volume = this.#open();
    const parent = dirname(path);
    if (parent !== path) this.#copy(parent);
    this.#copied.add(path);
    // Its directory may have been deleted.
    if (VOLATILE.test(path) || volume.existsSync(path) || !volume.existsSync(parent)) return;
    const stats = outside(() => (real.existsSync(path) ? real.statSync(path) : null));
    if (stats?.isDirectory()) volume.mkdirSync(path);
    else if (stats?.isFile())
      volume.writeFileSync(
        path,
        outside(() => real.readFileSync(path)),
      );
  }

  #copyEntries(directory: string, isRecursive: boolean): void {
    const volume = this.#open();
    if (!volume.existsSync(directory) || !volume.statSync(directory).isDirectory()) return;
    const isDirectory = outside(() => real.existsSync(directory) && real.statSync(directory).isDirectory());
    for (const name of isDirectory ? outside(() => real.readdirSync(directory)) : []) {
      this.#copy(join(directory, name));
      if (isRecursive) this.#copyEntries(join(directory, name), true);
    }
  }
}

/** Returns null for anything but a path, so that the operation itself rejects it. */
function pathOf(value: unknown): string | null {
  if (typeof value === "string" || Buffer.isBuffer(value)) return resolve(value.toString());
  return Object(value).protocol === "file:" ? fileURLToPath(String(value)) : null;
}
