/**
 * Decides which schemas a lookup treats as equal: those that differ only in spelling and give their messages the same
 * indexes. A serializer thus finds the .proto file from which its classes were generated.
 */
import type { Message, Registry } from "@bufbuild/protobuf";
import { LIMITS } from "../limits.ts";
import { compileRegistry } from "./compiler.ts";
import { decompile } from "./decompiler.ts";
import { quote } from "./literals.ts";
import { type LoadedSchema, readDescriptor } from "./loader.ts";
import { type NormalizeOptions, normalizeFile } from "./normalizer.ts";
import { decompileAllOptions, decompileOptions, interpret } from "./options.ts";
import { parseFile } from "./parser.ts";
import { printFile } from "./printer.ts";
import type { OptionsKind } from "./syntax.ts";
import { Budget, defaultJsonName, type Option } from "./syntax.ts";

/** Further options of a schema, or of one declaration, are compared as written, because interpreting them is slow. */
const MAX_INTERPRETED = 10_000;
const MAX_INTERPRETED_TOGETHER = 20;

/**
 * @param source The text or descriptor from which the schema was loaded.
 * @throws SourceError if a type is unknown.
 */
export function identityOf(schema: LoadedSchema, source: string): string {
  let interpreted = 0;
  let compiled: Registry | undefined;
  const getRegistry = () => (compiled ??= compileRegistry(schema));
  // A descriptor holds custom options as unknown fields, and text is the only form that both have in common.
  const convertOptions = (kind: OptionsKind, message: Message | undefined): Option[] => {
    if (!message) return [];
    const all = decompileAllOptions(kind, message, message.$unknown && getRegistry());
    const meta = decompileOptions(kind, message).filter(({ path }) => path[0]!.startsWith("("));
    return [...all, ...meta.filter((option) => !all.some(({ path }) => path[0] === option.path[0]))];
  };
  const rewriteOptions: NormalizeOptions["rewriteOptions"] = (kind, options, scope, name = "") => {
    const isRedundant = ({ path, value }: Option) => path[0] === "json_name" && value === quote(defaultJsonName(name));
    const isCustom = ({ path }: Option) =>
      path.some((part) => part[0] === "(" && scope.findExtension(part.slice(1, -1)));
    const hasRepeats = new Set(options.map(({ path }) => path[0])).size < options.length;
    const hasOneSpelling = (option: Option) =>
      isRedundant(option) || (!hasRepeats && !isCustom(option) && option.path[0] !== "features");
    const simple = options.filter((option) => hasOneSpelling(option) && !isRedundant(option));
    const complex = options.filter((option) => !hasOneSpelling(option));
    if (complex.length === 0) return simple;
    interpreted += complex.length;
    if (interpreted > MAX_INTERPRETED || complex.length > MAX_INTERPRETED_TOGETHER) return [...simple, ...complex];
    const registry = complex.some(isCustom) ? getRegistry() : undefined;
    const { message, rejected } = interpret(kind, complex, scope, registry);
    return [...simple, ...decompileAllOptions(kind, message, registry), ...rejected];
  };
  // Loading the schema has applied the limits for a new one.
  const descriptor = readDescriptor(source, true);
  const tree = descriptor
    ? parseFile(printFile(decompile(descriptor, { convertOptions, inlineAllGroups: true })), new Budget(true))
    : schema.tree;
  const normalized = normalizeFile(tree, schema.root, { keepIndexes: true, sortExtends: true, rewriteOptions });
  return printFile(normalized, { maxLength: 4 * LIMITS.schemaBytes });
}
