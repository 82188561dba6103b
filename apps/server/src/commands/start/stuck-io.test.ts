import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { killSelf } from "./stuck-io.ts";

test("process 1, which survives its own SIGKILL, is replaced with a program that exits as if it had been killed", () => {
  const codes: (number | null)[] = [];
  killSelf({
    pid: 1,
    execPath: process.execPath,
    kill: () => true,
    execve: (file, args, env) => codes.push(spawnSync(file, args.slice(1), { env }).status),
  });
  expect(codes).toEqual([137]);
});
