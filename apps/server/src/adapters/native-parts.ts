import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Logger } from "@chronik/broker";

/** The native libraries, with the package prefix of their per-platform binaries and their purpose. */
const NATIVE_PARTS = {
  snappy: { binaries: "@napi-rs/snappy", what: "snappy compression" },
  "lz4-napi": { binaries: "@antoniomuso/lz4-napi", what: "lz4 compression" },
} as const;

/**
 * Warns about libraries whose binary for this platform is missing, for example because `node_modules` was copied from
 * another platform or optional dependencies were skipped. JavaScript fallbacks are used instead. The binaries are
 * resolved but not loaded, which would cost several megabytes that the node may never need.
 */
export function warnOfMissingBinaries(
  logger: Pick<Logger, "warn">,
  find: (library: string, binary: string) => unknown = findBinary,
): void {
  for (const [name, { binaries, what }] of Object.entries(NATIVE_PARTS)) {
    try {
      find(name, `${binaries}-${platform()}`);
    } catch (error) {
      const message =
        `the native part of ${name} is not installed for ${process.platform}-${process.arch}: ${what} will take ` +
        "several times as long; install the packages on this platform, with optional dependencies";
      logger.warn(message, { reason: (error as Error).message.split("\n")[0] });
    }
  }
}

/** The binary packages can be resolved only from the library itself. */
function findBinary(library: string, binary: string): string {
  return createRequire(createRequire(import.meta.url).resolve(library)).resolve(binary);
}

/** Returns the platform suffix that napi-rs uses for its binaries. */
function platform(): string {
  const { platform: system, arch } = process;
  if (system === "win32") return `${system}-${arch}-msvc`;
  if (system !== "linux") return `${system}-${arch}`;
  const library = readFileSync("/proc/self/maps", "latin1").includes("/ld-musl-") ? "musl" : "gnu";
  return `${system}-${arch}-${library}${arch === "arm" ? "eabihf" : ""}`;
}
