import { expect, test } from "vitest";
import { requireAwait } from "./unawaited.ts";

test("fails a test that ends before its simulation", async ({ task }) => {
  const { promise, resolve: end } = Promise.withResolvers<string>();
  const simulation = requireAwait(promise);
  const finish = Reflect.get(task, "onFinished").at(-1);
  await expect(async () => finish()).rejects.toThrow("the test ended before simulate(); await its result");
  end("done");
  expect(await simulation).toBe("done");
});
