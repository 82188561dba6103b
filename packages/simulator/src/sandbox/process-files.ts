/**
 * The file system of one start of a process, as in a container: it reads the real files, and its changes stay in memory
 * until it ends. A file is copied to memory when it is changed or opened, so no descriptor is a real one.
 */
import { basename, dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { createDevice, isDevice } from "./devices.ts";
import {
  isIterable,
  pathOf,
  systemError,
  textOf,
  throwIfAborted,
  toNodeError,
  toNodeResult,
  toVolumeArguments,
} from "./file-arguments.ts";
import { loadLibrary } from "./libraries.ts";
import { isReadOnly } from "./real-disk.ts";
import { mainGlobal } from "./realms.ts";
import { outside, type VirtualProcess } from "./virtual-process.ts";

type FileHandle = import("node:fs/promises").FileHandle;
type Volume = InstanceType<typeof import("memfs").Volume>;

/** Operations that read the path in their first argument. With a flag, `readFile` can also create or truncate it. */
const READS = ["access", "exists", "lstat", "readFile", "readdir", "readlink", "realpath", "stat"];
/** Operations that need the file in memory, and how many of their first arguments are paths. */
const CHANGES: Readonly<Record<string, number>> = {
  ...{ appendFile: 1, chmod: 1, chown: 1, mkdir: 1, mkdtemp: 0, open: 1, rm: 1, rmdir: 1, truncate: 1 },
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

/** Descriptors count down from here, so none is also a real one. */
const DESCRIPTOR_MAX = 0x7fff_ffff;
const UMASK = 0o022;

/** The names of the simulated operations, without the suffix `Sync`. */
export const FILE_OPERATIONS: ReadonlySet<string> = new Set([...READS, ...Object.keys(CHANGES), ...ON_DESCRIPTORS]);

const real = mainGlobal.process.getBuiltinModule("node:fs");

const filesByProcess = new WeakMap<VirtualProcess, ProcessFiles>();

export function filesOf(process: VirtualProcess): ProcessFiles {
  return filesByProcess.getOrInsertComputed(process, () => new ProcessFiles(process));
}

export class ProcessFiles {
  readonly #process: VirtualProcess;
  #volume: Volume | null = null;
  /** The paths for which the volume is the truth, even if it does not have them. */
  readonly #copied = new Set<string>();
  /** The real modification times by inode, with the fraction of a millisecond that memfs drops. */
  readonly #exactTimes = new Map<number, number>();
  /** The descriptor that stands for 0. */
  #input: unknown;

  constructor(process: VirtualProcess) {
    this.#process = process;
  }

  /** Performs an operation synchronously. It must be called in the process, whose directory and clock it uses. */
  run(operation: string, args: readonly unknown[]): unknown {
    try {
      return toNodeResult(operation, args, this.#run(operation, toVolumeArguments(operation, args)));
    } catch (error) {
      throw toNodeError(error, args);
    }
  }

  /** `fs.promises.open` */
  async openHandle(args: readonly unknown[]): Promise<unknown> {
    const volume = this.#open();
    const handle = Reflect.construct(volume.promises.FileHandle as new () => object, [
      volume,
      this.run("open", args),
    ]) as FileHandle;
    const forward = (operation: string) => async (argument: unknown) => this.run(operation, [handle, argument]);
    return Object.assign(handle, {
      stat: forward("fstat"),
      truncate: forward("ftruncate"),
      appendFile: (data: unknown, options: unknown) => this.writeAll("appendFile", [handle, data, options]),
      writeFile: (data: unknown, options: unknown) => this.writeAll("writeFile", [handle, data, options]),
      readLines: (options?: object) =>
        createInterface({ input: handle.createReadStream(options), crlfDelay: Number.POSITIVE_INFINITY }),
    });
  }

  /** `writeFile` and `appendFile` of the promise API, whose data may be an iterable. */
  async writeAll(operation: string, [file, data, options]: readonly unknown[]): Promise<void> {
    throwIfAborted(options);
    if (!isIterable(data)) return void this.run(operation, [file, data, options]);
    const { flag, mode } = Object(options);
    const isPath = textOf(file) !== null;
    const target = isPath ? this.run("open", [file, flag ?? (operation === "appendFile" ? "a" : "w"), mode]) : file;
    try {
      for await (const chunk of data) {
        throwIfAborted(options);
        this.run("writeFile", [target, chunk, options]);
      }
    } finally {
      if (isPath) this.run("close", [target]);
    }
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

  #run(operation: string, args: readonly unknown[]): unknown {
    const [first, ...others] = args;
    if (operation === "mkdtemp" && textOf(first) !== null) return this.#makeTemporary(textOf(first)!, others[0]);
    if (first === "" && operation !== "exists" && !Object(others[0]).force) throw systemError("ENOENT", operation, "");
    const path = pathOf(first);
    // A descriptor, a file handle, or an invalid argument.
    if (path === null) return first !== "" && this.#inMemory(operation, [this.#descriptorOf(first), ...others]);
    if (!READS.includes(operation) || !isReadOnly(operation, args)) {
      const absolute = this.#copyPaths(operation, args);
      if (operation === "rename") return this.#rename(path, absolute[1]);
      if (operation === "mkdir") return this.#makeDirectory(textOf(first)!, others[0]);
      // memfs would remove the target of the link.
      return this.#inMemory(operation === "rm" && this.#isLink(path) ? "unlink" : operation, absolute);
    }
    if (VOLATILE.test(path) || this.#leadsToMemory(path)) this.#copy(path);
    if (!this.#isInMemory(path)) return outside(() => Reflect.get(real, `${operation}Sync`)(path, ...others));
    if (operation === "readdir") this.#copyEntries(path, Object(others[0]).recursive === true);
    return this.#inMemory(operation, [path, ...others]);
  }

  #descriptorOf(file: unknown): unknown {
    if (file !== 0) return Object(file).fd ?? file;
    this.#input ??= this.run("open", ["/dev/stdin"]);
    return this.#input;
  }

  /** With `recursive`, it returns the first directory that it has created. */
  #makeDirectory(path: string, options: unknown): string | undefined {
    const volume = this.#open();
    let first = path;
    while (dirname(first) !== first && !volume.existsSync(resolve(dirname(first)))) first = dirname(first);
    if (first !== path && !Object(options).recursive) throw systemError("ENOENT", "mkdir", path);
    if (this.#inMemory("mkdir", [resolve(path), options]) !== undefined) return first;
    if (!volume.statSync(resolve(path)).isDirectory()) throw systemError("EEXIST", "mkdir", path);
    return undefined;
  }

  /** A prefix is not a path: it may end in a separator. */
  #makeTemporary(prefix: string, options: unknown): string | Buffer {
    const absolute = resolve(`${prefix}X`).slice(0, -1);
    this.#copy(dirname(`${absolute}X`));
    const created = String(this.#open().mkdtempSync(absolute));
    this.#open().chmodSync(created, 0o700);
    const path = Buffer.from(prefix + created.slice(absolute.length));
    const encoding = typeof options === "string" ? options : Object(options).encoding;
    return encoding === "buffer" ? path : path.toString(encoding ?? "utf8");
  }

  /** memfs would move the target of a link, and replace anything at the destination. */
  #rename(from: string, to: unknown): void {
    const volume = this.#open();
    const [source, target] = [from, to].map((path) => volume.lstatSync(path as string, { throwIfNoEntry: false }));
    if (source && target) {
      if (source.ino === target.ino) return;
      if (source.isDirectory() !== target.isDirectory()) {
        throw systemError(target.isDirectory() ? "EISDIR" : "ENOTDIR", "rename", from);
      }
      this.#inMemory(target.isDirectory() ? "rmdir" : "unlink", [to]);
    }
    if (!source?.isSymbolicLink()) return void this.#inMemory("rename", [from, to]);
    this.#inMemory("symlink", [volume.readlinkSync(from), to]);
    volume.unlinkSync(from);
  }

  #isLink(path: string): boolean {
    return this.#open().lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  }

  /** Whether a real symbolic link on the path leads to something that is in memory. */
  #leadsToMemory(path: string): boolean {
    return this.#volume !== null && this.#isInMemory(outside(() => followLinks(path)));
  }

  /** A renamed directory brings files that were never copied under their new paths. */
  #isInMemory(path: string): boolean {
    return this.#copied.has(path) || this.#volume?.existsSync(path) === true;
  }

  #inMemory(operation: string, args: readonly unknown[]): unknown {
    const volume = this.#open();
    const result: unknown = Reflect.apply(Reflect.get(volume, `${operation}Sync`), volume, args);
    const stats = Object(result);
    const exact = this.#exactTimes.get(stats.ino);
    if (exact !== undefined && Math.round(exact) === stats.mtimeMs) stats.mtimeMs = exact;
    return result;
  }

  #open(): Volume {
    this.#volume ??= createVolume();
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
    if (VOLATILE.test(path) || !volume.existsSync(parent) || !volume.statSync(parent).isDirectory()) return;
    const direct = join(String(volume.realpathSync(parent)), basename(path));
    if (direct !== path) this.#copy(direct);
    else if (!volume.existsSync(path) && !this.#isLink(path)) this.#copyRealFile(path);
  }

  #copyRealFile(path: string): void {
    const volume = this.#open();
    const stats = outside(() => lstatOrNull(path));
    if (stats?.isSymbolicLink()) {
      const target = outside(() => real.readlinkSync(path));
      volume.symlinkSync(target, path);
      this.#copy(resolve(dirname(path), target));
    } else if (stats?.isDirectory() || stats?.isFile()) {
      if (stats.isDirectory()) volume.mkdirSync(path);
      else
        volume.writeFileSync(
          path,
          outside(() => real.readFileSync(path)),
        );
      // The process may change every file, whichever user runs the test.
      volume.chmodSync(path, (stats.mode & 0o777) | (stats.isFile() ? 0o600 : 0o700));
      const node = volume._core.getResolvedLinkOrThrow(path).getNode();
      node.mtime = stats.mtime;
      this.#exactTimes.set(node.ino, stats.mtimeMs);
    }
  }

  /** @param visited Links can form a cycle. */
  #copyEntries(path: string, isRecursive: boolean, visited = new Set<string>()): void {
    const volume = this.#open();
    if (!volume.existsSync(path) || !volume.statSync(path).isDirectory()) return;
    const directory = String(volume.realpathSync(path));
    if (VOLATILE.test(directory) || visited.has(directory)) return;
    visited.add(directory);
    const isDirectory = outside(() => real.existsSync(directory) && real.statSync(directory).isDirectory());
    for (const name of isDirectory ? outside(() => real.readdirSync(directory)) : []) {
      this.#copy(join(directory, name));
      if (isRecursive) this.#copyEntries(join(directory, name), true, visited);
    }
  }
}

function createVolume(): Volume {
  const volume = new (loadLibrary<typeof import("memfs")>("memfs").Volume)();
  const { _core: core } = volume;
  const createNode = core.createNode.bind(core);
  let next = DESCRIPTOR_MAX;
  Object.assign(core, {
    // memfs has one counter for all volumes, so a descriptor would depend on the earlier seeds.
    newFdNumber: () => core.releasedFds.pop() ?? next--,
    createNode: (mode: number) => createNode(mode & ~UMASK),
  });
  return volume;
}

function lstatOrNull(path: string): import("node:fs").Stats | null {
  try {
    return real.lstatSync(path, { throwIfNoEntry: false }) ?? null;
  } catch {
    // A part of the path is a file, or cannot be read.
    return null;
  }
}

/** Resolves the real symbolic links in a path, whose last parts need not exist. */
function followLinks(path: string): string {
  if (real.existsSync(path)) return real.realpathSync.native(path);
  return dirname(path) === path ? path : join(followLinks(dirname(path)), basename(path));
}
