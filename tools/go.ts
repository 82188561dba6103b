/** Builds the tools' Go programs. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** The first build downloads and compiles the dependencies. */
const BUILD_MS_MAX = 600_000;

/** Builds the Go module in the directory `source`, and writes the executable to `program`. */
export async function buildGo(source: string, program: string, signal: AbortSignal): Promise<void> {
  try {
    await promisify(execFile)("go", ["build", "-C", source, "-o", program, "."], { signal, timeout: BUILD_MS_MAX });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    throw new Error("cannot run go; install Go: https://go.dev/dl");
  }
}
