/** Converts between the arguments and results of `node:fs` and those of memfs, where the two differ. */
import { join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { mainGlobal } from "./realms.ts";

const { Dirent, Stats, constants } = mainGlobal.process.getBuiltinModule("node:fs");

export const WRITES_DATA = ["appendFile", "writeFile"];

/** Returns a path as the caller wrote it, or null for anything else, so that the operation itself rejects it. */
export function textOf(value: unknown): string | null {
  if (typeof value === "string") return value;
  if (ArrayBuffer.isView(value)) return Buffer.from(value as Uint8Array).toString();
  return Object(value).protocol === "file:" ? fileURLToPath(String(value)) : null;
}

/** Returns an absolute path, or null. An empty path does not name the working directory. */
export function pathOf(value: unknown): string | null {
  const text = textOf(value);
  return text ? resolve(text) : null;
}

export function invalidType(name: string, expected: string): TypeError {
  const error = new mainGlobal.TypeError(`The "${name}" argument must be ${expected}`);
  return Object.assign(error, { code: "ERR_INVALID_ARG_TYPE" });
}

export function systemError(code: string, syscall: string, path: string): Error {
  return Object.assign(new mainGlobal.Error(`${code}: ${syscall} '${path}'`), { code, syscall, path });
}

/** Takes the arguments of a synchronous operation, and fills in the defaults that memfs lacks. */
export function toVolumeArguments(operation: string, args: readonly unknown[]): readonly unknown[] {
  const [first, second, third] = args;
  if (operation === "open") return [first, toFlag(second ?? "r"), third ?? undefined];
  if (operation === "readFile") return [first, withFlag(second)];
  if (WRITES_DATA.includes(operation)) return [first, toBuffer(second, third), withFlag(third)];
  if (operation.endsWith("truncate")) return [first, Math.max(0, Number(second ?? 0))];
  if (operation === "mkdir" && typeof second === "string") return [first, { mode: second }];
  if (operation === "read") return args.map((each) => (typeof each === "bigint" ? Number(each) : each));
  return args;
}

/** `fs.read(fd[, options], callback)` allocates the buffer, unless the options have one. */
export function withReadBuffer(args: readonly unknown[]): readonly unknown[] {
  const [descriptor, options] = args;
  if (args.length > 2 || ArrayBuffer.isView(options)) return args;
  return [descriptor, Object(options).buffer ?? Buffer.alloc(16_384), Object(options)];
}

/** The promise API also writes streams and other iterables. */
export function isIterable(data: unknown): data is AsyncIterable<unknown> {
  if (typeof data !== "object" || data === null || ArrayBuffer.isView(data)) return false;
  return Symbol.asyncIterator in data || Symbol.iterator in data;
}

export function throwIfAborted(options: unknown): void {
  const { aborted, reason: cause } = Object(Object(options).signal);
  if (!aborted) return;
  const error = new mainGlobal.Error("The operation was aborted", { cause });
  throw Object.assign(error, { name: "AbortError", code: "ABORT_ERR" });
}

/** memfs lacks the flags for synchronous appending. */
function toFlag(flag: unknown): unknown {
  return typeof flag === "string" ? flag.replace(/^(as|sa)/, "a") : flag;
}

function withFlag(options: unknown): unknown {
  const { flag } = Object(options);
  return flag === undefined ? options : { ...Object(options), flag: toFlag(flag) };
}

function toBuffer(data: unknown, options: unknown): Buffer {
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  if (typeof data !== "string") throw invalidType("data", "a string, Buffer, TypedArray, or DataView");
  const encoding = typeof options === "string" ? options : Object(options).encoding;
  // memfs rejects an unknown encoding.
  return Buffer.from(data, Buffer.isEncoding(encoding) ? encoding : "utf8");
}

/** Gives a result the classes of Node.js, and replaces the absolute path in it with the one that the caller passed. */
export function toNodeResult(operation: string, [first, options]: readonly unknown[], result: unknown): unknown {
  if (/^[fl]?stat$/.test(operation) && typeof Object(result).mode === "number") {
    return Object.setPrototypeOf(result, Stats.prototype);
  }
  if (operation === "opendir")
    return Object.defineProperty(result, "path", { value: ArrayBuffer.isView(first) ? first : textOf(first) });
  if (operation !== "readdir") return result;
  if (!Object(options).withFileTypes)
    return Buffer.isBuffer(Object(result)[0]) ? (result as Buffer[]).sort(Buffer.compare) : result;
  const given = textOf(first)!;
  return (result as InstanceType<typeof Dirent>[]).map((entry) => {
    const below = relative(resolve(given), String(entry.parentPath));
    return Reflect.construct(Dirent, [entry.name, typeOf(entry), below === "" ? given : join(given, below)]);
  });
}

function typeOf(entry: InstanceType<typeof Dirent>): unknown {
  const types = { FILE: entry.isFile(), DIR: entry.isDirectory(), LINK: entry.isSymbolicLink() };
  const others = { FIFO: entry.isFIFO(), SOCKET: entry.isSocket() };
  const [type = "UNKNOWN"] = Object.entries({ ...types, ...others }).find(([, is]) => is) ?? [];
  return Reflect.get(constants, `UV_DIRENT_${type}`);
}

/** Replaces the absolute paths in an error with those that the caller passed. */
export function toNodeError(error: unknown, args: readonly unknown[]): unknown {
  const fields = Object(error);
  for (const [index, key] of ["path", "dest"].entries()) {
    if (typeof fields[key] !== "string" || fields[key] !== pathOf(args[index])) continue;
    const given = textOf(args[index]);
    Object.assign(fields, { message: fields.message.replace(`'${fields[key]}'`, () => `'${given}'`), [key]: given });
  }
  return error;
}
