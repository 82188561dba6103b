import os from "node:os";
import { expect, it, vi } from "vitest";
import { hardMemoryLimit } from "./hard-memory-limit.ts";

const V1 = "5:cpu:/other\n4:memory:/ecs/task\n0::/\n";
const V2 = "0::/system.slice/chronik.service\n";
const SERVICE = "system.slice/chronik.service";

it.each<[string, string, Record<string, number | string>, number, number]>([
  ["no limit", V2, { [`${SERVICE}/memory.max`]: "max" }, 2 ** 64, 8000],
  ["a hard limit", "0::/\n", { "memory.max": 2000, "memory.high": "max" }, 2000, 2000],
  ["only memory.high", V2, { [`${SERVICE}/memory.max`]: "max", [`${SERVICE}/memory.high`]: 500 }, 500, 8000],
  ["memory.high and memory.low", "0::/\n", { "memory.max": 2000, "memory.high": 500, "memory.low": 9 }, 500, 2000],
  ["equal limits", "0::/\n", { "memory.max": 500, "memory.high": 500 }, 500, 500],
  ["a limit on a parent", V2, { "system.slice/memory.max": 1000 }, 0, 1000],
  [
    "a soft limit in a version 1 container",
    V1,
    { "memory/memory.limit_in_bytes": 2000, "memory/memory.soft_limit_in_bytes": 500 },
    500,
    2000,
  ],
  ["only a soft limit of version 1", V1, { "memory/ecs/task/memory.soft_limit_in_bytes": 500 }, 500, 8000],
  ["a limit that is not from a control group", "", {}, 3000, 3000],
])("finds the hard limit with %s", (_, groups, files, reported, expected) => {
  vi.spyOn(os, "totalmem").mockReturnValue(8000);
  vi.spyOn(process, "constrainedMemory").mockReturnValue(reported);
  const read = (path: string) =>
    path === "/proc/self/cgroup" ? groups : `${files[path.replace("/sys/fs/cgroup/", "")] ?? ""}\n`;
  expect(hardMemoryLimit(read)).toBe(expected);
});
