import { closeSync, fstatSync, openSync, readdirSync, readSync, writeSync } from "node:fs";
import { join } from "node:path";
import { systemErrorCode } from "@chronik/common";
import { closeFile } from "@chronik/wal/internal/node";
import type { ProcessIdentity } from "./process-identity.ts";

/** The contents of an owner file. */
export interface Mark extends ProcessIdentity {
  /** The inode of the file itself, which differs in a copy of the directory. */
  readonly inode: number;
  /** A heartbeat counter that increases every second. */
  readonly beat: number;
}

export interface FoundMark {
  readonly text: string;
  /** Null if the file is incomplete: it is being written, or the disk was full. */
  readonly mark: Mark | null;
  readonly inode: number;
}

const NAME = /^\.owner\.(\d+)$/;
const MARK_BYTES_MAX = 1024;

/** Returns the paths of the owner files in ascending order. */
export function marksIn(directory: string): string[] {
  return numbersIn(directory).map((number) => join(directory, `.owner.${number}`));
}

/** Creates an owner file with a higher number than all existing ones. */
export function makeMarkFile(directory: string): string {
  for (;;) {
    const path = join(directory, `.owner.${(numbersIn(directory).at(-1) ?? 0) + 1}`);
    try {
      closeFile(openSync(path, "wx"));
      return path;
    } catch (error) {
      if (systemErrorCode(error) !== "EEXIST") throw error;
    }
  }
}

/** One owner's text never gets shorter, because only the heartbeat counter changes. It can be overwritten in place. */
export function markText(mark: Mark): string {
  return `${JSON.stringify(mark)}\n`;
}

/** Overwrites an existing owner file. Does nothing if the disk is full. */
export function writeMark(path: string, mark: Omit<Mark, "inode">): void {
  const fd = openSync(path, "r+");
  try {
    writeSync(fd, markText({ ...mark, inode: fstatSync(fd).ino }), 0);
  } catch (error) {
    if (!["ENOSPC", "EDQUOT"].includes(systemErrorCode(error) ?? "")) throw error;
  } finally {
    closeFile(fd);
  }
}

/** Returns null if the file no longer exists. */
export function readMark(path: string): FoundMark | null {
  let fd: number;
  try {
    fd = openSync(path, "r");
  } catch (error) {
    if (isMissing(error)) return null;
    throw error;
  }
  try {
    const bytes = Buffer.alloc(MARK_BYTES_MAX);
    const text = bytes.toString("utf8", 0, readSync(fd, bytes, 0, bytes.length, 0));
    return { text, mark: parse(text), inode: fstatSync(fd).ino };
  } finally {
    closeSync(fd);
  }
}

/** Returns whether the error means that the file was deleted, locally or on the file server. */
export function isMissing(error: unknown): boolean {
  return ["ENOENT", "ESTALE"].includes(systemErrorCode(error) ?? "");
}

function numbersIn(directory: string): number[] {
  const numbers = readdirSync(directory).flatMap((name) => NAME.exec(name)?.[1] ?? []);
  return numbers.map(Number).sort((left, right) => left - right);
}

function parse(text: string): Mark | null {
  try {
    const mark = JSON.parse(text) as Mark | null;
    return typeof mark?.pid === "number" && typeof mark.kernel === "string" ? mark : null;
  } catch {
    return null;
  }
}
