/** Vitest configuration that injects the bug named by an environment variable. */

import { defineConfig } from "vitest/config";
import { baseConfig } from "../../../../vitest.base.ts";
import { plant } from "../../../testkit/src/proofs/plant.ts";
import { PLANTED_BUGS } from "./planted-bugs.ts";

const bug = PLANTED_BUGS.find(({ name }) => name === process.env.CHRONIK_PLANTED_BUG);
if (bug === undefined) throw new Error("CHRONIK_PLANTED_BUG is not the name of an injected bug");
const planted = plant(bug);

export default defineConfig({
  ...baseConfig,
  test: { ...baseConfig.test, include: ["packages/*/{src,test}/**/*.test.ts"], env: { CHRONIK_WHOLE_TESTS: "1" } },
  plugins: [
    {
      name: "injected bug",
      enforce: "pre",
      transform: (_, id) => planted.get(id),
    },
  ],
});
