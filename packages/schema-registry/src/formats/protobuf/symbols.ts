import type { DescriptorProto, EnumDescriptorProto, FileDescriptorProto } from "@bufbuild/protobuf/wkt";
import { type Node, SourceError } from "./syntax.ts";
import { MAX_NAME_LENGTH } from "./tokenizer.ts";

export type SymbolKind = "package" | "message" | "enum" | "service" | "extension" | "member";

/** A declared name, and the scope of the names that are declared in it. One tree covers a schema and its imports. */
export class Scope {
  readonly kind: SymbolKind;
  /** The fully qualified name, with a leading dot. */
  readonly name: string;
  /** The file that declares the name. */
  readonly file: string;
  readonly parent: Scope | undefined;
  /** The descriptor, if this is a message. */
  message: DescriptorProto | undefined;
  /** The names of the values, if this is an enum. */
  enumValues: ReadonlySet<string> | undefined;
  #children: Map<string, Scope> | undefined;

  constructor(kind: SymbolKind = "package", name = "", file = "", parent?: Scope) {
    this.kind = kind;
    this.name = name;
    this.file = file;
    this.parent = parent;
  }

  declare(kind: SymbolKind, name: string, file: string, node?: Node): Scope {
    this.#children ??= new Map();
    const existing = this.#children.get(name);
    if (existing?.kind === "package" && kind === "package") return existing;
    if (existing) {
      const where = existing.file === file ? "" : ` in "${existing.file}"`;
      throw new SourceError(`"${existing.name.slice(1)}" is already defined${where}`, node);
    }
    const child = new Scope(kind, `${this.name}.${name}`, file, this);
    if (child.name.length > MAX_NAME_LENGTH) {
      throw new SourceError(`the full name of "${name}" is longer than ${MAX_NAME_LENGTH} characters`, node);
    }
    this.#children.set(name, child);
    return child;
  }

  declarePackage(name: string | undefined, file: string): Scope {
    return (name ? name.split(".") : []).reduce<Scope>((scope, part) => scope.declare("package", part, file), this);
  }

  /** Declares the types of a file that is already compiled. */
  declareFile(file: FileDescriptorProto): void {
    const declareAll = (scope: Scope, messages: DescriptorProto[], enums: EnumDescriptorProto[]) => {
      for (const { name, value } of enums) {
        scope.declare("enum", name, file.name).enumValues = new Set(value.map((member) => member.name));
      }
      for (const message of messages) {
        const inner = scope.declare("message", message.name, file.name);
        inner.message = message;
        declareAll(inner, message.nestedType, message.enumType);
      }
    };
    const scope = this.declarePackage(file.package, file.name);
    declareAll(scope, file.messageType, file.enumType);
    for (const { name } of file.extension) scope.declare("extension", name, file.name);
  }

  /** Finds a name as protoc does: the innermost scope that declares its first part must declare the rest. */
  resolve(name: string, kinds: readonly SymbolKind[]): Scope | undefined {
    const absolute = name.startsWith(".");
    const [first, ...rest] = name.slice(absolute ? 1 : 0).split(".");
    for (let scope: Scope | undefined = this; scope; scope = scope.parent) {
      let found = absolute && scope.parent ? undefined : scope.#children?.get(first!);
      if (!found) continue;
      if (rest.length > 0 ? found.kind === "member" || found.kind === "extension" : !kinds.includes(found.kind))
        continue;
      for (const part of rest) found = found ? found.#children?.get(part) : undefined;
      return found && kinds.includes(found.kind) ? found : undefined;
    }
    return undefined;
  }
}
