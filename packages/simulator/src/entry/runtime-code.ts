/** Makes `import()` work in code that a module passes to `eval` or `Function`. `compile.ts` inserts the calls. */
import { mainGlobal } from "../sandbox/realms.ts";
import { outside } from "../sandbox/virtual-process.ts";
import { compileCommonJs, MAY_IMPORT, rewriteImports } from "./compile.ts";

export interface Compilers {
  /** Takes the argument of a direct `eval`. */
  rewrite(code: unknown): unknown;
  /** Takes a value that is named `Function` or `eval`, and returns the one to call instead. */
  wrap(compiler: unknown): unknown;
}

/** @param scoped The arguments with which the module in `file` was created. */
export function compilersFor(file: string, scoped: readonly unknown[]): Compilers {
  const rewrite = (code: unknown): unknown =>
    typeof code === "string" ? outside(() => rewriteImports(code, file)) : code;
  const evaluate = (code: string): unknown => {
    const source = `return eval(${JSON.stringify(code)})`;
    return Reflect.apply(outside(() => compileCommonJs(source, file)).create(...scoped), undefined, []);
  };
  const wrap = (compiler: unknown): unknown => {
    const isFunction = compiler === mainGlobal.Function;
    if (!isFunction && compiler !== Reflect.get(mainGlobal, "eval")) return compiler;
    const run = (target: (...args: unknown[]) => unknown, args: unknown[]): object => {
      if (!args.some((each) => typeof each === "string" && MAY_IMPORT.test(each))) return target(...args) as object;
      return evaluate(isFunction ? `(${target(...args)})` : String(args[0])) as object;
    };
    return new Proxy(compiler as () => unknown, { apply: (target, _, args) => run(target, args), construct: run });
  };
  return { rewrite, wrap };
}
