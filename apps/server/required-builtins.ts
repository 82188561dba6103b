import type { Plugin } from "esbuild";

/** Rewrites `require("crypto")` in bundled CommonJS packages to an import, because ES modules have no `require`. */
export const requiredBuiltins: Plugin = {
  name: "required-builtins",
  setup(build) {
    build.onResolve({ filter: /^crypto$/ }, ({ kind, path }) => {
      return kind === "require-call" ? { path, namespace: "required-builtin" } : null;
    });
    build.onLoad({ filter: /.*/, namespace: "required-builtin" }, ({ path }) => {
      return { contents: `export * from "node:${path}";` };
    });
  },
};
