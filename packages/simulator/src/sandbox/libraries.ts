import { mainGlobal, sharedState } from "./realms.ts";
import { outside } from "./virtual-process.ts";

const state = sharedState("libraries", () => ({ isLoading: false }));
const loaded = new Map<string, unknown>();

/**
 * Loads a dependency of this package at its first use, so that simulations that do not need it start sooner. It uses
 * the loader of Node.js, because that of Jest cannot require an ES module.
 *
 * The globals that the dependency adds, such as the helpers of tslib, are removed. Otherwise the process that caused
 * the load would adopt them as its own, and the first run of a seed would differ from the second.
 */
export function loadLibrary<Library>(name: string): Library {
  if (loaded.has(name)) return loaded.get(name) as Library;
  const require = mainGlobal.process.getBuiltinModule("node:module").createRequire(import.meta.url);
  const before = new Set(Object.keys(mainGlobal));
  state.isLoading = true;
  try {
    const library: Library = outside(() => require(name));
    loaded.set(name, library);
    return library;
  } finally {
    state.isLoading = false;
    for (const key of Object.keys(mainGlobal)) if (!before.has(key)) Reflect.deleteProperty(mainGlobal, key);
  }
}

/** Whether the caller is the top-level code of a dependency that {@link loadLibrary} loads. */
export function isLoadingLibrary(): boolean {
  return state.isLoading;
}
