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
    return reportedLimit();
  }
}

/** @param limits The text of `/proc/<pid>/limits`: name, soft limit, hard limit, unit. */
export function limitIn(limits: string): number | null {
  const soft = /^Max open files\s+(\S+)/m.exec(limits)?.[1];
  return soft === undefined || soft === "unlimited" ? null : Number(soft);
}

function reportedLimit(): number | null {
  const report = process.report?.getReport() as { userLimits?: { open_files?: { soft?: unknown } } } | undefined;
  const soft = report?.userLimits?.open_files?.soft;
  return typeof soft === "number" ? soft : null;
}
