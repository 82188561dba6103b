import { expect, test } from "vitest";
import { disposeAll } from "./dispose-all.ts";

test("disposes of every resource in reverse order, and throws the first error", async () => {
  const disposed: string[] = [];
  const resources = new AsyncDisposableStack();
  for (const name of ["directory", "network", "broker"]) {
    resources.defer(() => {
      disposed.push(name);
      throw new Error(`${name} failed`);
    });
  }
  await expect(disposeAll(resources)).rejects.toThrow("broker failed");
  expect(disposed).toEqual(["broker", "network", "directory"]);
});
