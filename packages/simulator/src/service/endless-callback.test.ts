import { expect, it } from "vitest";
import { simulate } from "./simulate.ts";

it("rejects with the seed, the process and the line if a callback never returns", { tags: "long" }, async () => {
  async function worker(): Promise<void> {
    for (;;) await null;
  }
  await expect(simulate({ topics: {}, processes: { worker }, seeds: [3], check() {} })).rejects.toMatchObject({
    kind: "limit",
    seed: 3,
    message: expect.stringMatching(/process worker\S* made more than .*endless-callback\.test\.ts:6/),
  });
});
