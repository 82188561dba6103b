import { execFileSync } from "node:child_process";

/** @type {(cwd: string, ...args: string[]) => string} */
export function git(cwd, ...args) {
  return execFileSync("git", args, { cwd, encoding: "utf8" }).trim();
}
