import type { Plugin } from "esbuild";
import { readEmbeddedWasm, WASM_FILES } from "../packages/common/src/compression/wasm-sources.ts";

/**
 * Puts the WebAssembly decoders into the bundle, so that they still work after an application has bundled the package
 * again. Each string keeps the path of its npm package, by which the `licenses` plugin finds the license.
 */
export const inlineDecoders: Plugin = {
  name: "inline-decoders",
  setup(build) {
    const decoders = Object.entries(WASM_FILES).map(([name, specifier]) => ({ name, ...readEmbeddedWasm(specifier) }));
    build.onLoad({ filter: /[\\/]compression[\\/]wasm-sources\.ts$/ }, () => ({
      contents: decoders.map(({ name, path }) => `export { ${name} } from ${JSON.stringify(path)};`).join("\n"),
    }));
    build.onLoad({ filter: /[\\/](hysnappy|zstddec)[\\/]/ }, (file) => {
      const { name, base64 } = decoders.find(({ path }) => path === file.path)!;
      return { contents: `export function ${name}() { return "${base64}"; }` };
    });
  },
};
