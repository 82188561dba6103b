import { runInThisContext } from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import { runProcess } from "./testing/run-process.ts";

it.each([
  ["performance", "now"],
  ["crypto", "randomUUID"],
  ["crypto", "getRandomValues"],
])("intercepts %s.%s if the instance has its own copy of the method", async (name, key) => {
  const instance = runInThisContext(name);
  const before = Object.getOwnPropertyDescriptor(instance, key);
  onTestFinished(() => void (before ? Object.defineProperty(instance, key, before) : delete instance[key]));
  let calls = 0;
  instance[key] = (argument: unknown) => (key === "getRandomValues" ? argument : calls++);
  const main = () => instance[key](new Uint8Array(16).fill(calls++));
  expect((await runProcess(main)).result).toEqual((await runProcess(main)).result);
});
