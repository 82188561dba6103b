import { readFileSync } from "node:fs";

/** Returns the package version. The source file and the bundle are at the same depth below package.json. */
export function readVersion(): string {
  const manifest: unknown = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  return (manifest as { version: string }).version;
}
