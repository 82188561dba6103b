/**
 * Compiles a module to a function that can be evaluated once for each start of a process. Node.js evaluates an ES
 * module only once, so such a module is rewritten. Lines keep their numbers.
 */
import { Script } from "node:vm";
import type {
  AnyNode,
  CallExpression,
  Identifier,
  Literal,
  ModuleDeclaration,
  NewExpression,
  Pattern,
  Program,
} from "acorn";
import { loadLibrary } from "../sandbox/libraries.ts";

/** The globals of which each start has its own. */
export const SCOPED_GLOBALS = ["global", "globalThis", "process", "console", "Reflect"] as const;

/** Stands for `import` in `import()` and `import.meta`, and has the same length. */
const IMPORT = "$mport";
const DEFAULT = "$default";
export const MAY_IMPORT = /\bimport\s*\(/;

/** Takes the values of {@link SCOPED_GLOBALS}, and then the function for `import()`. */
type Scoped<Body> = (...globals: unknown[]) => Body;

export interface CommonJsCode {
  readonly format: "commonjs";
  readonly create: Scoped<
    (exports: unknown, require: unknown, module: object, file: string, directory: string) => void
  >;
}

/** A name that a module imports or passes on. `imported` is null for the whole namespace. */
export interface Binding {
  readonly name: string;
  readonly specifier: string;
  readonly imported: string | null;
}

export interface ModuleCode {
  readonly format: "module";
  /** In the order of evaluation. */
  readonly specifiers: readonly string[];
  readonly imports: readonly Binding[];
  readonly reexports: readonly Binding[];
  /** The names that it exports, except through `export * from`. */
  readonly exported: ReadonlySet<string>;
  /** The specifiers of `export * from`. */
  readonly stars: readonly string[];
  /** The first step passes getters for the exports to `define`, and the second evaluates the body. */
  readonly create: Scoped<(imports: object) => (define: (getters: Getters) => void) => Generator | AsyncGenerator>;
}

export type Getters = Readonly<Record<string, () => unknown>>;

type Edit = readonly [start: number, end: number, text: string];

export function compileCommonJs(source: string, filename: string): CommonJsCode {
  const edits = MAY_IMPORT.test(source) ? inspect(parse(source, "script", filename)).edits : [];
  const head = "function (exports, require, module, __filename, __dirname) {";
  return { format: "commonjs", create: compile(head, applyEdits(source, edits), "}", filename) };
}

/** Rewrites `import()` in code for `eval`, which must run where a compiled module's variables are visible. */
export function rewriteImports(source: string, filename: string): string {
  return MAY_IMPORT.test(source) ? applyEdits(source, inspect(parse(source, "script", filename)).edits) : source;
}

export function compileModule(source: string, filename: string): ModuleCode {
  const program = parse(source, "module", filename);
  const { edits, isAsync } = inspect(program, importedNames(program));
  const links: Links = { specifiers: [], imports: [], reexports: [], stars: [], exports: [], edits };
  for (const node of program.body)
    if (/^(Import|Export)/.test(node.type)) link(node as ModuleDeclaration, source, links);
  const getters = links.exports.map(([name, local]) => `[${JSON.stringify(name)}]: () => ${local}`).join(", ");
  // `with` makes the imports live bindings, without an analysis of the module's scopes.
  const head =
    `function ($imports) { with ($imports) return ${isAsync ? "async " : ""}function* ($define) { ` +
    `"use strict"; $define({ ${getters} }); yield;`;
  const { specifiers, imports, reexports, stars } = links;
  const create = compile<ModuleCode["create"]>(head, applyEdits(source, edits), "} }", filename);
  const exported = new Set([...links.exports.map(([name]) => name), ...reexports.map(({ name }) => name)]);
  return { format: "module", specifiers, imports, reexports, exported, stars, create };
}

function compile<Create>(head: string, body: string, tail: string, filename: string): Create {
  const start = `(function (${SCOPED_GLOBALS.join(", ")}, ${IMPORT}) { return ${head}\n`;
  return new Script(`${start}${body.replace(/^#!/, "//")}\n${tail} })`, {
    filename,
    lineOffset: -1,
  }).runInThisContext();
}

function parse(source: string, sourceType: "script" | "module", filename: string): Program {
  const options = { ecmaVersion: "latest", sourceType, allowReturnOutsideFunction: sourceType === "script" } as const;
  try {
    return loadLibrary<typeof import("acorn")>("acorn").parse(source, options);
  } catch (cause) {
    throw new SyntaxError(`${(cause as Error).message} in ${filename}`, { cause });
  }
}

function importedNames({ body }: Program): Set<string> {
  const specifiers = body.flatMap((node) => (node.type === "ImportDeclaration" ? node.specifiers : []));
  return new Set(specifiers.map(({ local }) => local.name));
}

/** Finds `import()`, `import.meta`, top-level `await`, code that is compiled at run time, and calls of imports. */
function inspect(program: Program, imported = new Set<string>()): { edits: Edit[]; isAsync: boolean } {
  const found = { edits: [] as Edit[], isAsync: false };
  const statementStarts = new Set<number>();
  const pending: [node: AnyNode, isTopLevel: boolean][] = [[program, true]];
  for (const [node, isTopLevel] of pending) {
    if (node.type === "ImportExpression" || (node.type === "MetaProperty" && node.meta.name === "import")) {
      found.edits.push([node.start, node.start + IMPORT.length, IMPORT]);
    }
    if (node.type === "ExpressionStatement") statementStarts.add(node.start);
    const callee = node.type === "CallExpression" ? node.callee : node.type === "TaggedTemplateExpression" && node.tag;
    if (callee && callee.type === "Identifier" && imported.has(callee.name)) {
      // `with` would pass its object as `this`. A leading parenthesis would continue a line that has no semicolon.
      const prefix = statementStarts.has(callee.start) ? "0," : "";
      found.edits.push([callee.start, callee.end, `${prefix}(0,${callee.name})`]);
    } else if (node.type === "CallExpression" || node.type === "NewExpression") found.edits.push(...wrapCompiler(node));
    if (node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await)) found.isAsync ||= isTopLevel;
    for (const child of Object.values(node).flat()) {
      if (typeof child?.type === "string") pending.push([child, isTopLevel && !node.type.includes("Function")]);
    }
  }
  return found;
}

