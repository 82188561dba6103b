import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

/**
 * Returns the process's limit on open files, or null if it is unlimited or unknown. Node.js has already raised the soft
 * limit as far as allowed.
 */
export function openFilesLimit(): number | null {
  try {
    return limitIn(readFileSync("/proc/self/limits", "latin1"));
  } catch {
    // Only Linux has this file.
    return process.platform === "win32" ? null : shellLimit();
  }
}

/** @param limits The text of `/proc/<pid>/limits`: name, soft limit, hard limit, unit. */
export function limitIn(limits: string): number | null {
  const soft = /^Max open files\s+(\S+)/m.exec(limits)?.[1];
  return soft === undefined || soft === "unlimited" ? null : Number(soft);
}

/**
 * Asks a shell, which inherits the limit. `process.report` also has it, but blocks on a reverse DNS lookup for every
 * open socket.
 */
export function shellLimit(): number | null {
  const { stdout } = spawnSync("/bin/sh", ["-c", "ulimit -n"], { encoding: "latin1" });
  return /^\d+\n$/.test(stdout) ? Number(stdout) : null;
}
