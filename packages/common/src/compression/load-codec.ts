import { readFileSync } from "node:fs";
// Not a named import, which would collide with the `createRequire` that many bundles declare in a banner.
import nodeModule from "node:module";

/**
 * Loads a compression library. On Linux without `/usr/bin/ldd`, the loaders of native addons look for musl among the
 * shared objects in `process.report.getReport()`, which blocks on a reverse DNS lookup for every open socket. They get
 * a report with only the shared objects instead.
 */
export function loadCodec(
  name: string,
  load: (name: string) => unknown = nodeModule.createRequire(import.meta.url),
): unknown {
  const { report } = process;
  if (report === undefined) return load(name);
  const { getReport } = report;
  report.getReport = () => ({ sharedObjects: readFileSync("/proc/self/maps", "latin1").split("\n") });
  try {
    return load(name);
  } finally {
    report.getReport = getReport;
  }
}
