/** Vitest configuration that injects the bug named by an environment variable. */

import { defineConfig } from "vitest/config";
import { baseConfig } from "../../../../config/vitest.base.ts";
import { injectBug } from "../../../testkit/src/verification/inject-bug.ts";
import { INJECTED_BUGS } from "./injected-bugs.ts";

const bug = INJECTED_BUGS.find(({ name }) => name === process.env.CHRONIK_INJECTED_BUG);
if (bug === undefined) throw new Error("CHRONIK_INJECTED_BUG is not the name of an injected bug");
const mutated = injectBug(bug);

export default defineConfig({
  ...baseConfig,
  test: {
    ...baseConfig.test,
    include: ["packages/*/{src,test}/**/*.test.ts"],
    env: { CHRONIK_FULL_TESTS: "1" },
    // The cache does not know which bug a compiled module contains.
    fsModuleCache: false,
  },
  plugins: [
    {
      name: "injected bug",
      enforce: "pre",
      transform: (_, id) => mutated.get(id),
    },
  ],
});
