import { existsSync, readdirSync, readFileSync, readlinkSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ImportRejectedError } from "../import-rejected-error.ts";
import type { KafkaLogDir } from "./kafka-log-dir.ts";

/**
 * Interval at which a broker checkpoints high watermarks, changed or not
 * (`replica.high.watermark.checkpoint.interval.ms`).
 */
const CHECKPOINT_MS = 5000;
/** Allowance for a slow disk. */
const MARGIN_MS = 2000;

/** Waits long enough for a running broker to checkpoint its high watermarks. */
export const untilNextCheckpoint = (): Promise<void> => sleep(CHECKPOINT_MS + MARGIN_MS);

/**
 * Checks that no broker is using these directories.
 *
 * Node.js cannot take the kind of lock that Kafka uses, so this reads the system's lock table. That table omits other
 * hosts and containers, so a directory without a clean shutdown marker is also watched for writes.
 *
 * @param watch Resolves once a running broker would have written something.
 * @throws ImportRejectedError
 */
export async function requireStopped(directories: readonly KafkaLogDir[], watch: () => Promise<void>): Promise<void> {
  for (const { path } of directories) {
    const pid = holderOf(join(path, ".lock"));
    if (pid !== null) throw running(path, `process ${pid} holds its lock`);
  }
  const unclean = directories.filter(({ isClean }) => !isClean).map(({ path }) => ({ path, before: stateOf(path) }));
  if (unclean.length === 0) return;
  await watch();
  for (const { path, before } of unclean)
    if (stateOf(path) !== before) throw running(path, "its files are being written");
}

function running(path: string, evidence: string): ImportRejectedError {
  return new ImportRejectedError(`Kafka is running in ${path}: ${evidence}. Stop the broker before importing`);
}

/** Identifies the current checkpoint file, which a running broker replaces periodically. */
function stateOf(path: string): string {
  const file = statSync(join(path, "replication-offset-checkpoint"), { throwIfNoEntry: false });
  return `${file?.ino} ${file?.mtimeMs}`;
}

/**
 * Returns the pid that holds a POSIX lock on the file (as Java takes), or null if there is none or it cannot be
 * determined.
 */
function holderOf(file: string): number | null {
  const status = statSync(file, { throwIfNoEntry: false, bigint: true });
  if (status === undefined || !existsSync("/proc/locks")) return null;
  for (const line of readFileSync("/proc/locks", "utf8").split("\n")) {
    const [, pid, major, minor, inode] = /^\d+: POSIX .* (\d+) ([0-9a-f]+):([0-9a-f]+):(\d+) /.exec(line) ?? [];
    if (inode === undefined || BigInt(inode) !== status.ino) continue;
    if (isDevice(status.dev, major!, minor!) || hasOpen(pid!, file)) return Number(pid);
  }
  return null;
}

function isDevice(dev: bigint, major: string, minor: string): boolean {
  const ofMajor = ((dev >> 8n) & 0xfffn) | ((dev >> 32n) & ~0xfffn);
  const ofMinor = (dev & 0xffn) | ((dev >> 12n) & ~0xffn & 0xffffffffn);
  return ofMajor === BigInt(`0x${major}`) && ofMinor === BigInt(`0x${minor}`);
}

/** Fallback for file systems that report a different device number in `/proc/locks`. */
function hasOpen(pid: string, file: string): boolean {
  const directory = `/proc/${pid}/fd`;
  const path = realpathSync(file);
  try {
    return readdirSync(directory).some((fd) => isLinkTo(join(directory, fd), path));
  } catch {
    // Another user's process.
    return false;
  }
}

function isLinkTo(link: string, path: string): boolean {
  try {
    return readlinkSync(link) === path;
  } catch {
    return false;
  }
}
