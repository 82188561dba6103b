import type { Plugin } from "esbuild";
import { defineConfig } from "tsup";
import { libraryOptions } from "../../tsup.base.ts";

/** The only files that may be bundled. Tree shaking must remove the readers of TLS stores and their libraries. */
const BUNDLED = /^(src|\.\.\/(client|common|crc32c|kafka-protocol))\/|\/(sasl-name|scram-crypto)\.ts$/;

const checkContents: Plugin = {
  name: "check-contents",
  setup(build) {
    build.onEnd(({ metafile }) => {
      const inputs = Object.values(metafile?.outputs ?? {}).flatMap((output) => Object.entries(output.inputs));
      const unwanted = inputs.filter(([file, { bytesInOutput }]) => bytesInOutput > 0 && !BUNDLED.test(file));
      return { errors: unwanted.map(([file]) => ({ text: `${file} must not be bundled` })) };
    });
  },
};

export default defineConfig({
  ...libraryOptions,
  platform: "node",
  splitting: false,
  removeNodeProtocol: false,
  noExternal: [/^@chronik\//],
  esbuildOptions(options, context) {
    libraryOptions.esbuildOptions?.(options, context);
    options.conditions = ["source"];
    options.sourcesContent = false;
  },
  esbuildPlugins: [checkContents],
});
