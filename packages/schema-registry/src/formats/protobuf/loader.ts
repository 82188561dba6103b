/** Compiles a schema, which is .proto text or a base64 `FileDescriptorProto`, with the files that it imports. */
import { Buffer } from "node:buffer";
import { create, createFileRegistry, type FileRegistry, fromBinary } from "@bufbuild/protobuf";
import { type FileDescriptorProto, FileDescriptorProtoSchema, FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, type SchemaSource } from "../format.ts";
import { builtInFile } from "./built-in.ts";
import { Compiler } from "./compiler.ts";
import { decompile } from "./decompiler.ts";
import { quote } from "./literals.ts";
import { parseFile } from "./parser.ts";
import { printFile } from "./printer.ts";
import { Scope } from "./symbols.ts";
import { type Import, SourceError } from "./syntax.ts";

/** The file name of the schema itself. Confluent uses the same one. */
export const ROOT_FILE = "default";

export interface LoadedSchema {
  /** The canonical text. */
  readonly text: string;
  readonly descriptor: FileDescriptorProto;
  readonly unknownOptions: Compiler["unknownOptions"];
  /** The types of the schema and its imports. */
  readonly registry: FileRegistry;
}

export function loadSchema(source: SchemaSource): LoadedSchema {
  const loader = new Loader(source);
  const { text, compiler } = loader.compile(ROOT_FILE, source.text);
  const { descriptor, unknownOptions } = compiler;
  return reportErrors(ROOT_FILE, isBase64(source.text) ? undefined : source.text, () => {
    const registry = loader.registryWith(descriptor);
    compiler.interpretCustomOptions(registry);
    return { text, descriptor, unknownOptions, registry };
  });
}

/** Runs `work`, and converts its errors to `InvalidSchemaError`, with a position if the `text` is given. */
export function reportErrors<T>(file: string, text: string | undefined, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof InvalidSchemaError) throw error;
    // @bufbuild/protobuf reports an invalid descriptor with a plain Error.
    let { message } = error as Error;
    if (error instanceof SourceError && error.at !== undefined && text !== undefined) {
      const lines = text.slice(0, error.at).split("\n");
      message += ` at line ${lines.length}, column ${lines.at(-1)!.length + 1}`;
    }
    throw new InvalidSchemaError(file === ROOT_FILE ? message : `${message} in ${quote(file)}`, { cause: error });
  }
}

class Loader {
  readonly #root = new Scope();
  readonly #references = new Map<string, SchemaSource>();
  /** The imported files, each after the files that it imports. */
  readonly #files = new Map<string, FileDescriptorProto>();
  readonly #started = new Set([ROOT_FILE]);

  constructor(source: SchemaSource) {
    // The traversal is breadth first, so if two versions of a file are referenced, the nearest one is used.
    const queue = new Set([source]);
    for (const { references } of queue) {
      for (const reference of references) {
        if (!this.#references.has(reference.name)) this.#references.set(reference.name, reference);
        queue.add(reference);
      }
    }
  }

  compile(name: string, source: string): { text: string; compiler: Compiler } {
    const descriptor = readDescriptor(source);
    return reportErrors(name, descriptor ? undefined : source, () => {
      const file = parseFile(descriptor ? this.#toText(name, descriptor) : source);
      const compiler = new Compiler(name, file, this.#root, this.#importAll(file.imports));
      return { text: name === ROOT_FILE ? printFile(file) : source, compiler };
    });
  }

  registryWith(descriptor: FileDescriptorProto): FileRegistry {
    return createFileRegistry(create(FileDescriptorSetSchema, { file: [...this.#files.values(), descriptor] }));
  }

  #toText(name: string, descriptor: FileDescriptorProto): string {
    for (const path of descriptor.dependency) this.#import({ path, modifier: undefined });
    let registry: FileRegistry | undefined;
    const getRegistry = () => (registry ??= this.registryWith(descriptor));
    // The custom options of an imported file have no effect on the schema.
    return printFile(decompile(descriptor, { registry: name === ROOT_FILE ? getRegistry : undefined }));
  }

  /** Loads the imports, and returns their names and the names of the files that they import publicly. */
  #importAll(imports: Import[]): Set<string> {
    const visible = new Set<string>();
    for (const statement of imports) {
      this.#import(statement);
      if (visible.has(statement.path)) throw new SourceError(`${quote(statement.path)} is imported twice`, statement);
      visible.add(statement.path);
    }
    for (const path of visible) {
      const { dependency, publicDependency } = this.#files.get(path)!;
      for (const index of publicDependency) visible.add(dependency[index]!);
    }
    return visible;
  }

  #import(statement: Import): void {
    const { path } = statement;
    if (this.#files.has(path)) return;
    if (this.#started.has(path)) throw new SourceError(`the import of ${quote(path)} is circular`, statement);
    this.#started.add(path);
    const source = this.#references.get(path)?.text ?? builtInFile(path);
    if (source === undefined) throw new SourceError(`missing reference for import ${quote(path)}`, statement);
    if (typeof source === "string") this.#files.set(path, this.compile(path, source).compiler.descriptor);
    else {
      for (const dependency of source.dependency) this.#import({ ...statement, path: dependency });
      this.#root.declareFile(source);
      this.#files.set(path, source);
    }
  }
}

function isBase64(text: string): boolean {
  return /^[A-Za-z\d][A-Za-z\d+/]*={0,2}$/.test(text.trim());
}

/** Returns `undefined` if the text is not a descriptor, so that the parser reports what is wrong with it. */
function readDescriptor(text: string): FileDescriptorProto | undefined {
  if (!isBase64(text)) return undefined;
  try {
    const descriptor = fromBinary(FileDescriptorProtoSchema, Buffer.from(text, "base64"));
    const { name, syntax, messageType, enumType } = descriptor;
    return name || syntax || messageType.length > 0 || enumType.length > 0 ? descriptor : undefined;
  } catch {
    return undefined;
  }
}
