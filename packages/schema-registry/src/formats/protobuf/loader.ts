/** Parses a schema, which is .proto text or a base64 `FileDescriptorProto`, with the files that it references. */
import { Buffer } from "node:buffer";
import { type DescMessage, fromBinary } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import {
  DescriptorProtoSchema,
  EnumDescriptorProtoSchema,
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
} from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, type SchemaSource } from "../format.ts";
import { LIMITS } from "../limits.ts";
import { builtInFiles } from "./built-in.ts";
import { decompile } from "./decompiler.ts";
import { fieldsOf } from "./fields.ts";
import { quote } from "./literals.ts";
import { parseFile, TYPE_ELEMENTS } from "./parser.ts";
import { printFile } from "./printer.ts";
import { Scope, type SourceFile } from "./symbols.ts";
import { Budget, type File, SourceError } from "./syntax.ts";

/** The file name of the schema itself. Confluent uses the same one. */
export const ROOT_FILE = "default";

export interface LoadedSchema extends SourceFile {
  readonly root: Scope;
  readonly referenced: readonly SourceFile[];
  /** Returns a referenced or built-in file. */
  fileAt(path: string): SourceFile | undefined;
}

let builtIn: { readonly root: Scope; readonly files: ReadonlyMap<string, SourceFile> } | undefined;

export function loadSchema(source: SchemaSource): LoadedSchema {
  builtIn ??= loadBuiltInFiles();
  const shared = builtIn;
  const { isStored } = source;
  const budget = new Budget(isStored);
  const tree = readTree(ROOT_FILE, source.text, budget, isStored);
  const files = new Map<string, SourceFile>();
  // The traversal is breadth first, so if two versions of a file are referenced, the nearest one is used.
  const queue = new Set([source]);
  for (const { references } of queue) {
    for (const reference of references) {
      const { name: path, text } = reference;
      if (!files.has(path)) files.set(path, { path, tree: readTree(path, text, budget, isStored) });
      queue.add(reference);
    }
  }
  const fileAt = (path: string): SourceFile | undefined => files.get(path) ?? shared.files.get(path);
  const imported = new Set<SourceFile>();
  const root = new Scope(shared.root, { imported, isStored, size: 0 });
  const schema = { path: ROOT_FILE, tree, root, referenced: [...files.values()], fileAt };
  for (const { tree } of imported.add(schema)) {
    for (const file of tree.imports.map(({ path }) => fileAt(path))) if (file) imported.add(file);
  }
  // If several files declare a name, the last one counts, so those that are imported come last.
  const declaring = [...imported].filter((file) => file !== shared.files.get(file.path));
  for (const file of [...new Set([...declaring, ...files.values()])].reverse()) {
    reportErrors(file.path, undefined, () => root.declareFile(file));
  }
  return schema;
}

/** Runs `work`, and converts its errors to `InvalidSchemaError`, with a position if the `text` is given. */
export function reportErrors<T>(file: string, text: string | undefined, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    let { message } = error;
    if (error.at !== undefined && text !== undefined && !isBase64(text)) {
      const lines = text.slice(0, error.at).split("\n");
      message += ` at line ${lines.length}, column ${lines.at(-1)!.length + 1}`;
    }
    throw new InvalidSchemaError(file === ROOT_FILE ? message : `${message} in ${quote(file)}`, { cause: error });
  }
}

/** Returns `undefined` if the text is not a descriptor, so that the parser reports what is wrong with it. */
export function readDescriptor(text: string, isStored: boolean | undefined): FileDescriptorProto | undefined {
  if (!isBase64(text)) return undefined;
  const bytes = Buffer.from(text, "base64");
  try {
    checkWireFormat(FileDescriptorProtoSchema, bytes, new Budget(isStored), 0);
    const descriptor = fromBinary(FileDescriptorProtoSchema, bytes, { recursionLimit: LIMITS.depth + 1 });
    const { name, syntax, messageType, enumType } = descriptor;
    return name || syntax || messageType.length > 0 || enumType.length > 0 ? descriptor : undefined;
  } catch (error) {
    if (error instanceof SourceError) throw error;
    return undefined;
  }
}

/** A descriptor is parsed from its text, so that it means the same as the text that is stored for it. */
function readTree(path: string, text: string, budget: Budget, isStored: boolean | undefined): File {
  return reportErrors(path, text, () => {
    const descriptor = readDescriptor(text, isStored);
    return parseFile(descriptor ? printFile(decompile(descriptor)) : text, budget);
  });
}

function loadBuiltInFiles(): NonNullable<typeof builtIn> {
  const root = new Scope();
  const files = new Map<string, SourceFile>();
  for (const [path, source] of builtInFiles()) {
    files.set(path, { path, tree: typeof source === "string" ? parseFile(source, new Budget()) : decompile(source) });
    root.declareFile(files.get(path)!);
  }
  return { root, files };
}

function isBase64(text: string): boolean {
  return /^[A-Za-z\d][A-Za-z\d+/]*={0,2}$/.test(text.trim());
}

/** Counts the messages before they are decoded, because two bytes can stand for an object with a dozen arrays. */
function checkWireFormat(type: DescMessage, bytes: Uint8Array, budget: Budget, depth: number): void {
  if (depth > LIMITS.depth) throw new SourceError(`the schema is nested more than ${LIMITS.depth} levels deep`);
  if (bytes.length === 0) return;
  const reader = new BinaryReader(bytes);
  while (reader.pos < reader.len) {
    const [number, wireType] = reader.tag();
    const field = fieldsOf(type).get(number);
    const isType = field?.message === DescriptorProtoSchema || field?.message === EnumDescriptorProtoSchema;
    if (!field || field.message) budget.spend(undefined, isType ? 1 + TYPE_ELEMENTS : 1);
    if (!field?.message) reader.skip(wireType, number);
    else if (wireType === WireType.LengthDelimited) checkWireFormat(field.message, reader.bytes(), budget, depth + 1);
    else throw new Error(`${field} has the wrong wire type`);
  }
}
