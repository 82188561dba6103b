/**
 * The file system of one start of a process, as in a container: it reads the real files, and its changes stay in memory
 * until it ends. A file is copied to memory when it is changed or opened, so no descriptor is a real one.
 */
import { dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { createDevice, isDevice } from "./devices.ts";
import { loadLibrary } from "./libraries.ts";
import { isReadOnly } from "./real-disk.ts";
import { mainGlobal } from "./realms.ts";
import { outside, type VirtualProcess } from "./virtual-process.ts";

type Volume = InstanceType<typeof import("memfs").Volume>;

/** Operations that read the path in their first argument. With a flag, `readFile` can also create or truncate it. */
const READS = ["access", "exists", "lstat", "readFile", "readdir", "readlink", "realpath", "stat"];
/** Operations that need the file in memory, and how many of their first arguments are paths. */
const CHANGES: Readonly<Record<string, number>> = {
  ...{ appendFile: 1, chmod: 1, chown: 1, mkdir: 1, mkdtemp: 1, open: 1, rm: 1, rmdir: 1, truncate: 1 },
  ...{ unlink: 1, utimes: 1, writeFile: 1, copyFile: 2, link: 2, rename: 2 },
  ...{ cp: 2, lchmod: 1, lchown: 1, lutimes: 1, opendir: 1, readFile: 1, statfs: 1 },
};
const ON_DESCRIPTORS = [
  ...["close", "fchmod", "fchown", "fdatasync", "fstat", "fsync", "ftruncate", "futimes"],
  ...["read", "readv", "write", "writev"],
];
/** These also act on what a directory contains. */
const RECURSIVE = ["cp", "rename", "rm", "rmdir"];
/** Their contents differ from run to run, so they appear to be missing, except for a few devices. */
const VOLATILE = /^\/(proc|sys|dev)(\/|$)/;

/** The names of the simulated operations, without the suffix `Sync`. */
export const FILE_OPERATIONS: ReadonlySet<string> = new Set([...READS, ...Object.keys(CHANGES), ...ON_DESCRIPTORS]);

const real = mainGlobal.process.getBuiltinModule("node:fs");

const filesByProcess = new WeakMap<VirtualProcess, ProcessFiles>();

export function filesOf(process: VirtualProcess): ProcessFiles {
  const files = filesByProcess.get(process) ?? new ProcessFiles(process);
  filesByProcess.set(process, files);
  return files;
}

export class ProcessFiles {
  readonly #process: VirtualProcess;
  #volume: Volume | null = null;
  /** The paths for which the volume is the truth, even if it does not have them. */
  readonly #copied = new Set<string>();

  constructor(process: VirtualProcess) {
    this.#process = process;
  }

  /** Performs an operation synchronously. It must be called in the process, whose directory and clock it uses. */
  run(operation: string, args: readonly unknown[]): unknown {
    const [first, ...others] = args;
    const path = pathOf(first);
    // A descriptor, a file handle, or an invalid argument.
    if (path === null) return this.#inMemory(operation, [Object(first).fd ?? first, ...others]);
    if (!READS.includes(operation) || !isReadOnly(operation, args)) {
      return this.#inMemory(operation, this.#copyPaths(operation, args));
    }
    if (VOLATILE.test(path)) this.#copy(path);
    if (!this.#isInMemory(path)) return outside(() => Reflect.get(real, `${operation}Sync`)(path, ...others));
    if (operation === "readdir") this.#copyEntries(path, Object(others[0]).recursive === true);
    return this.#inMemory(operation, [path, ...others]);
  }

  /** `fs.promises.open` */
  async openHandle(args: readonly unknown[]): Promise<unknown> {
    const { promises } = this.#open();
    const handle = await Reflect.apply(promises.open, promises, this.#copyPaths("open", args));
    const readLines = (options?: object) =>
      createInterface({ input: handle.createReadStream(options), crlfDelay: Number.POSITIVE_INFINITY });
    return Object.assign(handle, { readLines });
  }

  /** `fs.promises.cp`, whose filter may be asynchronous. */
  async copyTree(args: readonly unknown[]): Promise<void> {
    const { promises } = this.#open();
    await Reflect.apply(promises.cp, promises, this.#copyPaths("cp", args));
  }

  /** Returns the text of a file that the process has opened or written, or null for any other path. */
  textInMemory(path: string): string | null {
    if (!this.#copied.has(path) || !this.#open().statSync(path, { throwIfNoEntry: false })?.isFile()) return null;
    return String(this.#open().readFileSync(path));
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
      if (operation === "opendir") this.#copyEntries(path, Object(args[1]).recursive === true);
      return path;
    });
  }

  #copy(path: string): void {
    if (this.#copied.has(path)) return;
    const volume = this.#open();
    const parent = dirname(path);
    if (parent !== path) this.#copy(parent);
    this.#copied.add(path);
    if (isDevice(path)) createDevice(volume, path, this.#process);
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
    if (VOLATILE.test(directory)) return;
    const isDirectory = outside(() => real.existsSync(directory) && real.statSync(directory).isDirectory());
    for (const name of isDirectory ? outside(() => real.readdirSync(directory)) : []) {
      this.#copy(join(directory, name));
      if (isRecursive) this.#copyEntries(join(directory, name), true);
    }
  }
}

/** Returns null for anything but a path, so that the operation itself rejects it. */
function pathOf(value: unknown): string | null {
  if (typeof value === "string") return resolve(value);
  if (ArrayBuffer.isView(value)) return resolve(Buffer.from(value as Uint8Array).toString());
  return Object(value).protocol === "file:" ? resolve(fileURLToPath(String(value))) : null;
}
