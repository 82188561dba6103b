import { closeSync, existsSync, openSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { reportPage } from "./report-page.ts";
import type { Timeline } from "./timeline.ts";

/** The destination of an HTML report that a program writes when it finishes. */
export class ReportFile {
  readonly path: string;

  /**
   * Checks that the path is writable without modifying an existing file.
   *
   * @throws Error if it is not.
   */
  constructor(path: string) {
    this.path = resolve(path);
    const isNew = !existsSync(this.path);
    try {
      closeSync(openSync(this.path, "a"));
    } catch (error) {
      throw new Error(`cannot write the report to ${this.path}: ${reasonOf(error as NodeJS.ErrnoException)}`);
    }
    if (isNew) rmSync(this.path);
  }

  /** @throws Error if the file cannot be written. */
  write(timeline: Timeline): void {
    try {
      writeFileSync(this.path, reportPage(timeline));
    } catch (error) {
      throw new Error(`cannot write the report to ${this.path}: ${reasonOf(error as NodeJS.ErrnoException)}`);
    }
  }
}

function reasonOf({ code, message }: NodeJS.ErrnoException): string {
  switch (code) {
    case "ENOENT":
    case "ENOTDIR":
      return "its directory does not exist; create it or choose another file";
    case "EISDIR":
      return "it is a directory; choose a file in it, such as report.html";
    case "EACCES":
    case "EPERM":
    case "EROFS":
      return "permission denied; choose another file";
    default:
      return message;
  }
}
