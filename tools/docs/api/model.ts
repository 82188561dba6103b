/** Loads a package with TypeDoc, which parses the doc comments, resolves their links and finds inherited members. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Application, Converter, Logger, LogLevel, type ProjectReflection, type Reflection } from "typedoc";
// TypeDoc needs TypeScript 6, which is why tools/package.json has its own.
import ts from "typescript";
import type { EntryPoint, Package } from "./packages.ts";

export interface Model {
  /** Has one module per entry point. */
  readonly project: ProjectReflection;
  readonly checker: ts.TypeChecker;
  /** The source of each declaration and signature. */
  readonly nodes: ReadonlyMap<Reflection, ts.Declaration>;
  /** TypeDoc's warnings, such as a `@param` tag that names no parameter. */
  readonly problems: readonly string[];
}

/** Packages that export every type that their API mentions. Never remove one from this list. */
const SELF_CONTAINED = ["@chronik/crc32c", "@chronik/raft-core"];

export async function loadModel({ name, directory, entryPoints }: Package): Promise<Model> {
  const app = await Application.bootstrap(
    {
      name,
      readme: "none",
      disableGit: true,
      sourceLinkTemplate: "{path}",
      alwaysCreateEntryPointModule: true,
      excludeExternals: true,
      excludeInternal: true,
      sort: ["source-order"],
      // The renderer checks the links, because it also resolves those to other entry points and packages.
      validation: { notExported: SELF_CONTAINED.includes(name), invalidLink: false },
    },
    [],
  );
  const logger = new WarningCollector();
  app.logger = logger;

  const nodes = new Map<Reflection, ts.Declaration>();
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    const node = context.getSymbolFromReflection(reflection)?.declarations?.[0];
    if (node !== undefined) nodes.set(reflection, node);
  });
  app.converter.on(Converter.EVENT_CREATE_SIGNATURE, (_context, reflection, node) => {
    if (node !== undefined) nodes.set(reflection, node);
  });

  const program = createProgram(directory, new Map(entryPoints.map((entry) => [facadePath(entry), facadeOf(entry)])));
  const project = app.converter.convert(
    entryPoints.map((entry) => ({
      displayName: entry.specifier,
      program,
      sourceFile: program.getSourceFile(facadePath(entry))!,
    })),
  );
  app.validate(project);
  return { project, checker: program.getTypeChecker(), nodes, problems: logger.warnings };
}

/** Returns the path of a file that exists only in memory. TypeScript uses slashes on every platform. */
function facadePath({ file }: EntryPoint): string {
  return file.replace(/\.ts$/, ".facade.ts").replaceAll("\\", "/");
}

/**
 * Returns a module with the opening comment and the supported exports of an entry point. Given the entry point itself,
 * TypeDoc would document a declaration under the first name that it finds, which can be an alias.
 */
function facadeOf({ specifier, file, exports }: EntryPoint): string {
  const comment = /^\/\*\*(.*?)\*\/\n(?!export)/s.exec(readFileSync(file, "utf8"))?.[1] ?? "";
  const names = exports.map(({ name, isTypeOnly }) => (isTypeOnly ? `type ${name}` : name));
  return `/**${comment}\n * @module ${specifier}\n */\n\nexport { ${names.join(", ")} } from ${JSON.stringify(file)};`;
}

function createProgram(directory: string, facades: ReadonlyMap<string, string>): ts.Program {
  const { config } = ts.readConfigFile(join(directory, "tsconfig.json"), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, directory);
  const host = ts.createCompilerHost(options);
  host.getCurrentDirectory = () => directory;
  host.readFile = (path) => facades.get(path) ?? ts.sys.readFile(path);
  return ts.createProgram([...facades.keys()], options, host);
}

class WarningCollector extends Logger {
  readonly warnings: string[] = [];

  override log(message: string, level: LogLevel): void {
    if (level >= LogLevel.Warn) this.warnings.push(message);
  }
}
