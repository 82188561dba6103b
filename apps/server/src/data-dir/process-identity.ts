import { readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";
import { systemErrorCode } from "@chronik/common";

/** Identifies a process so that others on the same machine can check whether it is alive. */
export interface ProcessIdentity {
  /** The boot id, which changes on every boot and is shared by all containers. Falls back to the host name. */
  readonly kernel: string;
  /** The PID namespace, within which process ids are comparable. Empty on systems without namespaces. */
  readonly pidSpace: string;
  readonly pid: number;
  /** Distinguishes the process from a later one with the same id. Empty if the system does not report it. */
  readonly startedAt: string;
  /** The host name, for messages. */
  readonly host: string;
}

/** Returns the identity of the current process. */
export function ownIdentity(): ProcessIdentity {
  const host = hostname();
  return {
    kernel: read(() => readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim()) || host,
    pidSpace: read(() => readlinkSync("/proc/self/ns/pid")),
    pid: process.pid,
    startedAt: statusOf(process.pid).startedAt,
    host,
  };
}

/**
 * Checks whether a process is alive. Returns `unsure` for another machine or container, or if its id may have been
 * reused.
 */
export function livenessOf(other: ProcessIdentity, own: ProcessIdentity): "alive" | "dead" | "unsure" {
  if (other.kernel !== own.kernel || other.pidSpace !== own.pidSpace) return "unsure";
  if (!processExists(other.pid)) return "dead";
  const { startedAt, hasEnded } = statusOf(other.pid);
  if (startedAt === "" || other.startedAt === "") return "unsure";
  return hasEnded || startedAt !== other.startedAt ? "dead" : "alive";
}

export function processExists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // Any other error means that the process exists and belongs to another user.
    return systemErrorCode(error) !== "ESRCH";
  }
}

/** Reads /proc on Linux and returns empty values elsewhere. `hasEnded` is true for a zombie process. */
function statusOf(pid: number): { startedAt: string; hasEnded: boolean } {
  const text = read(() => readFileSync(`/proc/${pid}/stat`, "utf8"));
  // The second field is the program name in parentheses, which may contain any character.
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  return { startedAt: fields[19] ?? "", hasEnded: ["Z", "X"].includes(fields[0] ?? "") };
}

function read(source: () => string): string {
  try {
    return source();
  } catch {
    // Not Linux, or the process no longer exists.
    return "";
  }
}
