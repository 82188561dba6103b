/** The names that a schema can use, and how they are resolved. */
import { scaleLimit } from "../limits.ts";
import {
  allFields,
  type Container,
  type Enum,
  type Field,
  type File,
  isMapEntry,
  MAX_NAME_LENGTH,
  type Message,
  type Node,
  SCALARS,
  SourceError,
} from "./syntax.ts";

/** Maximum number of scopes in one tree. A dotted name adds one for each of its parts. */
const MAX_SCOPES = 300_000;

export interface SourceFile {
  /** The path under which other files import it. */
  readonly path: string;
  readonly tree: File;
}

/** What the scopes of one schema share. */
interface Tree {
  /** The schema and the files that it imports, directly or indirectly. */
  readonly imported: ReadonlySet<SourceFile>;
  readonly isStored: boolean | undefined;
  size: number;
}

/**
 * A declared name, and the scope of the names that are declared in it. As in Confluent, one tree covers a schema and
 * everything that it references, and a name is visible even if its file is not imported. Such a name never hides an
 * imported one.
 */
export class Scope {
  /** The fully qualified name, with a leading dot. */
  readonly name: string;
  readonly parent: Scope | undefined;
  /** The file that declares the name. */
  file: SourceFile | undefined;
  message: Message | undefined;
  enum: Enum | undefined;
  extension: Field | undefined;
  /** The scope with the same name in the tree of the built-in files, which all schemas share. */
  readonly #builtIn: Scope | undefined;
  readonly #tree: Tree;
  #children: Map<string, Scope> | undefined;

  constructor(
    builtIn?: Scope,
    tree: Tree = { imported: new Set(), isStored: false, size: 0 },
    name = "",
    parent?: Scope,
  ) {
    this.#builtIn = builtIn;
    this.name = name;
    this.parent = parent;
    this.#tree = tree;
  }

  /** Declares the types and extensions of a file in this root scope. They replace earlier ones with the same name. */
  declareFile(file: SourceFile): void {
    this.enter(file.tree.package).#declareMembers(file.tree, [], file);
  }

  /** Returns the scope of a package or declaration, and creates it if needed. */
  enter(name: string | undefined, node?: Node): Scope {
    let scope: Scope = this;
    for (const part of name ? name.split(".") : []) scope = scope.#children?.get(part) ?? scope.#add(part, node);
    return scope;
  }

  /** Finds a message or enum. */
  findType(name: string): Scope | undefined {
    return SCALARS.has(name) ? undefined : this.#find(name, (scope) => scope.message ?? scope.enum);
  }

  /** As {@link findType}, but throws if there is no such type. */
  requireType(name: string, node: Node): Scope {
    const found = this.findType(name);
    if (!found) throw new SourceError(`unknown type "${name}"`, node);
    return found;
  }

  findExtension(name: string): Scope | undefined {
    return this.#find(name, (scope) => scope.extension);
  }

  /** Returns the types of the keys and values if this is the explicit form of a map's entries. */
  asMap(): Pick<Field, "mapKey" | "type"> | undefined {
    if (this.message?.fields.length !== 2 || !isMapEntry(this.message)) return undefined;
    const [key, value] = ["key", "value"].map((name) => this.message!.fields.find((field) => field.name === name));
    return key && value && { mapKey: key.type, type: value.type };
  }

  #add(part: string, node: Node | undefined): Scope {
    const builtIn = this.#builtIn ? this.#builtIn.#children?.get(part) : undefined;
    const child = new Scope(builtIn, this.#tree, `${this.name}.${part}`, this);
    if (child.name.length > MAX_NAME_LENGTH) {
      throw new SourceError(`the full name of "${part}" is longer than ${MAX_NAME_LENGTH} characters`, node);
    }
    const limit = scaleLimit(MAX_SCOPES, this.#tree.isStored);
    if (++this.#tree.size > limit) throw new SourceError(`the schema has more than ${limit} names`, node);
    this.#children ??= new Map();
    this.#children.set(part, child);
    return child;
  }

  #declareMembers(container: Container, fields: Field[], file: SourceFile): void {
    const extensions = container.extends.flatMap((extend) => extend.fields);
    for (const extension of extensions) {
      const scope = this.enter(extension.name, extension);
      scope.extension = extension;
      scope.file ??= file;
    }
    for (const type of container.enums) {
      Object.assign(this.enter(type.name, type), { file, enum: type, message: undefined });
    }
    const groups = [...fields, ...extensions].flatMap(({ group }) => group ?? []);
    for (const message of [...groups, ...container.messages]) {
      const scope = Object.assign(this.enter(message.name, message), { file, enum: undefined, message });
      scope.#declareMembers(message, allFields(message), file);
    }
  }

  /** Tries each enclosing scope, from the innermost one. */
  #find(name: string, matches: (scope: Scope) => unknown): Scope | undefined {
    const isAbsolute = name.startsWith(".");
    const parts = name.slice(isAbsolute ? 1 : 0).split(".");
    const descend = (start: Scope | undefined): Scope | undefined => {
      let scope = start;
      for (let index = 0; scope && index < parts.length; index++) scope = scope.#children?.get(parts[index]!);
      return scope && matches(scope) ? scope : undefined;
    };
    let unimported: Scope | undefined;
    for (let scope: Scope | undefined = this; scope; scope = scope.parent) {
      if (isAbsolute && scope.parent) continue;
      for (const found of [descend(scope), descend(scope.#builtIn)]) {
        if (found && this.#tree.imported.has(found.file!)) return found;
        unimported ??= found;
      }
    }
    return unimported;
  }
}
