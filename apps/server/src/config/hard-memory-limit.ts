import { readFileSync } from "node:fs";
import os from "node:os";
import { posix } from "node:path";

/** Versions 2 and 1 of Linux control groups. `line` finds the process's group in /proc/self/cgroup. */
const HIERARCHIES = [
  { line: /^0::(.*)$/m, root: "/sys/fs/cgroup", hard: "memory.max", soft: "memory.high" },
  {
    line: /^\d+:(?:[^:\n]*,)?memory(?:,[^:\n]*)?:(.*)$/m,
    root: "/sys/fs/cgroup/memory",
    hard: "memory.limit_in_bytes",
    soft: "memory.soft_limit_in_bytes",
  },
] as const;

/**
 * Returns the memory in bytes beyond which this process is killed.
 *
 * `process.constrainedMemory()` is the lower of the hard and the soft limit of the process's own group. A soft limit is
 * often a small reservation, as with ECS's `memoryReservation`, and a hard limit may be on a parent, such as a slice.
 *
 * @param read Returns the text of a file, or an empty string.
 */
export function hardMemoryLimit(read: (path: string) => string = readIfPresent): number {
  const groups = read("/proc/self/cgroup");
  const limitsOf = (kind: "hard" | "soft"): number[] =>
    HIERARCHIES.flatMap((hierarchy) => {
      const group = hierarchy.line.exec(groups)?.[1];
      if (group === undefined) return [];
      // A container may have its own group mounted at the root, under a path that only the host has.
      return withParents(group).map((path) => Number(read(posix.join(hierarchy.root, path, hierarchy[kind]))));
    });
  const reported = process.constrainedMemory?.() ?? 0;
  const limits = [os.totalmem(), ...limitsOf("hard"), ...(limitsOf("soft").includes(reported) ? [] : [reported])];
  // No limit is 0, "max", or more than physical memory.
  return Math.min(...limits.filter((bytes) => bytes > 0));
}

function withParents(group: string): string[] {
  const names = posix.resolve("/", group).split("/");
  return names.map((_, at) => names.slice(0, at + 1).join("/"));
}

function readIfPresent(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    // Only Linux has these files, and a group has them only if its memory is controlled.
    return "";
  }
}
