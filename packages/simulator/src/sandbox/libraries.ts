import { mainGlobal } from "./realms.ts";
import { outside } from "./virtual-process.ts";

/**
 * Loads a dependency of this package at its first use, so that simulations that do not need it start sooner. It uses
 * the loader of Node.js, because that of Jest cannot require an ES module.
 */
export function loadLibrary<Library>(name: string): Library {
  return outside(() => mainGlobal.process.getBuiltinModule("node:module").createRequire(import.meta.url)(name));
}