/** Passes the code for `eval` and `Function` through the loader. Libraries hide `import()` from TypeScript that way. */
function wrapCompiler({ type, callee, arguments: [code] }: CallExpression | NewExpression): Edit[] {
  const surround = ({ start, end }: AnyNode, before: string, after: string): Edit[] => [
    [start, start, before],
    [end, end, after],
  ];
  const last = callee.type === "SequenceExpression" ? callee.expressions.at(-1)! : callee;
  const named = last.type === "MemberExpression" && last.object.type === "Identifier" ? last.property : last;
  if (named.type !== "Identifier" || code === undefined || code.type === "SpreadElement") return [];
  if (named === callee && named.name === "eval") return surround(code, `${IMPORT}.rewrite((`, "))");
  if (named.name !== "Function" && named.name !== "eval") return [];
  if (last.type === "MemberExpression" && !/^global(This)?$/.test((last.object as Identifier).name)) return [];
  return type === "NewExpression" ? surround(last, `(${IMPORT}.wrap(`, "))") : surround(last, `${IMPORT}.wrap(`, ")");
}

interface Links {
  readonly specifiers: string[];
  readonly imports: Binding[];
  readonly reexports: Binding[];
  readonly stars: string[];
  readonly exports: [name: string, local: string][];
  readonly edits: Edit[];
}

/** Records what a declaration imports and exports, and removes that syntax. */
function link(node: ModuleDeclaration, source: string, links: Links): void {
  if (node.type === "ExportDefaultDeclaration") {
    const { declaration } = node;
    const id = declaration.type.endsWith("Declaration") ? (declaration as { id: Identifier | null }).id : null;
    const keywordsEnd = source.indexOf("default", node.start) + "default".length;
    links.exports.push(["default", id?.name ?? DEFAULT]);
    const end = source[node.end - 1] === ";" ? node.end - 1 : node.end;
    // The property gives an anonymous function or class the name "default".
    const [before, after] = id ? [";", ";"] : [`;const ${DEFAULT} = { default:`, "}.default;"];
    links.edits.push([node.start, keywordsEnd, before], [end, end, after]);
    return;
  }
  const declaration = node.type === "ExportNamedDeclaration" ? node.declaration : null;
  links.edits.push([node.start, declaration?.start ?? node.end, ";"]);
  if (declaration) {
    const patterns = "declarations" in declaration ? declaration.declarations.map(({ id }) => id) : [declaration.id];
    for (const name of patterns.flatMap(namesIn)) links.exports.push([name, name]);
    return;
  }
  const specifier = node.source ? String(node.source.value) : null;
  if (specifier !== null) links.specifiers.push(specifier);
  if (node.type === "ExportAllDeclaration") {
    if (node.exported) links.reexports.push({ name: nameOf(node.exported), specifier: specifier!, imported: null });
    else links.stars.push(specifier!);
    return;
  }
  for (const each of node.specifiers) {
    if (each.type !== "ExportSpecifier") {
      const whole = each.type === "ImportDefaultSpecifier" ? "default" : null;
      const imported = each.type === "ImportSpecifier" ? nameOf(each.imported) : whole;
      links.imports.push({ name: each.local.name, specifier: specifier!, imported });
    } else if (specifier === null) links.exports.push([nameOf(each.exported), nameOf(each.local)]);
    else links.reexports.push({ name: nameOf(each.exported), specifier, imported: nameOf(each.local) });
  }
}

function nameOf(node: Identifier | Literal): string {
  return node.type === "Identifier" ? node.name : String(node.value);
}

function namesIn(pattern: Pattern | null): string[] {
  switch (pattern?.type) {
    case "Identifier":
      return [pattern.name];
    case "ObjectPattern":
      return pattern.properties.flatMap((each) => namesIn(each.type === "Property" ? each.value : each));
    case "ArrayPattern":
      return pattern.elements.flatMap(namesIn);
    case "RestElement":
      return namesIn(pattern.argument);
    case "AssignmentPattern":
      return namesIn(pattern.left);
    default:
      return [];
  }
}

/** Keeps the line breaks of what it replaces. */
function applyEdits(source: string, edits: readonly Edit[]): string {
  let result = "";
  let position = 0;
  for (const [start, end, text] of edits.toSorted((a, b) => a[0] - b[0] || a[1] - b[1])) {
    result += source.slice(position, start) + text + source.slice(start, end).replace(/[^\n]/g, "");
    position = end;
  }
  return result + source.slice(position);
}
