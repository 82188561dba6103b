import { fileURLToPath, pathToFileURL } from "node:url";
import { bundle } from "@chronik/testkit/verification";
import { expect, test } from "vitest";
import type { runSeed as RunSeed } from "../../../packages/raft-core/test/simulation/run-seed.ts";
import { INJECTED_BUGS } from "./injected-bugs.ts";

/*
 * With a read bug injected, some client history must be non-linearizable, even without comparing read indexes with the
 * commit index. The bugs that need the most seeds are left to `npm run verify raft:bugs -- --history-alone`.
 */

const SEEDS_MAX = 300;
const QUICK = "a read is served before its index is applied";

test.each(INJECTED_BUGS.filter(({ name }) => name === QUICK))(
  "detected by history alone: $name",
  { tags: "long" },
  async (bug) => {
    const program = fileURLToPath(new URL("../../../packages/raft-core/test/simulation/run-seed.ts", import.meta.url));
    const { file, remove } = await bundle(program, { bug });
    try {
      const { runSeed } = (await import(/* @vite-ignore */ pathToFileURL(file).href)) as { runSeed: typeof RunSeed };
      const options = { walks: 0, recoveries: 0, chaosMs: 3_000, readsCheckedByIndex: false };
      let seen: string | undefined;
      for (let seed = 1; seed <= SEEDS_MAX && seen === undefined; seed++)
        seen = runSeed(seed, options).failure?.message;
      expect(seen).toMatch(/^the history of register \d is not linearizable$/);
    } finally {
      remove();
    }
  },
);

test("the quick bug is in the list of injected bugs", () => {
  expect(INJECTED_BUGS.map(({ name }) => name)).toContain(QUICK);
});
