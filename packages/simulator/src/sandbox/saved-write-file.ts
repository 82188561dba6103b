/**
 * Intercepts `fs.writeFile` for a module that saved the function before the sandbox was installed.
 *
 * It passes its arguments to the constructor of a native job, which cannot be intercepted. But first it offers the
 * call to the handlers of the virtual file system, which a private variable of `node:fs` holds. If the inspector cannot
 * find that variable, the job is rejected with advice, as most other saved functions are.
 */
import type { Runtime } from "node:inspector";
import { callers } from "./call-stack.ts";
import { bindingOf } from "./forbid.ts";
import { originalOf } from "./intercept.ts";
import { mainGlobal, sharedState } from "./realms.ts";
import { currentProcess, type VirtualProcess } from "./virtual-process.ts";

const NODE_FRAME = /^\S* node:.*$/m;
/** The name of the shared state through which values pass to and from the inspector. */
const EXCHANGE = "inspector exchange";

export function interceptSavedWriteFile(write: (process: VirtualProcess, args: unknown[]) => unknown): void {
  if (bindingOf("fs").WriteFileJob === undefined || !mainGlobal.process.features.inspector) return;
  // Libraries such as graceful-fs wrap `writeFile`, but not this function of the same module.
  const { fsyncSync } = mainGlobal.process.getBuiltinModule("node:fs");
  const state = findClosureVariable(originalOf(fsyncSync), "vfsState");
  if (state === undefined) return;
  let mounted: unknown = Reflect.get(state, "handlers");
  Object.defineProperty(state, "handlers", {
    get() {
      const process = currentProcess();
      // The other functions of the module must not see handlers that they would call too.
      if (process === undefined || NODE_FRAME.exec(callers() ?? "")?.[0] !== "writeFile node:fs") return mounted;
      // Without a result, Node.js continues, and writes to a file descriptor with `fs.write`.
      return { writeFile: (...args: unknown[]) => (typeof args[0] === "number" ? undefined : write(process, args)) };
    },
    set(handlers) {
      mounted = handlers;
    },
  });
}

/** Returns the object in a variable of the scope that encloses a function. */
function findClosureVariable(closure: object, name: string): object | undefined {
  const exchange = sharedState<{ closure?: object; found?: object | undefined }>(EXCHANGE, () => ({}));
  Object.assign(exchange, { closure, found: undefined });
  const expression = `process[Symbol.for("@chronik/simulator/${EXCHANGE}")]`;
  const session = new (mainGlobal.process.getBuiltinModule("node:inspector").Session)();
  /** A session with its own thread responds synchronously. */
  function post<Response>(method: string, parameters: object): Response {
    let outcome: { error: Error | null; response: unknown } | undefined;
    session.post(method, parameters, (error, response) => {
      outcome = { error, response };
    });
    if (outcome!.error !== null) throw outcome!.error;
    return outcome!.response as Response;
  }
  const member = (object: Runtime.RemoteObject | undefined, key: string): Runtime.RemoteObject | undefined => {
    if (object?.objectId === undefined) return undefined;
    const parameters = { objectId: object.objectId, ownProperties: true };
    const { result, internalProperties = [] } = post<Runtime.GetPropertiesReturnType>(
      "Runtime.getProperties",
      parameters,
    );
    return [...result, ...internalProperties].find((property) => property.name === key)?.value;
  };
  session.connect();
  try {
    const { result } = post<Runtime.EvaluateReturnType>("Runtime.evaluate", { expression: `${expression}.closure` });
    const { objectId } = ["[[Scopes]]", "0", name].reduce(member, result) ?? {};
    if (objectId === undefined) return undefined;
    post("Runtime.callFunctionOn", { objectId, functionDeclaration: `function () { ${expression}.found = this }` });
    return exchange.found;
  } finally {
    session.disconnect();
  }
}
